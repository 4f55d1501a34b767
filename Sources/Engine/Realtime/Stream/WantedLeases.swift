import FluxCluster

/// The nodes that a node asks for leases, as its loops last named them. A value without I/O; times are milliseconds.
///
/// The asking does not wait for a busy loop: a lapsed lease makes every relay register again, which would keep that loop busy.
struct WantedLeases {
    /// A loop that is silent for this long ends the renewal of all leases, so that a kick no longer waits for it.
    static let lifetime: UInt64 = 10_000

    private var byLoop: [Int: (owners: Set<NodeID>, at: UInt64)] = [:]

    mutating func set(_ owners: Set<NodeID>, of loop: Int, at now: UInt64) { byLoop[loop] = (owners, now) }

    func owners(at now: UInt64) -> Set<NodeID> {
        byLoop.values.allSatisfy { now < $0.at + Self.lifetime } ? Set(byLoop.values.flatMap(\.owners)) : []
    }
}
