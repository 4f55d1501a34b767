/// Copies rows of the replaced database into temporary tables of the restored one, a batch at a time. The two schemas may differ.
struct ReplacedRows {
    /// A table as one database has it.
    struct Shape {
        var columns: [String]
        var key: [String]
    }

    static let timeout = Duration.seconds(3_600)
    private static let batchSize = 2_000

    private let replaced, restored: Database
    private let newer: [String: Shape]
    let own: [String: Shape]
    /// By a copy's name, the columns that the replaced database has filled. There is no entry if it lacks the table.
    private(set) var filled: [String: [String]] = [:]
    /// By a copy's name, why it is empty.
    private(set) var damage: [String: StoreError] = [:]
    private var made: [String] = []

    /// Both are pools of one connection, because cursors and temporary tables belong to a connection.
    init(from replaced: Database, shapes newer: [String: Shape], to restored: Database) async throws(StoreError) {
        (self.replaced, self.restored, self.newer) = (replaced, restored, newer)
        own = try await Self.shapes(in: restored)
    }

    static func shapes(in database: Database) async throws(StoreError) -> [String: Shape] {
        var shapes: [String: Shape] = [:]
        for row in try await database.run(
            Statement(catalogue, [.textArray(Table.all.map(\.name))]), timeout: .seconds(60))
        {
            shapes[try row.text(0)] = Shape(columns: try row.texts(1), key: try row.texts(2))
        }
        return shapes
    }

    /// Makes a copy, unless one has its name. It throws only if the restored database fails.
    mutating func make(_ copy: RestoreRule.Copy) async throws(StoreError) {
        guard !made.contains(copy.name), let shape = own[copy.table] else { return }
        made.append(copy.name)
        let wanted = copy.columns ?? shape.columns
        try await write("DROP TABLE IF EXISTS pg_temp.\(copy.name)")
        try await write(
            "CREATE TEMPORARY TABLE \(copy.name) AS SELECT \(wanted.quoted()) FROM \(copy.table) WITH NO DATA")
        guard let present = newer[copy.table]?.columns else { return }
        let values = wanted.map { present.contains($0) ? "\"\($0)\"" : "NULL" }.joined(separator: ", ")
        let query = "SELECT ROW(\(values))::text FROM \(copy.table) WHERE \(copy.condition)"
        let insert = PreparedQuery(
            "restore.\(copy.name)", "INSERT INTO \(copy.name) SELECT * FROM unnest($1::text[]::\(copy.name)[])",
            [.textArray])
        var isOpen = false
        while true {
            let batch: [String?]
            do throws(StoreError) {
                if !isOpen { try await open(query) }
                isOpen = true
                batch = try await replaced.run(
                    Statement(restoring: "FETCH \(Self.batchSize) FROM replaced_rows"), timeout: .seconds(60)
                ).list { try $0.text(0) }
            } catch {
                damage[copy.name] = error
                return try await write("TRUNCATE \(copy.name)")
            }
            if !batch.isEmpty { try await restored.run(Statement(insert, [.textArray(batch)]), timeout: Self.timeout) }
            if batch.count < Self.batchSize { break }
        }
        filled[copy.name] = wanted.filter(present.contains)
        if shape.key.allSatisfy(wanted.contains) {
            try await write("CREATE INDEX ON \(copy.name) (\(shape.key.quoted()))")
        }
        try await write("ANALYZE \(copy.name)")
    }

    /// The statement that drops all copies.
    var dropping: Statement {
        Statement(restoring: "DROP TABLE \(made.map { "pg_temp." + $0 }.joined(separator: ", "))")
    }

    private func open(_ query: String) async throws(StoreError) {
        // Otherwise each table would wait for a server that has stopped.
        if damage.values.contains(.timedOut) { throw .timedOut }
        try await replaced.run(Statement(restoring: "CLOSE ALL"), timeout: .seconds(60))
        try await replaced.run(
            Statement(restoring: "DECLARE replaced_rows CURSOR WITH HOLD FOR \(query)"), timeout: Self.timeout)
    }

    private func write(_ sql: String) async throws(StoreError) {
        try await restored.run(Statement(restoring: sql), timeout: Self.timeout)
    }

    private static let catalogue = PreparedQuery(
        "restore.catalogue",
        """
        SELECT name,
            ARRAY(SELECT attname::text FROM pg_attribute
                WHERE attrelid = id AND attnum > 0 AND NOT attisdropped AND attgenerated = '' ORDER BY attnum),
            ARRAY(SELECT attname::text FROM pg_constraint, unnest(conkey) WITH ORDINALITY AS part (number, place), pg_attribute
                WHERE conrelid = id AND contype = 'p' AND attrelid = id AND attnum = number ORDER BY place)
        FROM unnest($1) AS name, to_regclass(name) AS id WHERE id IS NOT NULL
        """, [.textArray])
}

extension Statement {
    /// SQL that a restore has put together from the declared tables and their columns.
    init(restoring sql: String) { self.init(PreparedQuery("restore.\(sql.hashValue)", sql, repeatable: false)) }
}

extension [String] {
    /// Column names as an SQL list.
    func quoted(of row: String? = nil) -> String {
        map { "\(row.map { $0 + "." } ?? "")\"\($0)\"" }.joined(separator: ", ")
    }
}
