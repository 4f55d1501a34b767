import FluxCore
import HTTPTypes

/// A request to the API that a plugin may make.
///
/// The writes are a list, because a change that loses its `EventCause` could make plugins loop. Webhooks and crossposts are missing for that reason.
struct PluginRequest {
    /// What is left to check, because it needs a lookup.
    enum Condition: Equatable {
        case ownChannel(ChannelID)
        case member(UserID)
    }

    let method: HTTPRequest.Method
    let path: String
    let reason: String
    let files: PluginFiles
    private(set) var body: JSON?
    private(set) var condition: Condition?
    private(set) var origin: PostOrigin?
    private let segments: [Substring]

    init(_ arguments: CallArguments, guildID: GuildID, botID: UserID) throws(CallFailure) {
        let name = try arguments.text("method").uppercased()
        guard let method = HTTPRequest.Method(name), [.get, .post, .put, .patch, .delete].contains(method) else {
            throw CallFailure("method must be GET, POST, PUT, PATCH or DELETE")
        }
        self.method = method
        path = try arguments.text("path", bytes: PluginLimits.addressBytes).unicodeScalars.map {
            ("!"..."~").contains($0) && $0 != "#" ? String($0) : PercentEncoding.encode(String($0))
        }.joined()
        reason = try arguments.text("reason", or: "", bytes: PluginLimits.valueBytes)
        body = arguments["body"]
        files = try PluginFiles(arguments["files"])
        segments = path.prefix { $0 != "?" }.dropFirst().split(separator: "/", omittingEmptySubsequences: false)
        // The router must read the path as we do. Only an emoji, which comes later, needs an escape.
        let isPlain = path.hasPrefix("/") && !segments.contains("") && !segments.prefix(5).joined().contains("%")
        guard isPlain, admit(guildID: guildID, botID: botID) else {
            throw CallFailure("a plugin may not request \(name) \(path.prefix(100))")
        }
        guard files.isEmpty || carriesMessage else { throw CallFailure("only a message can have files") }
        origin = try PostOrigin(self)
        if let origin, origin.editedID == nil { body = body?.overlaid(with: ["nonce": origin.nonce]) }
    }

    private var carriesMessage: Bool {
        guard method == .post || method == .patch else { return false }
        guard segment(0) == "channels" else { return ["interactions", "webhooks"].contains(segment(0)) }
        return segment(2) == "messages" && segments.count == (method == .post ? 3 : 4)
            || segment(2) == "threads" && body?["message"] != nil
    }

    private func segment(_ index: Int) -> Substring { index < segments.count ? segments[index] : "" }
    private func id(_ index: Int) -> Snowflake? { Snowflake(String(segment(index))) }

    private mutating func admit(guildID: GuildID, botID: UserID) -> Bool {
        switch segment(0) {
        case "guilds":
            return id(1) == guildID && (method == .get ? segment(2) != "webhooks" : admitGuildWrite())
        case "channels":
            condition = id(1).map(Condition.ownChannel)
            return condition != nil && (method == .get ? segment(2) != "webhooks" : admitChannelWrite())
        case "users" where method == .post && segments == ["users", "@me", "channels"]:
            condition = body?["recipient_id"]?.snowflakeValue.map(Condition.member)
            return condition != nil
        case "users":
            return method == .get && segments.count == 2
        case "interactions":
            // These two types carry a message.
            if [4, 7].contains(body?["type"]?.intValue) { silenceMentions(in: "data") }
            return segment(3) == "callback"
        case "webhooks":
            silenceMentions()
            return id(1) == botID && ["", "messages"].contains(segment(3))
        case "applications":
            return id(1) == botID && segment(2) == "guilds" && id(3) == guildID
        default:
            return false
        }
    }

    private func admitGuildWrite() -> Bool {
        // This would add a member.
        if segment(2) == "members", method == .put, segments.count == 4 { return false }
        return ["members", "bans", "roles", "channels", "emojis", "scheduled-events"].contains(segment(2))
    }

    private mutating func admitChannelWrite() -> Bool {
        switch (segment(2), segment(4)) {
        case ("messages", ""): if !["bulk-delete", "pins"].contains(segment(3)) { silenceMentions() }
        case ("messages", "reactions"), ("messages", "threads"): break
        case ("messages", _): return segment(3) == "pins"
        case ("threads", _): silenceMentions(in: "message")
        case ("", _), ("permissions", _), ("pins", _), ("polls", _): break
        case ("thread-members", _), ("invites", _), ("typing", _), ("voice-status", _): break
        default: return false
        }
        return true
    }

    /// Makes the message in the body, or in one of its fields, mention nobody unless it says otherwise.
    private mutating func silenceMentions(in field: String? = nil) {
        guard var outer = body?.objectValue, var message = field.map({ outer[$0]?.objectValue }) ?? outer,
            // Lua's empty table arrives as an array.
            [.null, .array([])].contains(message["allowed_mentions"] ?? .null),
            // Of somebody else's message only the flags may be edited.
            message.members.contains(where: { $0.key != "flags" })
        else { return }
        message["allowed_mentions"] = ["parse": []]
        if let field { outer[field] = .object(message) } else { outer = message }
        body = .object(outer)
    }
}
