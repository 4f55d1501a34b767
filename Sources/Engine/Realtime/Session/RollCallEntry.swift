import FluxCluster
import FluxCore

/// A session that is asked for.
struct RollCallEntry: WireStruct, Equatable {
    var userID: UserID
    var session: SessionKey
    /// Where it is held to be.
    var node: NodeID
}
