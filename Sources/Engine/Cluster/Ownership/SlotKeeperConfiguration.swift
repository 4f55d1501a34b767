/// The numbers of slots that change hands.
public struct SlotKeeperConfiguration: Sendable {
    /// How many slots a node gives away at a time. A distant one that must give up all takes more (`HandoverPace`).
    public var handovers = 8
    /// How many a node accepts at a time.
    public var acceptedOffers = 64
    /// How long a slot may be paused until its hand-over is called off.
    public var longestPause: Duration = .milliseconds(500)
    /// How often that and `handoverBackoff` are doubled when pauses exceed it. Otherwise no slot could leave a slow node.
    public var pauseDoublings = 3
    /// How long the successor may take to answer an offer.
    public var longestCopy: Duration = .seconds(10)
    /// A slot whose hand-over failed stays this long.
    public var handoverBackoff: Duration = .seconds(2)
    /// A successor that hears nothing of an accepted offer for this long looks into Postgres.
    public var offerTimeout: Duration = .seconds(2)
    /// A node without Postgres is unready after this.
    public var databaseTimeout: Duration = .seconds(2)
    /// How long a node must be healthy after a failure until it gets slots again: the first time, and at most.
    public var recoveryDelay: ClosedRange<Duration> = .seconds(8) ... .seconds(300)
    /// How soon a refused take-over is tried again: at first, and at last.
    public var takeOverRetry: ClosedRange<Duration> = .milliseconds(100) ... .seconds(1)
    /// How long a slot that was taken over stays unused, because its former owner may still answer reads from memory.
    package var takeOverWait = ReadLease.takeOverWait
    /// How soon leases that could not be read are read again.
    public var readRetry: Duration = .milliseconds(200)
    /// One of a pair of nodes gives way when they have been without a link for this long in all.
    public var linkTimeout: Duration = .seconds(5)
    /// How often the leases are read anew, and the own ones announced to somebody, in case news was lost.
    public var refreshInterval: Duration = .seconds(10)

    /// Creates the default timings and limits of slot ownership.
    public init() {}
}
