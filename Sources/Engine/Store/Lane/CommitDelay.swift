/// Decides how long new messages wait for others to share their commit. A value without I/O.
///
/// They wait until they are as many as were lately unacknowledged at once. Senders that await their responses are all back by then, so
/// they do not wait for the timeout, and a single sender never waits. With independent senders the number grows with each commit, by
/// those that arrive during it, until the timeout limits it.
///
/// Any change other than a message or a read mark ends the wait.
struct CommitDelay {
    private let timeout: Duration
    private let batchRows: Int
    /// Two commits are remembered, because one may have taken only the rest of a burst.
    private var concurrency = (last: 0, beforeLast: 0)
    private var lastBatch = Duration.zero

    init(_ limits: LaneLimits) { (timeout, batchRows) = (limits.commitDelay, limits.batchRows) }

    /// When `count` waiting messages are to be committed; nil if at once. `oldest` is when the first was admitted.
    func deadline(count: Int, oldest: Duration) -> Duration? {
        let expected = min(batchRows, max(concurrency.last, concurrency.beforeLast))
        // Two overlap by chance, even in a quiet lane.
        return expected > 2 && count < expected && !wasIdle(before: oldest) ? oldest + timeout : nil
    }

    mutating func began(_ batch: LaneBatch, at now: Duration) {
        if wasIdle(before: batch.oldest) { concurrency = (0, 0) }
        lastBatch = now
    }

    /// - Parameter unacknowledged: the messages in the batch and behind it.
    mutating func committed(unacknowledged: Int) { concurrency = (unacknowledged, concurrency.last) }

    /// It takes longer than the pause between two batches of a busy channel.
    private func wasIdle(before time: Duration) -> Bool { time - lastBatch > timeout * 5 }
}
