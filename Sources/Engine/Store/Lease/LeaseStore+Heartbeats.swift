import FluxCore

/// What a node asks and tells Postgres once a second.
extension LeaseStore {
    /// The answer to a node's poll.
    package struct Status: Sendable {
        /// Every node that was not removed. `isLive` is not looked up, and is false.
        package var nodes: [NodeRow]
        /// How many leases the node has.
        package var leases: Int
        package var observation: DatabaseChanges.Observation
    }

    /// One read that takes no transaction id. Throws `.fenced` when a newer incarnation of the node runs, or when it was removed.
    package func status(of identity: NodeRun) async throws(StoreError) -> Status {
        let rows = try await database.run(Statement(Self.poll, [.int(identity.node), .int(identity.incarnation)]))
        let nodes = try LeaseStore.nodeRows(rows)
        guard let row = rows.first, nodes.contains(where: { $0.identity == identity }) else { throw .fenced }
        return Status(
            nodes: nodes, leases: try row.integer("leases"),
            observation: .init(
                transactions: try row.int("transactions"), routine: try row.int("routine"),
                time: try row.timestamp("time")))
    }

    /// How long a heartbeat may wait for its commit: as long as a batch.
    package static let heartbeatTimeout = LaneWriter.timeout

    /// Says that the node can commit. Returns the last heartbeat before this one of each node that has not left. Only their changes mean anything.
    ///
    /// Throws `.fenced` when a newer incarnation of the node runs, or when it was removed.
    /// - Parameter afterBreak: the node could not withdraw verdicts for a while, so all of them are deleted.
    @discardableResult
    public func heartbeat(_ identity: NodeRun, afterBreak: Bool = false) async throws(StoreError) -> [UInt16: Int64] {
        let beat = Statement(Self.beat, [.int(identity.node), .int(identity.incarnation), .bool(afterBreak)])
        let rows = try await database.perform(beat.query.name, repeatable: false, timeout: Self.heartbeatTimeout) {
            connection, deadline throws(StoreError) -> Rows in
            // Not `commit`, because the statement counts itself (I13).
            let result = try connection.run([beat], until: deadline)
            if let failure = result.failure { throw failure.error }
            guard let rows = result.rows.first, let row = rows.first else { throw .fenced }
            try connection.committed(row.int(0), by: SeenHistory.heartbeats)
            return rows
        }
        var heartbeats: [UInt16: Int64] = [:]
        for row in rows where try row.bool(1) { heartbeats[try row.integer(2)] = try row.int(3) }
        return heartbeats
    }

    /// The transactions below the snapshot's `xmax` have ended, unless it lists them. The same snapshot shows how many were heartbeats, or routine.
    private static let poll = PreparedQuery(
        "leases.poll",
        """
        SELECT id, name, incarnation, address, weight, state, false AS is_live, now() AS time,
            (SELECT pg_snapshot_xmax(s)::text::int8 - (SELECT count(*) FROM pg_snapshot_xip(s)) FROM pg_current_snapshot() AS s)
                - (SELECT coalesce(sum((
                    SELECT count FROM commit_counts
                    WHERE node = n.id AND incarnation = n.incarnation AND writer = \(SeenHistory.heartbeats))), 0)::int8
                FROM nodes AS n) AS transactions,
            (SELECT sum(count_routine_batches(n.id, n.incarnation) + (
                SELECT coalesce(sum(count), 0) FROM commit_counts WHERE node = n.id AND incarnation = n.incarnation
                    AND writer > \(SeenHistory.routineWriters) AND writer < \(SeenHistory.heartbeats)))::int8
                FROM nodes AS n WHERE state <> 'removed') AS routine,
            (SELECT count(*) FROM leases WHERE node = $1 AND incarnation = $2) AS leases
        FROM nodes WHERE state <> 'removed' ORDER BY id
        """, [.int2, .int8])

    // With a bare `$3`, Postgres would plan every call anew.
    private static let beat = PreparedQuery(
        "leases.beat",
        """
        WITH withdrawn AS (DELETE FROM verdicts WHERE (SELECT $3) AND voter = $1 AND voter_incarnation = $2),
        beaten AS (
            UPDATE nodes SET heartbeat_at = clock_timestamp(),
                unbroken_since = CASE WHEN $3 THEN clock_timestamp() ELSE unbroken_since END
            WHERE id = $1 AND incarnation = $2 AND state <> 'removed' RETURNING id),
        counted AS (
            INSERT INTO commit_counts AS c SELECT $1, $2, \(SeenHistory.heartbeats), 1 FROM beaten
            ON CONFLICT (node, incarnation, writer) DO UPDATE SET count = c.count + 1 RETURNING count)
        SELECT count, state IN ('active', 'draining'), id, \(lastHeartbeat) FROM counted, nodes WHERE state <> 'removed'
        """, [.int2, .int8, .bool])

    static let lastHeartbeat = "(extract(epoch FROM heartbeat_at) * 1000000)::int8"
}
