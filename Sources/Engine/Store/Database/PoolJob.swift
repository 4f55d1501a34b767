/// A call on its way through the pool.
struct PoolJob: Sendable {
    let submitted = ContinuousClock.now
    /// Until when the caller waits.
    var deadline: ContinuousClock.Instant
    /// Whether it may be run again when its connection died under it.
    var isRepeatable: Bool
    /// Whether its plans are dear to make, so that it should meet the connection that has them.
    var reusesPlans: Bool
    /// The work of `run`, if other reads that wait may share its round trips.
    var read: ReadStep<Void>?
    /// Does the work on the connection's thread, and keeps the result.
    var run: @Sendable (Connection, ContinuousClock.Instant) throws(StoreError) -> Void
    /// Hands the result to the caller.
    var succeed: @Sendable () -> Void
    /// Tells the caller that there will be no result.
    var fail: @Sendable (StoreError) -> Void
}
