import FluxCore
import FluxStore

/// A change of owners that a test forces. Nodes use `takeOver`, which asks first whether the owner is gone; the fence is the same.
extension LeaseStore {
    /// Sets the state of any node that is not removed. Returns whether there was one.
    @discardableResult
    public func setState(_ state: NodeState, ofNode node: UInt16) async throws(StoreError) -> Bool {
        try await database.run(Statement(LeaseStore.changeState, [.int(node), .text(state.rawValue)])).affectedCount > 0
    }

    /// Takes `slots`, whoever held them, and returns their new epochs. After it has returned the losers cannot commit.
    ///
    /// `losersAreDead`: their lanes' connections are ended, so that one which stalls inside a transaction cannot hold the
    /// acquisition up. Throws `.fenced` when a newer incarnation of this node runs.
    public func acquire(
        _ slots: some Collection<Slot> & Sendable, for identity: NodeRun, losersAreDead: Bool = true
    ) async throws(StoreError) -> [Slot: Epoch] {
        let numbers = SQLValue.intArray(slots.map { Int64($0.rawValue) }.sorted())
        let node: [SQLValue] = [.int(identity.node), .int(identity.incarnation)]
        if losersAreDead {
            // In a transaction of its own: the backends must be gone before their rows are waited for.
            try await database.run(Statement(LeaseStore.endLosersBackends, [numbers] + node))
        }
        return try await database.transaction(timeout: .seconds(30)) { transaction throws(StoreError) in
            // Slots that have never been owned have no row to lock: whoever makes it first owns it, and a second taker
            // waits here for the first one's commit, so that below it finds a loser to fence.
            let first = try transaction.run([
                Statement(LeaseStore.lockIncarnation, node),
                Statement(LeaseStore.makeLeases, [numbers] + node),
            ])
            guard !first[0].isEmpty else { throw .fenced }
            let made = try LeaseStore.epochs(first[1])
            let held = SQLValue.intArray(
                slots.filter { made[$0] == nil }.map { Int64($0.rawValue) }.sorted())
            let answers = try transaction.run([
                Statement(LeaseStore.lockLeases, [held]),
                Statement(LeaseStore.lockLosersLanes, [held]),
                Statement(LeaseStore.renewLosersLanes, [held]),
                Statement(LeaseStore.takeLeases, [held] + node),
                Statement(LeaseStore.forgetLanes),
            ])
            return made.merging(try LeaseStore.epochs(answers[3])) { $1 }
        }
    }

    /// The slots that `identity` owns.
    public func owned(by identity: NodeRun) async throws(StoreError) -> [Slot: Epoch] {
        let rows = try await database.run(
            Statement(LeaseStore.ownedLeases, [.int(identity.node), .int(identity.incarnation)]))
        return try LeaseStore.epochs(rows)
    }

    /// Makes the rows of slots that have none. Waits for another transaction that is making one of them.
    public static let makeLeases = PreparedQuery(
        "leases.make",
        """
        INSERT INTO leases (slot, node, incarnation, epoch)
        SELECT wanted.slot, node.id, node.incarnation, 1
        FROM unnest($1) AS wanted (slot), nodes AS node WHERE node.id = $2 AND node.incarnation = $3
        ORDER BY wanted.slot
        ON CONFLICT (slot) DO NOTHING
        RETURNING slot, epoch
        """, [.int2Array, .int2, .int8])

    static let takeLeases = PreparedQuery(
        "leases.take",
        """
        UPDATE leases SET node = $2, incarnation = $3, epoch = epoch + 1, acquired_at = clock_timestamp()
        WHERE slot = ANY ($1)
        RETURNING slot, epoch
        """, [.int2Array, .int2, .int8])

    static let ownedLeases = PreparedQuery(
        "leases.owned", "SELECT slot, epoch FROM leases WHERE node = $1 AND incarnation = $2", [.int2, .int8])

    /// Changes a running node's share of the slots.
    public func setWeight(_ weight: Double, ofNode node: UInt16) async throws(StoreError) {
        let query = PreparedQuery("test.setWeight", "UPDATE nodes SET weight = $2 WHERE id = $1", [.int2, .float8])
        try await database.run(Statement(query, [.int(node), .double(weight)]))
    }
}
