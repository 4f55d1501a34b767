import FluxCluster
import FluxCore

/// What a User actor needs to close one of its sessions from any node. The session sends it with each report, so it follows moves.
struct SessionReference: Equatable {
    /// Of its `SessionActor`.
    var address: ActorAddress
    /// Nil for a bot.
    var loginID: LoginID?
}

extension SessionReference: WireCodable {
    func encode(to writer: inout WireWriter) {
        writer.value(address)
        writer.optional(loginID)
    }

    init(from reader: inout WireReader) throws(WireError) {
        self.init(address: try reader.value(), loginID: try reader.optional())
    }
}
