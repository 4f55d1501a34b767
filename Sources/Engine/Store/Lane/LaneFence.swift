import FluxCore

/// The statements around a batch: the fence that lets it commit only while the lane is what we believe, and the
/// resolution that makes every earlier batch impossible before it says what is in.
///
/// The fence's key changes with every 64th batch, so that a batch does not walk the row versions that an old snapshot
/// keeps.
struct LaneFence: Sendable {
    let identity: NodeRun
    let lane: Int

    /// Moves the lane on to `batch`, or fails with `refusalState` when the generation is another or `batch` is not the
    /// next. A failed statement makes Postgres skip the rest of the pipeline, so nothing has to be waited for.
    func statement(for batch: LaneBatch) -> Statement {
        Statement(LaneFence.advance, key + [.int(batch.generation), .int(batch.number), .bool(batch.isRoutine)])
    }

    /// SQLSTATE of the division by zero with which the fence refuses.
    static let refusalState = "22012"

    private static let advance = PreparedQuery(
        "lane.fence", "SELECT 1 / advance_lane($1, $2, $3, $4, $5, $6)", [.int2, .int8, .int2, .int8, .int8, .bool],
        repeatable: false)

    /// Ends backends of the lane's earlier connections, so that what they still hold locked is freed.
    private func endGhosts(applicationName: String) -> Statement {
        Statement(LaneFence.terminate, [.text(applicationName)])
    }

    private static let terminate = PreparedQuery(
        "lane.endGhosts",
        """
        SELECT pg_terminate_backend(pid, 1000) FROM pg_stat_activity
        WHERE datname = current_database() AND application_name = $1 AND pid <> pg_backend_pid()
        """, [.text])

    /// Reads the lane's view in the order that makes it safe: first the generation grows, which waits for a transaction
    /// that holds the row; then, with a later snapshot, the leases are read. An acquisition is either seen by that
    /// reading, or it comes after this commit and changes the generation again.
    ///
    /// It takes one round trip, because each hand-over of a slot makes its lane come here. Nil: the lane has no row.
    func view(
        over connection: Connection, named applicationName: String, until deadline: ContinuousClock.Instant
    ) throws(StoreError) -> LaneView? {
        let result = try connection.run(
            [
                .begin, endGhosts(applicationName: applicationName), Statement(LaneFence.renew, key),
                Statement(LaneFence.leases, [.int(identity.node), .int(identity.incarnation)]), .commit,
            ], until: deadline)
        if let failure = result.failure {
            try connection.rollBack(until: deadline)
            throw failure.error
        }
        guard let row = result.rows[2].first else { return nil }
        let leases = try LeaseStore.epochs(result.rows[3])
        return LaneView(generation: try row.int("gen"), batch: try row.int("batch"), leases: leases)
    }

    private static let renew = PreparedQuery(
        "lane.renew",
        """
        UPDATE lanes SET gen = gen + 1 WHERE node = $1 AND incarnation = $2 AND lane = $3
        RETURNING gen, batch
        """, [.int2, .int8, .int2])

    private static let leases = PreparedQuery(
        "lane.leases", "SELECT slot, epoch FROM leases WHERE node = $1 AND incarnation = $2", [.int2, .int8])

    private var key: [SQLValue] { [.int(identity.node), .int(identity.incarnation), .int(lane)] }
}
