/// The settings that a cluster keeps for all its nodes, as text by key. A key that is missing has its default.
public struct StoredSettings: Sendable {
    public typealias Values = [String: String]

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// The values in force.
    public func values() async throws(StoreError) -> Values {
        try Self.values(try await database.run(Statement(Queries.read)))
    }

    /// Changes one value for all nodes; nil brings the default back.
    public func set(_ key: String, to value: String?) async throws(StoreError) {
        try await database.run(Self.setting(key, to: value))
    }

    /// Takes over the edits that a node's configuration has had since its last start.
    ///
    /// The first node's configuration counts whole. A newcomer's counts for nothing, so joining never changes a cluster.
    /// - Returns: the values in force before and after.
    public func start(node: UInt16, configured: Values) async throws(StoreError) -> (before: Values, after: Values) {
        try await database.transaction { transaction throws(StoreError) in
            let found = try transaction.run([
                Statement(Queries.lock), Statement(Queries.read), Statement(Queries.configured, [.int(node)]),
            ])
            let before = try Self.values(found[1])
            var former: Values = [:]
            if let row = found[2].first {
                let stored = Values(zip(try row.texts(1), try row.texts(2))) { $1 }
                former = try row.bool(0) ? stored : configured
            }
            for key in Set(former.keys).union(configured.keys) where former[key] != configured[key] {
                try transaction.run(Self.setting(key, to: configured[key]))
            }
            try transaction.run(
                Statement(
                    Queries.remember,
                    [.int(node), .textArray(configured.map(\.key)), .textArray(configured.map(\.value))]))
            return (before, try Self.values(try transaction.run(Statement(Queries.read))))
        }
    }

    private static func setting(_ key: String, to value: String?) -> Statement {
        guard let value else { return Statement(Queries.unset, [.text(key)]) }
        return Statement(Queries.set, [.text(key), .text(value)])
    }

    private static func values(_ rows: Rows) throws(StoreError) -> Values {
        var values: Values = [:]
        for row in rows { values[try row.text(0)] = try row.text(1) }
        return values
    }

    enum Queries {
        static let read = PreparedQuery("sharedSettings.read", "SELECT key, value FROM shared_settings")

        // Of two nodes that start together only one is the first.
        static let lock = PreparedQuery("sharedSettings.lock", "LOCK configured_settings IN EXCLUSIVE MODE")

        // The node's own row if it has one, else that of any member.
        static let configured = PreparedQuery(
            "sharedSettings.configured",
            """
            SELECT c.node = $1, c.keys, c."values" FROM configured_settings c JOIN nodes n ON n.id = c.node
            WHERE n.state <> 'removed' ORDER BY 1 DESC LIMIT 1
            """, [.int2])

        static let remember = PreparedQuery(
            "sharedSettings.remember",
            """
            INSERT INTO configured_settings VALUES ($1, $2, $3) ON CONFLICT (node) DO UPDATE SET keys = $2, "values" = $3
            """, [.int2, .textArray, .textArray])

        static let set = PreparedQuery(
            "sharedSettings.set",
            "INSERT INTO shared_settings VALUES ($1, $2) ON CONFLICT (key) DO UPDATE SET value = $2", [.text, .text],
            repeatable: true)

        static let unset = PreparedQuery(
            "sharedSettings.unset", "DELETE FROM shared_settings WHERE key = $1", [.text], repeatable: true)
    }
}
