import FluxCore
import FluxStore

/// A row of `plugin_messages`: a member has written, edited or deleted a direct message to a plugin.
struct DirectMessage {
    enum Event: String, CaseIterable {
        case create = "DIRECT_MESSAGE_CREATE"
        case update = "DIRECT_MESSAGE_UPDATE"
        case delete = "DIRECT_MESSAGE_DELETE"
    }

    let id: Int64
    let event: Event?
    let channelID: ChannelID
    let messageID: MessageID

    static let oldest = PluginStore.query(
        "messages",
        "SELECT id, event, channel_id, message_id FROM plugin_messages WHERE \(PluginStore.ownRows) ORDER BY id LIMIT 20"
    )
    static let delete = PluginStore.query(
        "deleteMessages", "DELETE FROM plugin_messages WHERE \(PluginStore.ownRows) AND id = ANY ($3)", .int8Array)

    init(_ row: Row) throws(StoreError) {
        (id, event) = (try row.int(0), Event(rawValue: try row.text(1)))
        (channelID, messageID) = (try row.id(2), try row.id(3))
    }
}

extension PluginServices {
    /// The event's body, with the message as it is now. Nil if that has been deleted meanwhile.
    func body(of message: DirectMessage, for botID: UserID) async throws -> JSON? {
        let channel = "/channels/\(message.channelID)"
        let isDeletion = message.event == .delete
        let response = try await api.send(
            .get, isDeletion ? channel : "\(channel)/messages/\(message.messageID)", as: botID)
        if [403, 404].contains(response.status) { return nil }
        guard response.status == 200 else { throw APIError.serviceUnavailable }
        guard isDeletion else { return response.body }
        let sender = response.body.elements("recipients").first?["id"]
        return ["id": JSON(message.messageID), "channel_id": JSON(message.channelID), "user_id": sender ?? .null]
    }

    /// Tells the sender that the plugin has not taken their message or their edit. Throws if that is worth another try.
    func reportFailure(of message: DirectMessage, as botID: UserID) async throws {
        guard message.event != .delete else { return }
        let reply: JSON = [
            "content": "Something went wrong, so this may not have reached anybody. Please tell a moderator.",
            "message_reference": ["message_id": JSON(message.messageID), "fail_if_not_exists": false],
            "nonce": .string("failed \(message.id)"), "enforce_nonce": true,
        ]
        let response = try await api.send(.post, "/channels/\(message.channelID)/messages", reply, as: botID)
        if [429, 503].contains(response.status) { throw APIError.serviceUnavailable }
    }
}
