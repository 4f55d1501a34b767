import FluxCore

/// Puts together the `d` of READY (protocol 7.7) from parts that are JSON already.
struct ReadyBody {
    /// Flags of an application that may have the privileged intents without being asked (protocol 6.7).
    static let applicationFlags: Int64 = 1 << 13 | 1 << 15 | 1 << 19

    /// READY is a session's first dispatch.
    static let sequence: UInt64 = 1

    var sessionID: String
    var resumeURL: String
    var opening: UserOpening
    /// In the order of `guilds`: the GUILD_CREATE of each, or nil for one that cannot be had now.
    var guilds: [(id: GuildID, body: [UInt8]?)]
    var shard: (index: Int, count: Int)?
    var isBot: Bool
    var userID: UserID
    /// Whether the session watches channels, as it has asked.
    var isWatching = false
    var hasMergedMembers = false
    /// Nil unless the client has asked for it and for `list_versions` (protocol 10.11).
    var announcement: JSON?

    func encoded() -> [UInt8] {
        // It can be large, so it must not grow by doubling.
        let guildBytes = guilds.reduce(0) { $0 + 64 + (isBot ? 0 : $1.body?.count ?? 0) }
        let sectionBytes = opening.sections.reduce(0) { $0 + 32 + $1.json.count }
        var writer = JSONWriter(capacity: 512 + opening.ownUser.count + guildBytes + sectionBytes)
        writer.beginObject()
        writer.field("v", 10)
        writer.field("user", raw: opening.ownUser)
        writer.field("session_id", sessionID)
        writer.field("resume_gateway_url", resumeURL)
        writer.field("session_type", "normal")
        if isWatching { writer.field("watch", true) }
        writer.key("guilds")
        writer.beginArray()
        for guild in guilds {
            if let body = guild.body, !isBot { writer.raw(body) } else { Self.writeUnavailable(guild.id, to: &writer) }
        }
        writer.endArray()
        if hasMergedMembers {
            writer.list("merged_members", of: guilds) { guild, writer in
                let own = guild.body.flatMap { Self.member(userID, in: $0) }
                writer.json(.array(own.map { [$0.overlaid(with: ["user_id": JSON(userID)])] } ?? []))
            }
        }
        if isBot {
            // JDA reads it without asking.
            writer.emptyListField("private_channels")
            writer.key("application")
            writer.beginObject()
            writer.field("id", userID.description)
            writer.field("flags", Self.applicationFlags)
            writer.endObject()
        }
        if let shard {
            writer.key("shard")
            writer.beginArray()
            writer.int(Int64(shard.index))
            writer.int(Int64(shard.count))
            writer.endArray()
        }
        if let announcement { writer.field("announcement", announcement) }
        for section in opening.sections where announcement != nil || section.name != "list_versions" {
            writer.key(escaping: section.name)
            writer.raw(section.json)
        }
        writer.endObject()
        return writer.bytes
    }

    /// A member in a GUILD_CREATE. This parses the whole guild, so most sessions must not need it.
    static func member(_ userID: UserID, in guild: [UInt8]) -> JSON? {
        (try? JSON.parse(guild))?["members"]?.arrayValue?.first { $0["user"]?["id"]?.snowflakeValue == userID }
    }

    private static func writeUnavailable(_ id: GuildID, to writer: inout JSONWriter) {
        writer.beginObject()
        writer.field("id", id.description)
        writer.field("unavailable", true)
        writer.endObject()
    }

    /// A GUILD_CREATE that says "became available": the libraries tell it from a join by this key (protocol 7.7).
    static func becameAvailable(_ guild: [UInt8]) -> [UInt8] {
        precondition(guild.last == UInt8(ascii: "}"), "a guild is a JSON object")
        return guild.dropLast() + Array(#","unavailable":false}"#.utf8)
    }
}
