import FluxStore
import FluxTestSupport

/// Runs `body` on an empty database with the whole schema, on a real server.
func withDatabase(connections: Int = 3, _ body: (Database) async throws -> Void) async throws {
    let test = try await TestPostgres.shared.database()
    defer { test.drop() }
    let database = try test.open(connections: connections)
    do {
        try await body(database)
    } catch {
        await database.close()
        throw error
    }
    await database.close()
}
