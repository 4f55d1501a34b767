import CPostgres
import Foundation

/// Runs `pg_dump` and `pg_restore` on one database. Its password stays out of their command lines.
public struct DumpPrograms: Sendable {
    private let programs: ServerPrograms
    private var connection: ConnectionString

    /// Finds the oldest programs that can talk to a server of that major version. Newer ones write SQL that it may not know.
    public init(url: String, serverVersion: Int) throws(StoreError) {
        var connection = try ConnectionString(url)
        connection.requireWriter()
        connection.preset("connect_timeout", "10")
        // A dump then fails within a minute of its server's death, and not after hours.
        connection.preset("keepalives_idle", "10")
        connection.preset("keepalives_interval", "5")
        connection.preset("keepalives_count", "6")
        self.connection = connection
        programs = try Self.clients(for: serverVersion)
    }

    /// The programs for the very server that `database` has reached. By themselves they would wait for each dead server of the URL.
    package func pinned(to database: Database) async throws(StoreError) -> DumpPrograms {
        var pinned = self
        let address = try await database.transaction { transaction throws(StoreError) in
            transaction.connection.serverAddress
        }
        for (keyword, value) in address { pinned.connection.set(keyword, value) }
        return pinned
    }

    private static func clients(for serverVersion: Int) throws(StoreError) -> ServerPrograms {
        guard let programs = ServerPrograms.clients(atLeast: serverVersion) else {
            throw .unusable(
                "pg_dump \(serverVersion) or newer was not found; install it (Debian, Ubuntu: apt-get install "
                    + "postgresql-client-\(serverVersion), from PostgreSQL's own apt repository if the system lacks it)"
            )
        }
        return programs
    }

    /// The ids of the attachments that a dump names. It needs no server.
    public static func attachments(in file: String, serverVersion: Int) async throws -> Set<String> {
        let folder = FileManager.default.temporaryDirectory.appending(path: "flux-\(UUID().uuidString)").path
        try FileManager.default.createDirectory(
            atPath: folder, withIntermediateDirectories: false, attributes: [.posixPermissions: 0o700])
        defer { try? FileManager.default.removeItem(atPath: folder) }
        try await run(
            ProgramCall(
                try clients(for: serverVersion).restore,
                ["--data-only", "--table=uploads", "--file=\(folder)/rows", file]))
        // COPY's text format, among lines of SQL. The id is the third of six columns.
        let lines = try Data(contentsOf: URL(fileURLWithPath: folder + "/rows")).split(separator: UInt8(ascii: "\n"))
        return Set(
            lines.lazy.map { $0.split(separator: UInt8(ascii: "\t")) }.filter { $0.count == 6 }
                .map { String(decoding: $0[2], as: UTF8.self) })
    }

    /// Writes one snapshot of the database.
    public func dump(to file: String) async throws(StoreError) {
        try await run(programs.dump, ["--format=custom", "--file=\(file)"])
    }

    /// Passes one snapshot through a pipe. `read` runs on a thread of its own, and has to read to the end or throw.
    package func dump(through read: @escaping @Sendable (FileHandle) throws -> Void) async throws {
        let pipe = Pipe()
        async let reading = onThread("pg-dump-reader") { () throws(StoreError) -> Result<Void, any Error> in
            // This ends the program after a failure.
            defer { try? pipe.fileHandleForReading.close() }
            return Result { try read(pipe.fileHandleForReading) }
        }
        var failure: StoreError?
        do throws(StoreError) {
            try await run(programs.dump, ["--format=custom"], output: pipe.fileHandleForWriting.fileDescriptor)
        } catch {
            failure = error
        }
        try? pipe.fileHandleForWriting.close()
        try await reading.get()
        if let failure { throw failure }
    }

    /// Loads a dump into the empty database, wholly or not at all.
    public func restore(_ file: String) async throws(StoreError) {
        try await run(
            programs.restore, ["--single-transaction", "--no-owner", "--no-privileges", "--no-comments", file])
    }

    private func run(_ program: String, _ arguments: [String], output: Int32? = nil) async throws(StoreError) {
        let visible = connection.values.filter { !$0.key.hasSuffix("password") }.map { keyword, value in
            "\(keyword)='\(value.replacing("\\", with: "\\\\").replacing("'", with: "\\'"))'"
        }
        var command = ProgramCall(program, ["--no-password", "--dbname=" + visible.joined(separator: " ")] + arguments)
        for (name, value) in ProcessInfo.processInfo.environment where name.hasPrefix("PG") || name == "HOME" {
            command.environment[name] = value
        }
        if let password = connection.values["password"] { command.environment["PGPASSWORD"] = password }
        command.standardOutput = output
        // A frozen server's kernel still answers keepalives. Three tries allow for a server that is only busy.
        command.watchdog = { [connection] in
            var connection = connection
            connection.set("connect_timeout", "10")
            let answers = (1...3).contains { _ in
                connection.withPointers { PQpingParams($0, $1, 0) } != PQPING_NO_RESPONSE
            }
            return answers ? nil : "Postgres has stopped answering"
        }
        try await Self.run(command)
    }

    private static func run(_ command: ProgramCall) async throws(StoreError) {
        var command = command
        command.hearsTerminal = true
        let outcome = try await onThread("pg-dump") { [command] () throws(StoreError) in try command.run() }
        guard outcome.succeeded else {
            throw .unusable("\(command.executable) exited with \(outcome.status): \(outcome.output)".onOneLine)
        }
    }
}
