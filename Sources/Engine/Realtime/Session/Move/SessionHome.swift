import FluxCluster

/// Where a session lives that has left the node which its id names, and how often it has moved: of two nodes that speak for one
/// session, the one with more moves is right.
struct SessionHome: WireStruct, Equatable {
    var node: NodeID
    /// 1 after the first move.
    var moves: UInt64
}

/// A node that a client has come to asks the User actor where one of the user's sessions lives.
struct SessionRequest: WireStruct, Equatable {
    var session: SessionKey
}

/// The answer: the node, or nil if the user has no such session.
struct SessionLocation: WireStruct, Equatable {
    var node: NodeID?
}
