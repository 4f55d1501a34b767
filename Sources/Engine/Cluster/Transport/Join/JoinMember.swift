/// A member as a node that joins learns of it.
public struct JoinMember: WireRecord, Equatable {
    /// Its name.
    public var name: String
    /// Its number.
    public var node: NodeID
    /// Where it can be reached.
    public var address: PeerAddress

    /// A member from its parts.
    public init(name: String, node: NodeID, address: PeerAddress) {
        self.name = name
        self.node = node
        self.address = address
    }
}
