import Foundation

/// Runs `pg_dump` and `pg_restore` on one database. Its password stays out of their command lines.
public struct DumpPrograms: Sendable {
    private let programs: ServerPrograms
    private let connection: ConnectionString

    /// Finds the oldest programs that can talk to a server of that major version. Newer ones write SQL that it may not know.
    public init(url: String, serverVersion: Int) throws(StoreError) {
        var connection = try ConnectionString(url)
        connection.requireWriter()
        self.connection = connection
        guard let programs = ServerPrograms.clients(atLeast: serverVersion) else {
            throw .unusable(
                "pg_dump \(serverVersion) or newer was not found; install it (Debian, Ubuntu: apt-get install "
                    + "postgresql-client-\(serverVersion))")
        }
        self.programs = programs
    }

    /// Writes one snapshot of the database.
    public func dump(to file: String) async throws(StoreError) {
        try await run(programs.dump, ["--format=custom", "--file=\(file)"])
    }

    /// Loads a dump into the empty database, wholly or not at all.
    public func restore(_ file: String) async throws(StoreError) {
        try await run(
            programs.restore, ["--single-transaction", "--no-owner", "--no-privileges", "--no-comments", file])
    }

    private func run(_ program: String, _ arguments: [String]) async throws(StoreError) {
        let visible = connection.values.filter { !$0.key.hasSuffix("password") }.map { keyword, value in
            "\(keyword)='\(value.replacing("\\", with: "\\\\").replacing("'", with: "\\'"))'"
        }
        var command = ProgramCall(program, ["--no-password", "--dbname=" + visible.joined(separator: " ")] + arguments)
        for (name, value) in ProcessInfo.processInfo.environment where name.hasPrefix("PG") || name == "HOME" {
            command.environment[name] = value
        }
        if let password = connection.values["password"] { command.environment["PGPASSWORD"] = password }
        command.hearsTerminal = true
        let outcome = try await onThread("pg-dump") { [command] () throws(StoreError) in try command.run() }
        guard outcome.succeeded else {
            throw .unusable("\(program) ended with \(outcome.status): \(outcome.output)".onOneLine)
        }
    }
}
