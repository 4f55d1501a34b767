/// Decides how the search indexer shares a machine with the lanes. A value without I/O.
struct SearchPace {
    /// How far the index may fall behind new messages for the sake of the lanes.
    static let tolerableLag = Duration.seconds(4)
    /// A lane is healthy while no write has waited this long for a batch.
    private static let healthyWait = Duration.milliseconds(100)
    private static let longestRest = Duration.seconds(1)

    /// How long ago the index last had everything.
    var lag: Duration
    var commitWait: Duration

    private var isLate: Bool { lag >= Self.tolerableLag }

    /// The rest after a step of new messages. It never takes the lag beyond what is tolerable, so the index keeps up with any load.
    func rest(afterNew work: Duration) -> Duration {
        isLate ? .zero : min(rest(afterOld: work), Self.tolerableLag - lag)
    }

    /// The rest after a step of history, which can wait for as long as commits do.
    func rest(afterOld work: Duration) -> Duration {
        commitWait < Self.healthyWait ? .zero : min(work * 4, Self.longestRest)
    }

    /// How many steps of new messages run at once. A step is mostly the node's work, so more of them than connections still help.
    func concurrency(processors: Int) -> Int { isLate ? max(2, min(processors / 2, 6)) : 1 }
}
