import FluxCore
import Foundation

/// Loads Flux's part of a dump into a database's current schema, on several connections.
///
/// `pg_restore` cannot change a schema's name, and writes settings that older servers do not know. So it only prints the SQL here.
package struct DumpLoader: Sendable {
    static let mostConnections = min(4, ProcessInfo.processInfo.activeProcessorCount)
    private static let beforeData: Set = [
        "FUNCTION", "TABLE", "TABLE ATTACH", "VIEW", "SEQUENCE", "SEQUENCE OWNED BY", "DEFAULT",
    ]
    /// Each of these locks only one table.
    private static let indexes: Set = ["CONSTRAINT", "INDEX"]
    private static let afterIndexes: Set = ["INDEX ATTACH", "CHECK CONSTRAINT", "FK CONSTRAINT", "TRIGGER", "RULE"]
    /// No such function, table, object or schema, or no right to it.
    private static let foreignDependency: Set = ["42883", "42P01", "42704", "3F000", "42501"]

    private let file: DumpFile
    private let cluster: [UInt8]?
    private let progress: StepProgress

    /// - Parameter cluster: chooses between several servers' schemas in a dump of a whole database.
    package init(_ file: DumpFile, cluster: [UInt8]?, progress: StepProgress) {
        (self.file, self.cluster, self.progress) = (file, cluster, progress)
    }

    /// Loads it, and leaves the database marked as an `UnfinishedRestore`.
    /// - Returns: the indexes and triggers on Flux's tables that were left out, because they need somebody else's objects.
    package func load(into url: String) async throws(StoreError) -> [String] {
        try await onThread("pg-load") { () throws(StoreError) in
            let (schema, entries) = try readDefinitions()
            progress("Creating the tables")
            let first = try Self.connect(to: url)
            let definitions = entries.filter { Self.beforeData.contains($0.kind) }
            try first.transaction(until: .now + Migrator.timeout) { transaction throws(StoreError) in
                try transaction.runScript(Array(([UnfinishedRestore.marking] + definitions.map(\.sql)).joined().utf8))
                // Before there is a row to read.
                try DefaultGrants.revoke(in: transaction)
            }
            let tables = entries.filter { $0.kind == "TABLE" || $0.kind == "SEQUENCE" }.map(\.name)
            let count = max(1, (0..<Self.mostConnections).compactMap { _ in try? Self.connect(to: url) }.count)
            try copyRows(of: tables, in: schema, into: url, connections: count)
            var omitted = try run(
                entries.filter { Self.indexes.contains($0.kind) }, "Building the indexes", in: url, connections: count)
            omitted += try run(
                entries.filter { Self.afterIndexes.contains($0.kind) }, "Adding the constraints", in: url,
                connections: 1)
            // Else the first queries would be planned for empty tables.
            progress("Gathering statistics")
            let analysed = entries.filter { $0.kind == "TABLE" && !Migration.isPartition($0.name) }
            try first.runScript(Array(analysed.map { "ANALYZE \"\($0.name)\";" }.joined().utf8))
            return omitted
        }
    }

    private func readDefinitions() throws(StoreError) -> (schema: String, entries: [DumpScript.Entry]) {
        let script = try file.read(["--schema-only"]) { lines in
            DumpScript { lines().map { String(decoding: $0, as: UTF8.self) } }
        }
        var schemas = script.fluxSchemas
        if schemas.count > 1, let cluster {
            let id = cluster.map { String(format: "%02x", $0) }.joined()
            for schema in schemas where try !rows(of: "cluster", in: schema).contains(where: { $0.contains(id) }) {
                schemas.removeAll { $0 == schema }
            }
        }
        guard schemas.count == 1, let schema = schemas.first else {
            throw .unusable("the dump has the tables of \(schemas.count) Flux servers, and must have those of one")
        }
        let hasNewerSteps = try rows(of: "schema_migrations", in: schema).count > Migration.all.count
        return (schema, script.entries(in: schema) { hasNewerSteps || Migration.makes($0) })
    }

    /// The rows of a small table, in the text format of COPY.
    private func rows(of table: String, in schema: String) throws(StoreError) -> [String] {
        try file.read(["--data-only", "--schema=\(schema)", "--table=\(table)"]) { lines in
            var all: [String] = []
            while let line = lines() { all.append(String(decoding: line, as: UTF8.self)) }
            return all.drop { !$0.hasPrefix("COPY ") }.dropFirst().prefix { Array($0.utf8) != DumpScript.endOfRows }
                .map(\.self)
        }
    }

    private func copyRows(of tables: [String], in schema: String, into url: String, connections: Int) throws(StoreError)
    {
        let total = Locked(0)
        try Self.inParallel(connections, in: url) { number, connection, isStopped throws(StoreError) in
            // Taking turns spreads the partitions, which have most rows.
            let share = stride(from: number, to: tables.count, by: connections).map { "--table=\(tables[$0])" }
            try file.read(["--data-only", "--schema=\(schema)"] + share) { lines throws(StoreError) in
                while let bytes = lines() {
                    guard let statement = DumpScript.dataStatement(String(decoding: bytes, as: UTF8.self)) else {
                        continue
                    }
                    guard statement.hasPrefix("COPY ") else {
                        try connection.runScript(Array(statement.utf8))
                        continue
                    }
                    var isAtEnd = false
                    try connection.copyIn(statement) { () throws(StoreError) in
                        guard !isAtEnd else { return nil }
                        guard !isStopped() else { throw .closed }
                        var piece: [UInt8] = []
                        while piece.count < 1 << 18, !isAtEnd {
                            guard let line = lines() else { throw .unusable("the dump is cut off") }
                            isAtEnd = line == DumpScript.endOfRows
                            if !isAtEnd { piece += line }
                        }
                        total.withLock { [count = piece.count] in
                            $0 += count
                            progress("Loading the rows", bytes: $0)
                        }
                        return piece.isEmpty ? nil : piece
                    }
                }
            }
        }
    }

    /// - Returns: the entries that were left out.
    private func run(_ entries: [DumpScript.Entry], _ step: String, in url: String, connections: Int) throws(StoreError)
        -> [String]
    {
        let (taken, omitted) = (Locked(0), Locked<[String]>([]))
        @Sendable func next() -> DumpScript.Entry? {
            taken.withLock { taken in
                progress(step, taken, of: entries.count)
                guard taken < entries.count else { return nil }
                taken += 1
                return entries[taken - 1]
            }
        }
        try Self.inParallel(connections, in: url) { _, connection, isStopped throws(StoreError) in
            while !isStopped(), let entry = next() {
                do throws(StoreError) { try connection.runScript(Array(entry.sql.utf8)) } catch {
                    guard case .refused(let state, let message) = error, Self.foreignDependency.contains(state) else {
                        throw error
                    }
                    if entry.kind != "INDEX ATTACH" { omitted.withLock { $0.append("\(entry.name) (\(message))") } }
                }
            }
        }
        return omitted.withLock { $0 }
    }

    /// Runs `work` on so many threads, and throws the first failure. The others can tell that there was one.
    private static func inParallel(
        _ count: Int, in url: String,
        _ work: @escaping @Sendable (_ number: Int, Connection, _ isStopped: () -> Bool) throws(StoreError) -> Void
    ) throws(StoreError) {
        let (threads, failure) = (DispatchGroup(), Locked<StoreError?>(nil))
        for number in 0..<count {
            Thread.detachNamed("pg-load", in: threads) {
                do throws(StoreError) {
                    try work(number, connect(to: url)) { failure.withLock { $0 != nil } }
                } catch {
                    failure.withLock { $0 = $0 ?? error }
                }
            }
        }
        threads.wait()
        if let failure = failure.withLock({ $0 }) { throw failure }
    }

    private static func connect(to url: String) throws(StoreError) -> Connection {
        let configuration = DatabaseConfiguration.command(url: url, applicationName: "flux/restore")
        // The commit that ends the restore waits for all earlier ones.
        return try Connection(
            configuration, settings: [("check_function_bodies", "off"), ("synchronous_commit", "off")])
    }
}
