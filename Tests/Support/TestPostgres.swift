import FluxStore
import Foundation
import Logging
import NIOConcurrencyHelpers

/// One private Postgres server per test process, and a database of its own for each test.
///
///     let test = try await TestPostgres.shared.database()
///     defer { test.drop() }
///
/// The server is made when first asked for and removed when the process ends. Servers of test processes that were killed
/// are removed by the next one. Databases are copies of one that was migrated once, so they cost some 50 ms each.
/// If `FLUX_TEST_DATABASE` is the connection string of an empty database `flux`, they are copies of that one, on its server.
public actor TestPostgres {
    /// The server of this process.
    public static let shared = TestPostgres()

    private var server: Task<PrivatePostgres, any Error>?
    private var template: Task<Void, any Error>?
    private var count = 0
    /// The last command that makes or drops a database.
    private let latest = NIOLockedValueBox<Task<Void, any Error>?>(nil)
    private var ownCount = 0

    /// The running server.
    public func postgres() async throws -> PrivatePostgres {
        if let server { return try await server.value }
        let task = Task {
            TestDirectory.removeAbandoned()
            var configuration = TestDirectory.configuration
            configuration.port = try FreePort.take()
            let server = try await PrivatePostgres.start(configuration, logger: TestDatabase.silence)
            TestDirectory.removeAtExit(server)
            return server
        }
        server = task
        return try await task.value
    }

    private func host() async throws -> TestServer {
        if let url = ProcessInfo.processInfo.environment["FLUX_TEST_DATABASE"] {
            return TestServer(url: url, networkURL: nil, empty: "flux")
        }
        let server = try await postgres()
        return TestServer(url: server.url, networkURL: server.networkURL, empty: "template0")
    }

    /// A new database with the whole schema.
    public func database() async throws -> TestDatabase {
        let postgres = try await host()
        if template == nil { template = Task { try await TestPostgres.makeTemplate(postgres) } }
        try await template?.value
        return try await create(from: "flux_template", in: postgres)
    }

    /// A new database without any schema.
    public func emptyDatabase() async throws -> TestDatabase {
        let postgres = try await host()
        return try await create(from: postgres.empty, in: postgres)
    }

    /// A server of the caller's own, without a schema, for tests that stop it or give it settings of their own. It costs a
    /// second or two. Ends with this process at the latest.
    public func ownServer(settings: [String: String] = [:]) async throws -> PrivatePostgres {
        ownCount += 1
        let server = try await PrivatePostgres.start(
            TestDirectory.ownConfiguration(ownCount, settings: settings), logger: TestDatabase.silence)
        TestDirectory.removeAtExit(server)
        return server
    }

    private static func makeTemplate(_ postgres: TestServer) async throws {
        try await TestDatabase.run("CREATE DATABASE flux_template TEMPLATE \(postgres.empty)", in: postgres)
        let database = try TestDatabase(url: postgres.url(of: "flux_template")).open(connections: 1)
        try await Migrator().migrate(database, logger: TestDatabase.silence)
        await database.close()
    }

    private func create(from template: String, in postgres: TestServer) async throws -> TestDatabase {
        count += 1
        let name = "test_\(count)"
        try await enqueue("CREATE DATABASE \(name) TEMPLATE \(template)", in: postgres).value
        var database = TestDatabase(url: postgres.url(of: name))
        database.origin = (name, postgres)
        return database
    }

    /// Databases are made and dropped one after the other: each is a copy of files, which the disk does no faster side by side,
    /// and a hundred tests that begin at once would wait for all of them.
    fileprivate nonisolated func enqueue(_ sql: String, in postgres: TestServer) -> Task<Void, any Error> {
        latest.withLockedValue { latest in
            let next = Task { [former = latest] in
                _ = await former?.result
                try await TestDatabase.run(sql, in: postgres)
            }
            latest = next
            return next
        }
    }
}

/// The server that has the tests' databases. Its addresses name the database `flux`.
private struct TestServer {
    let url: String
    let networkURL: String?
    /// The name of a database without a schema.
    let empty: String

    func url(of database: String) -> String { url.replacing("dbname=flux", with: "dbname=\(database)") }
}

/// A database that belongs to one test.
public struct TestDatabase: Sendable {
    /// Its connection string.
    public let url: String
    /// Its name and server, if `TestPostgres` has made it.
    fileprivate var origin: (name: String, server: TestServer)?

    public init(url: String) { self.url = url }

    /// Its URL over TCP, if `TestPostgres` has made it.
    public var networkURL: String? {
        guard let origin, let url = origin.server.networkURL else { return nil }
        return String(url.dropLast("flux".count)) + origin.name
    }

    /// Ends its connections and frees its files, before the next database is made. It does not wait, so `defer` can call it.
    public func drop() {
        guard let origin else { return }
        _ = TestPostgres.shared.enqueue("DROP DATABASE \(origin.name) WITH (FORCE)", in: origin.server)
    }

    /// How to reach it, with few connections.
    public func configuration(_ applicationName: String = "flux/test", connections: Int = 2) -> DatabaseConfiguration {
        DatabaseConfiguration(url: url, applicationName: applicationName, connections: connections)
    }

    /// A pool over it.
    public func open(connections: Int = 2) throws -> Database {
        try Database(configuration: configuration(connections: connections), logger: TestDatabase.silence)
    }

    /// A logger that says nothing.
    public static var silence: Logger { Logger(label: "test") { _ in SwiftLogNoOpLogHandler() } }

    /// Runs one command on the server itself. `CREATE DATABASE` cannot copy a database that somebody is connected to, and
    /// two cannot copy the same at once, so that is tried until it works.
    fileprivate static func run(_ sql: String, in postgres: TestServer) async throws {
        let database = try Database(
            configuration: DatabaseConfiguration(url: postgres.url, connections: 1), logger: silence)
        let statement = Statement(PreparedQuery("test.command", sql, repeatable: false))
        try await runAgain(statement, on: database, attempts: 200)
        await database.close()
    }

    private static func runAgain(_ statement: Statement, on database: Database, attempts: Int) async throws {
        do {
            try await database.run(statement, timeout: .seconds(120))
        } catch {
            guard case .refused("55006", _) = error, attempts > 0 else { throw error }
            try await Task.sleep(for: .milliseconds(25))
            try await runAgain(statement, on: database, attempts: attempts - 1)
        }
    }
}
