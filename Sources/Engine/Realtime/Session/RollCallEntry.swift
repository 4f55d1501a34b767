import FluxCluster
import FluxCore

/// A session that is asked for.
struct RollCallEntry: Equatable {
    var userID: UserID
    var session: SessionKey
    /// Where it is held to be.
    var node: NodeID
}

extension RollCallEntry: WireCodable {
    func encode(to writer: inout WireWriter) {
        writer.value(userID)
        writer.unsigned(session.rawValue)
        writer.value(node)
    }

    init(from reader: inout WireReader) throws(WireError) {
        self.init(
            userID: try reader.value(), session: SessionKey(rawValue: try reader.unsigned()), node: try reader.value())
    }
}
