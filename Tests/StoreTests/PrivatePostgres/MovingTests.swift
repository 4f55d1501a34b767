import FluxTestSupport
import Foundation
import Testing

@testable import FluxStore

/// A backup is put back, and a server moves to a newer Postgres; what fails changes nothing.
@Suite(.serialized) struct MovingTests {
    private static let note = PreparedQuery(
        "moving.note", "INSERT INTO signing_keys VALUES ($1, '', now(), now(), now())", [.text])
    private static let read = PreparedQuery(
        "moving.read", "SELECT string_agg(key_id, ' ' ORDER BY key_id) FROM signing_keys")
    private static let lease = PreparedQuery(
        "moving.lease", "INSERT INTO leases (slot, node, incarnation, epoch) VALUES (1, 1, 1, 7)")
    private static let epoch = PreparedQuery("moving.epoch", "SELECT epoch FROM leases WHERE slot = 1")

    private func use<Value>(_ server: PrivatePostgres, _ body: (Database) async throws -> Value) async throws -> Value {
        let database = try TestDatabase(url: server.url).open(connections: 1)
        do {
            let value = try await body(database)
            await database.close()
            return value
        } catch {
            await database.close()
            throw error
        }
    }

    @Test func aBackupTakesThePlaceOfWhatIsThere() async throws {
        let server = try await TestPostgres.shared.ownServer()
        try await use(server) { database in
            _ = try await Migrator().migrate(database, logger: TestDatabase.silence)
            try await database.run(Statement(Self.note, [.text("backed up")]))
            try await database.run(Statement(Self.lease))
        }
        let file = NSTemporaryDirectory() + "flux-backup-\(UUID().uuidString)"
        defer { try? FileManager.default.removeItem(atPath: file) }
        let (dump, url) = (server.programs.dump, server.url)
        let dumped = try await onThread("test-dump") { () throws(StoreError) in
            try ProgramCall(dump, ["--format=custom", "--file=\(file)", "--dbname=\(url)"]).run()
        }
        #expect(dumped.succeeded, "\(dumped.output)")
        try await use(server) { _ = try await $0.run(Statement(Self.note, [.text("later")])) }

        await #expect(throws: StoreError.self) { try await server.restore("/etc/passwd") }
        #expect(try await use(server) { try await $0.run(Statement(Self.read)).first?.text(0) } == "backed up later")
        try await server.restore(file)
        #expect(try await use(server) { try await $0.run(Statement(Self.read)).first?.text(0) } == "backed up")
        let epoch = try await use(server) { try await $0.run(Statement(Self.epoch)).first?.int(0) }
        #expect(try #require(epoch) > 7)
        try await server.restore(file)
        try await server.stop()
    }

    @Test(.enabled(if: ServerPrograms.installed().count > 1, "only one version of Postgres is installed"))
    func theDataMovesToTheNewestVersion() async throws {
        let directory = FileManager.default.temporaryDirectory.path + "/flux-moving-\(UUID().uuidString)"
        defer { try? FileManager.default.removeItem(atPath: directory) }
        let configuration = PrivatePostgres.Configuration(dataDirectory: directory)
        let versions = ServerPrograms.installed()
        let (oldest, newest) = (try #require(versions.first), try #require(versions.last))
        try await onThread("test-oldest") { () throws(StoreError) in
            let server = try PrivatePostgres(configuration, programs: oldest.programs, logger: TestDatabase.silence)
            try server.prepare()
        }
        let before = try await PrivatePostgres.start(configuration, logger: TestDatabase.silence)
        try await use(before) { database in
            _ = try await Migrator().migrate(database, logger: TestDatabase.silence)
            try await database.run(Statement(Self.note, [.text("old")]))
        }
        try await before.stop()
        let outcome = try await PrivatePostgres.upgrade(configuration, logger: TestDatabase.silence)
        #expect(outcome == .moved(from: oldest.major, to: newest.major, kept: "\(before.place.data)-\(oldest.major)"))
        let after = try await PrivatePostgres.start(configuration, logger: TestDatabase.silence)
        #expect(after.programs == newest.programs)
        try await use(after) { database in
            let found = try await database.run(Statement(Self.read)).first?.text(0)
            let missing = try await Migrator().migrate(database, logger: TestDatabase.silence)
            #expect(found == "old" && missing.isEmpty)
        }
        try await after.stop()
        let again = try await PrivatePostgres.upgrade(configuration, logger: TestDatabase.silence)
        #expect(again == .isNewest(newest.major))
    }
}
