import FluxCore

/// The bounds of one lane (I8).
public struct LaneLimits: Sendable, Hashable {
    /// Mutations that a lane holds, those in flight included. At the bound `append` refuses.
    public var rows: Int = 100_000
    /// Memory that a lane's mutations hold.
    public var bytes: Int = 64 << 20
    package var overload = StandingDelay.Rule()
    /// Nothing is accepted while the oldest mutation is older than this.
    public var age: Duration = .seconds(30)
    /// A mutation that has waited this long and is in no batch in flight is withdrawn.
    public var withdrawal: Duration = .seconds(30)
    /// The same while the server's disk is full. That seldom passes soon, and readers wait for the outcome. Longer than a retry's pause.
    public var withdrawalOnFullDisk: Duration = .seconds(4)
    /// How long a closed lane goes on trying. What is left then ends as lost.
    public var drain: Duration = .seconds(30)
    /// One batch: enough to spread the cost of a commit, few enough that a commit stays within a few milliseconds.
    public var batchRows: Int = 512
    public var batchBytes: Int = 2 << 20
    /// The longest that a busy lane keeps a new message waiting for others.
    public var commitDelay: Duration = .milliseconds(8)
    /// A coalesced value is written at most once in this time.
    public var counterInterval: Duration = .seconds(1)

    public init() {}
}
