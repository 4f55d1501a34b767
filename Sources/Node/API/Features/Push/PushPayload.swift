import FluxCommands
import FluxCore
import FluxSecurity

/// The JSON that a device receives. Texts are cut, so that it fits `WebPush.messageLimit` whatever they hold.
enum PushPayload {
    static func of(_ content: PushContent, text: PushText, count: Int, mentions: Int, badge: Int?, origin: String)
        -> JSON
    {
        let (message, author) = (content.message, content.message["author"] ?? .null)
        let (id, channel) = (message["id"]?.stringValue ?? "", message["channel_id"]?.stringValue ?? "")
        // A webhook chooses a name for each message.
        let member = message["webhook_id"]?.stringValue == nil ? author["id"]?.snowflakeValue : nil
        var fields = fields(of: author, named: member.flatMap { content.names.users[$0] }).overlaid(with: [
            "type": "message", "message_id": .string(id), "channel_id": .string(channel),
            "guild_id": content.guildID.map { JSON($0) } ?? JSON.null, "channel_name": line(content.channelName),
            "guild_name": line(content.names.guild), "phrases": .array(text.phrases.map(\.json)),
            "count": JSON(count), "new_mentions": JSON(mentions),
        ])
        if let badge { fields = fields.overlaid(with: ["app_badge": JSON(badge)]) }
        let place = fields["channel_name"]?.stringValue.map { (content.guildID == nil ? "" : "#") + $0 }
        let title = [fields["author_name"]?.stringValue, place, fields["guild_name"]?.stringValue]
        return declaring(
            fields, title: title.compactMap(\.self).joined(separator: " · "), text: text.text, tag: channel,
            url: "\(origin)/channels/\(content.guildID?.description ?? "@me")/\(channel)/\(id)")
    }

    static func ofFriendRequest(by sender: User, origin: String) -> JSON {
        let fields = fields(of: JSON.written { sender.write(to: &$0) }).overlaid(with: ["type": "friend_request"])
        return declaring(
            fields, title: fields["author_name"]?.stringValue ?? "", text: "Sent you a friend request",
            tag: "friend \(sender.id)", url: origin + "/channels/@me/friends")
    }

    static func ofExpiringLogin(origin: String) -> JSON {
        declaring(
            ["type": "login_expiring"], title: "Flux", text: "Open the app to keep getting notifications.",
            tag: "login",
            url: origin + "/")
    }

    /// A ring has the fields of a message, so a device that knows no calls shows it as one.
    static func of(_ ring: RingChange, channelName: String?) -> JSON {
        let text =
            switch ring.state {
            case .ringing: "📞"
            case .missed: "📞 ✗"
            case .stopped: "📞 ✓"
            }
        return fields(of: JSON.written { ring.caller.write(to: &$0) }).overlaid(with: [
            "type": "message", "message_id": JSON(ring.messageID), "channel_id": JSON(ring.channelID),
            "guild_id": .null,
            "channel_name": line(channelName), "text": .string(text), "call": .string(ring.state.rawValue),
        ])
    }

    private static func fields(of author: JSON, named nickname: String? = nil) -> JSON {
        [
            "author_id": author["id"] ?? .null, "author_name": line(nickname ?? name(of: author), limit: 80),
            "author_avatar": author["avatar"] ?? .null,
        ]
    }

    /// Adds the text and, if they fit, the keys of Declarative Web Push. A browser that knows those gives its worker only `notification`.
    private static func declaring(_ fields: JSON, title: String, text: String, tag: String, url: String) -> JSON {
        let plain = fields.overlaid(with: ["text": .string(text)])
        let notification: JSON = [
            "title": .string(title), "body": .string(text), "tag": .string(tag), "navigate": .string(url),
            "data": fields,
        ]
        let declared = plain.overlaid(with: ["web_push": 8_030, "mutable": true, "notification": notification])
        return declared.encoded().count <= WebPush.messageLimit ? declared : plain
    }

    private static func line(_ name: String?, limit: Int = 100) -> JSON {
        guard let name, !name.isEmpty else { return .null }
        return .string(PushText.line(name, limit: limit))
    }

    static func name(of user: JSON) -> String {
        user["global_name"]?.stringValue ?? user["username"]?.stringValue ?? ""
    }

    static func cut(_ text: String, to count: Int) -> JSON {
        .string(text.unicodeScalars.count > count ? String(text.unicodeScalars.prefix(count - 1)) + "…" : text)
    }
}
