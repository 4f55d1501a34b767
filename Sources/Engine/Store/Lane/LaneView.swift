import FluxCore

/// The state of a lane and its node's leases in Postgres, read in one transaction that also began a new generation: no batch of an earlier
/// one can commit after it.
public struct LaneView: Sendable, Equatable {
    /// The generation under which the lane may commit from now on.
    public var generation: Int64
    /// The last batch that is in.
    public var batch: Int64
    /// The leases that this incarnation of the node owns.
    public var leases: [Slot: Epoch]

    public init(generation: Int64, batch: Int64, leases: [Slot: Epoch]) {
        self.generation = generation
        self.batch = batch
        self.leases = leases
    }
}
