/// Adapts hand-overs to the distance between this node, its successors and Postgres.
///
/// The measure is the shortest pause so far. That one has waited for round trips alone, and not for a busy loop.
///
/// A hand-over is cancelled if its pause exceeds 500 ms. Each retry gets twice the time, up to 4 s, so that slots can
/// also leave a slow node. `OfferQueue` and `ReleaseQueue` help to decide how many slots move at once.
struct HandoverPace: Sendable {
    private var shortestPause: Duration?

    mutating func completed(after pause: Duration) { shortestPause = min(pause, shortestPause ?? pause) }

    /// How many slots move at a time when all must go: one for each millisecond of a pause. So more move at once, but not more each second.
    func batchSize(_ configuration: SlotKeeperConfiguration) -> Int {
        let fitting = Int((shortestPause ?? .zero) / .milliseconds(1))
        return max(configuration.handovers, min(fitting, configuration.acceptedOffers))
    }

    /// How long a slot may be paused. A busy one has to finish calls and commits of several round trips each.
    func pauseLimit(_ configuration: SlotKeeperConfiguration, doublings: Int) -> Duration {
        let first = max(configuration.longestPause, (shortestPause ?? .zero) * 8)
        return min(first * (1 << doublings), configuration.longestPause * (1 << configuration.pauseDoublings))
    }
}
