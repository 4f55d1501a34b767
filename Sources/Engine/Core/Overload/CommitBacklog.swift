/// Tells when a lane gets more writes than Postgres commits. It learns only from commits, so an outage is no overload: writes wait
/// for its end. Nor are slow commits, as long as each takes all that waits. A value without I/O; times are in milliseconds.
package struct CommitBacklog: Sendable {
    private let batchRows: Int
    private var delay: StandingDelay

    package init(batchRows: Int, rule: StandingDelay.Rule) {
        self.batchRows = batchRows
        delay = StandingDelay(rule)
    }

    /// - Parameters:
    ///   - wait: how long the batch's oldest write has taken.
    ///   - waiting: the writes behind the batch.
    package mutating func committed(after wait: UInt64, waiting: Int, at now: UInt64) {
        delay.observe(waiting >= batchRows ? wait : 0, at: now)
        if waiting >= batchRows { delay.renew(at: now) }
    }

    /// The next batch may always fill up, so that Postgres works at its full rate.
    package func isOverloaded(waiting: Int, at now: UInt64) -> Bool {
        waiting >= batchRows && delay.isStanding(at: now)
    }
}
