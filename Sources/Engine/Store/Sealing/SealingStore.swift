/// The stored data key, and the change from unsealed secrets to sealed ones.
package struct SealingStore: Sendable {
    /// The data key, sealed under a master key.
    package struct StoredKey: Sendable, Equatable {
        package let sealed: [UInt8]
        /// Whether the master key comes from the configuration.
        package let isConfigured: Bool

        package init(sealed: [UInt8], isConfigured: Bool) {
            self.sealed = sealed
            self.isConfigured = isConfigured
        }
    }

    /// How long sealing waits for an older node that does not run.
    static let absence = "interval '1 hour'"
    /// Rows of one transaction. It holds their locks.
    private static let batchSize = 200
    private static let scanTimeout = Duration.seconds(600)

    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// Nil if there is no key yet. It works at any schema.
    package func state() async throws(StoreError) -> (key: StoredKey, isOn: Bool)? {
        guard try await database.hasTable("sealing"), let row = try await database.run(Statement(Queries.state)).first
        else { return nil }
        return (StoredKey(sealed: try row.bytes(0), isConfigured: try row.bool(1)), try row.bool(2))
    }

    /// The first proposal becomes the key.
    package func propose(_ key: StoredKey) async throws(StoreError) {
        try await database.run(Statement(Queries.propose, [.bytes(key.sealed), .bool(key.isConfigured)]))
    }

    /// Stores the same data key under another master key.
    package func replace(_ key: StoredKey) async throws(StoreError) {
        try await database.run(Statement(Queries.replace, [.bytes(key.sealed), .bool(key.isConfigured)]))
    }

    /// Records that this run of a node reads sealed secrets.
    package func announce(_ run: NodeRun) async throws(StoreError) {
        try await database.run(Statement(Queries.announce, [.int(run.node), .int(run.incarnation)]))
    }

    /// The names of the older nodes that sealing waits for.
    package func awaitedNodes() async throws(StoreError) -> [String] {
        try await database.run(Statement(Queries.awaited, [.int(-1)])).first?.texts(0) ?? []
    }

    /// The names of the nodes that run.
    package func runningNodes() async throws(StoreError) -> [String] {
        try await database.run(Statement(ClusterStore.lockLiving, [.int(LeaseTimeouts().expiryMilliseconds)]))
            .map { row throws(StoreError) in try row.text(0) }
    }

    /// Turns sealing on, unless another node than this one is older. Older builds refuse to start from then on.
    package func turnOnIfUpgraded(as node: UInt16) async throws(StoreError) {
        guard !database.sealer.isOn else { return }
        let rows = try await database.transaction([Statement(Queries.turnOn, [.int(node)]), Statement(Queries.state)])
        if try rows.last?.first?.bool(2) == true { database.sealer.turnOn() }
    }

    /// Seals what was stored unsealed, up to 100,000 rows of each column. Sealing must be on.
    /// - Returns: how many such values it found. Those that were locked are left to the next call.
    package func sealRemaining() async throws(StoreError) -> Int {
        var count = 0
        for column in SealedColumn.all {
            let places = try await database.run(Statement(column.find), timeout: Self.scanTimeout).first?.texts(0) ?? []
            count += places.count
            for start in stride(from: 0, to: places.count, by: Self.batchSize) where !Task.isCancelled {
                let batch: [String?] = places[start...].prefix(Self.batchSize).map { $0 }
                try await database.transaction { transaction throws(StoreError) in
                    let update = column.update
                    var updates: [Statement] = []
                    for row in try transaction.run(Statement(column.lock, [.textArray(batch)])) {
                        updates.append(
                            Statement(update, [.text(try row.text(0)), .secret(try row.bytes(1), in: column)]))
                    }
                    try transaction.run(updates)
                }
            }
        }
        return count
    }

    /// Gives up the key and all that it sealed, in one transaction. No node may run.
    package func forget() async throws(StoreError) {
        try await database.transaction(
            SealedColumn.all.map { Statement($0.forget) } + [Statement(Queries.forget)], timeout: Self.scanTimeout)
    }

    private enum Queries {
        static let state = PreparedQuery("sealing.state", "SELECT data_key, is_configured, is_on FROM sealing")
        static let propose = PreparedQuery(
            "sealing.propose", "INSERT INTO sealing (data_key, is_configured) VALUES ($1, $2) ON CONFLICT DO NOTHING",
            [.bytea, .bool], repeatable: true)
        static let replace = PreparedQuery(
            "sealing.replace", "UPDATE sealing SET data_key = $1, is_configured = $2", [.bytea, .bool], repeatable: true
        )
        static let forget = PreparedQuery("sealing.forget", "DELETE FROM sealing")
        static let announce = PreparedQuery(
            "sealing.announce", "UPDATE nodes SET sealing_incarnation = $2 WHERE id = $1 AND incarnation = $2",
            [.int2, .int8], repeatable: true)

        private static let isOlder = "id <> $1 AND state <> 'removed' AND sealing_incarnation <> incarnation"
        private static let awaitedNames =
            "SELECT name FROM nodes WHERE \(isOlder) AND heartbeat_at > now() - \(absence)"
        static let awaited = PreparedQuery("sealing.awaited", "SELECT ARRAY(\(awaitedNames) ORDER BY id)", [.int2])

        // An older node that was only cut off would take sealed values for the secrets. Its next heartbeat ends it.
        static let turnOn = PreparedQuery(
            "sealing.turnOn",
            """
            WITH turned AS (UPDATE sealing SET is_on = true WHERE NOT is_on AND NOT EXISTS (\(awaitedNames)) RETURNING 1),
                fenced AS (UPDATE nodes SET incarnation = incarnation + 1 FROM turned WHERE \(isOlder) AND state <> 'left')
            UPDATE schema_migrations SET oldest_reader = number FROM turned WHERE name = 'sealing'
            """, [.int2], repeatable: true)
    }
}

// Rows go by `ctid`, because the secret may be the primary key.
extension SealedColumn {
    private var value: String { kind == .bytes ? name : "convert_to(\(name)::text, 'UTF8')" }
    private var isSealed: String { "position('\(prefix)'::bytea IN \(value)) = 1" }
    private var unsealed: String { "FROM \(table) WHERE (\(condition)) AND NOT \(isSealed)" }

    private func query(_ action: String, _ sql: String, _ types: [SQLType] = []) -> PreparedQuery {
        PreparedQuery("sealing.\(action).\(table).\(name)", sql, types)
    }

    fileprivate var find: PreparedQuery { query("find", "SELECT ARRAY(SELECT ctid::text \(unsealed) LIMIT 100000)") }

    fileprivate var lock: PreparedQuery {
        query(
            "lock", "SELECT ctid::text, \(value) \(unsealed) AND ctid = ANY ($1::tid[]) FOR UPDATE SKIP LOCKED",
            [.textArray])
    }

    fileprivate var update: PreparedQuery {
        query(
            "update", "UPDATE \(table) SET \(name) = $2::\(kind.rawValue) WHERE ctid = $1::tid",
            [.text, kind == .bytes ? .bytea : .text])
    }

    fileprivate var forget: PreparedQuery {
        switch loss {
        case .delete: query("forget", "DELETE FROM \(table) WHERE \(isSealed)")
        case .set(let assignments): query("forget", "UPDATE \(table) SET \(assignments) WHERE \(isSealed)")
        }
    }
}
