import FluxCluster
import FluxCore

/// The `token` of VOICE_SERVER_UPDATE. It names the host's node, so that a node which has not heard of a new owner finds it too.
struct VoiceToken: Equatable {
    var node: NodeID
    /// Op 7 does not name the user.
    var userID: UserID
    var secret: UInt128

    var text: String { "\(node.rawValue).\(userID).\(String(secret, radix: 16))" }
}

extension VoiceToken {
    init?(_ text: String) {
        guard text.utf8.count <= 64 else { return nil }
        let parts = text.split(separator: ".")
        guard parts.count == 3, let number = UInt16(parts[0]), let node = NodeID(rawValue: number),
            let userID = Snowflake(String(parts[1])), let secret = UInt128(parts[2], radix: 16)
        else { return nil }
        self.init(node: node, userID: userID, secret: secret)
    }
}
