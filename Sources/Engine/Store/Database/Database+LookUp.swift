extension Database {
    /// Runs reads that only follow B-tree indexes, in one transaction, with the plans that their connection made at first use.
    ///
    /// Reads of `messages` get such plans wherever they run. A statement whose best plan depends on its parameters does not belong here.
    func lookUp(_ statements: [Statement], timeout: Duration? = nil) async throws(StoreError) -> [Rows] {
        let (name, repeatable) = (statements.last?.query.name ?? "", statements.allSatisfy(\.query.isRepeatable))
        return try await perform(name, repeatable: repeatable, reusesPlans: true, timeout: timeout) {
            connection, deadline throws(StoreError) in
            // A pipeline is one transaction without BEGIN and COMMIT.
            let result = try connection.commit([Statement(Self.lookUpSettings)] + statements, with: [], until: deadline)
            if let failure = result.failure { throw failure.error }
            return Array(result.rows.dropFirst())
        }
    }

    package func lookUp(_ statement: Statement) async throws(StoreError) -> Rows { try await lookUp([statement])[0] }

    /// Runs a read whose best plan depends on its parameters, such as on the size of a guild.
    func replanned(_ statement: Statement) async throws(StoreError) -> Rows {
        try await transaction([Statement(Self.replanning), statement])[1]
    }

    // A plan may be made while its tables are empty, so other scans are ruled out. That inflates costs, which must not start the JIT.
    // A generic plan also guesses that keys repeat, and would put a cache that never hits before each lateral join.
    private static let lookUpValues: [(name: String, value: String)] = [
        ("plan_cache_mode", "force_generic_plan"), ("enable_seqscan", "off"), ("enable_bitmapscan", "off"),
        ("jit", "off"), ("max_parallel_workers_per_gather", "0"), ("enable_memoize", "off"),
    ]

    package static let lookUpSettings = PreparedQuery(
        "database.lookUpSettings",
        "SELECT " + lookUpValues.map { "set_config('\($0.name)', '\($0.value)', true)" }.joined(separator: ", "))

    /// Undoes `lookUpSettings` for the rest of the transaction. NULL stands for the value with which the connection began.
    static let usualSettings = PreparedQuery(
        "database.usualSettings",
        "SELECT " + lookUpValues.map { "set_config('\($0.name)', NULL, true)" }.joined(separator: ", "))
}
