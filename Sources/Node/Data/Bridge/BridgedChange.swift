import FluxCore
import FluxStore

/// What happened to one message here, and has to happen on Discord.
struct BridgedChange: Equatable, CustomStringConvertible {
    enum Kind: String {
        case send = "Message"
        case edit = "The edit of message"
        case delete = "The deletion of message"
    }

    let kind: Kind
    let id: MessageID

    var description: String { "\(kind.rawValue) \(id)" }

    /// Those of one event of the log. A message that came over the bridge does not go back.
    static func all(of event: ChannelEvent) -> [BridgedChange] {
        switch event.body {
        case .created(let message) where message.kind.isSentByPeople && message.flags & MessageLimits.bridgedFlag == 0:
            return [BridgedChange(kind: .send, id: message.id)]
        case .logged(.messageUpdate, let id?, _): return [BridgedChange(kind: .edit, id: id)]
        case .logged(.messageDelete, let id?, _): return [BridgedChange(kind: .delete, id: id)]
        case .logged(.messageDeleteBulk, _, let payload):
            // Retention is this server's, and deletes nothing on Discord.
            guard let body = try? JSON.parse(payload), body["expired"] != true else { return [] }
            return body.elements("ids").compactMap(\.snowflakeValue).map { BridgedChange(kind: .delete, id: $0) }
        default: return []
        }
    }
}
