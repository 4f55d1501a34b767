/// Who a process is in the cluster.
///
/// The same name after a restart is the same member with a higher incarnation; what an earlier incarnation held is no
/// longer its own.
public struct NodeIdentity: WireRecord, Hashable {
    /// The node's human-readable name; unique in the cluster.
    public let name: String
    /// The node's number.
    public let id: NodeID
    /// Grows by one at every start of the process.
    public let incarnation: Int64

    /// An identity from its parts.
    public init(name: String, id: NodeID, incarnation: Int64) {
        self.name = name
        self.id = id
        self.incarnation = incarnation
    }
}
