import FluxCore

/// Rewrites Slack's people and messages in the exporter's format.
struct SlackFormat {
    /// Their text tells of a change in the channel.
    private static let notices: Set<Substring> = [
        "join", "leave", "topic", "purpose", "name", "archive", "unarchive", "item", "add", "remove", "enable",
        "disable", "changed",
        "deleted", "tombstone", "thread", "private",
    ]

    let ids: SlackIdentifiers
    /// By Slack's ids.
    private(set) var people: [String: JSON] = [:]
    var channels: Set<String> = []
    private let emoji = SlackEmoji()

    init(ids: SlackIdentifiers) { self.ids = ids }

    var administrators: RoleID { ids.id("role/admins") }

    mutating func add(user json: JSON) {
        guard let id = json["id"]?.stringValue else { return }
        let profile = json["profile"] ?? .null
        let name = json.label("name") ?? profile.label("name") ?? id
        let isAdministrator = (json["is_admin"] == true || json["is_owner"] == true) && json["deleted"] != true
        people[id] = .present([
            "id": JSON(ids.id(id)), "name": .string(name),
            "nickname": .string(
                profile.label("display_name") ?? profile.label("real_name") ?? json.label("real_name") ?? name),
            "isBot": .bool(json["is_bot"] == true), "roles": isAdministrator ? [["id": JSON(administrators)]] : [],
            "avatarUrl": profile["is_custom_image"] == true ? profile["image_192"] ?? profile["image_72"] : .none,
        ])
    }

    /// Authors and reactors may be missing from the list of users.
    private mutating func person(_ id: String, profile: JSON? = .none) -> JSON {
        if people[id] == .none { add(user: ["id": .string(id), "profile": profile ?? [:]]) }
        return people[id] ?? .null
    }

    static func isNotice(_ json: JSON) -> Bool {
        json["subtype"]?.stringValue?.split(separator: "_").last.map(notices.contains) == true
    }

    /// Throws the fields that are wrong.
    mutating func message(_ json: JSON, id: MessageID) throws(APIError) -> JSON {
        var mentions: [JSON] = []
        var text = linking(json["text"]?.stringValue ?? "", mentions: &mentions)
        if json["subtype"] == "me_message" { text = "_\(text)_" }
        let user = (json["user"] ?? json["comment"]?["user"])?.stringValue
        // A person's blocks only repeat the text.
        let blocks = json.elements("blocks").filter { $0["type"] != "rich_text" }
        let payload: JSON = [
            "text": .string(text), "attachments": .array(Array(json.elements("attachments").prefix(100))),
            "blocks": .array(Array(blocks.prefix(50))),
        ]
        let body = try SlackPayload.message(payload, contentLimit: ExportedMessage.contentLimit)
        let isWebhook = user == nil || json["subtype"] == "bot_message"
        let bot = json.label("username", limit: 80) ?? json["bot_profile"]?.label("name", limit: 80) ?? "Bot"
        let edited = json["edited"]?["ts"]?.stringValue.flatMap(SlackIdentifiers.microseconds)
        return .present([
            "id": JSON(id), "content": .string(emoji.replacingNames(in: body["content"]?.stringValue ?? "")),
            "author": isWebhook
                ? ["id": JSON(ids.id("bot/" + (json["bot_id"]?.stringValue ?? bot))), "name": .string(bot)]
                : person(user ?? "", profile: json["user_profile"]),
            "timestampEdited": edited.map { .string(Timestamp(microseconds: $0).iso8601) },
            "isPinned": .bool(!json.elements("pinned_to").isEmpty), "mentions": .array(mentions),
            "embeds": .array(body.elements("embeds").filter { $0 != [:] }.map(ExportFormat.exportedEmbed)),
            "attachments": .array(Self.files(of: json).prefix(100).map(Self.attachment)),
            "reactions": .array(json.elements("reactions").prefix(100).map { reaction($0) }),
            "flux": ["isWebhook": .bool(isWebhook)],
        ])
    }

    static func files(of json: JSON) -> [JSON] {
        json["files"]?.arrayValue ?? (json["subtype"] == "file_share" ? [json["file"] ?? .null] : [])
    }

    /// A hidden or deleted file has no address.
    static func address(of file: JSON) -> String? { (file["url_private_download"] ?? file["url_private"])?.stringValue }

    private static func attachment(_ file: JSON) -> JSON {
        let missing = file["mode"] == "tombstone" ? "deleted file" : "file hidden by Slack"
        return [
            "url": .string(address(of: file) ?? ""),
            "fileName": .string(file.label("name", limit: 200) ?? file.label("title") ?? missing),
        ]
    }

    /// An export has no pictures of the workspace's own emoji, so clients show their names.
    private mutating func reaction(_ json: JSON) -> JSON {
        let name = json["name"]?.stringValue ?? ""
        let word = String(
            name.prefix { $0 != ":" }.map { $0.isASCII && ($0.isLetter || $0.isNumber) ? $0 : "_" }.prefix(32))
        let shown: JSON =
            emoji[name[...]].map { ["name": .string($0)] } ?? [
                "id": JSON(ids.id("emoji/\(word)")), "name": .string(word),
            ]
        let users = json.elements("users").compactMap(\.stringValue).map { person($0) }
        return ["emoji": shown, "count": json["count"] ?? JSON(users.count), "users": .array(users)]
    }

    /// Gives `<@U…>` and `<#C…|name>` the ids that they have here.
    private mutating func linking(_ text: String, mentions: inout [JSON]) -> String {
        let text = String(text.unicodeScalars.prefix(40_000))
        guard text.utf8.contains(UInt8(ascii: "<")) else { return text }
        let linked = text.replacing(/<([@#])([A-Z][A-Z0-9]{1,30})(?:\|[^<>]{0,100})?>/) { match -> String in
            let id = String(match.2)
            guard match.1 == "@" else { return channels.contains(id) ? "<#\(ids.id(id))>" : String(match.0) }
            if mentions.count < 100 { mentions.append(person(id)) }
            return "<@\(ids.id(id))>"
        }
        return String(linked.unicodeScalars.prefix(40_000))
    }
}
