import FluxCore
import FluxOutgoing
import FluxStore

/// All that a home learns of a person's life on a remote.
struct UnreadSummary: Equatable {
    /// Counts stop here.
    private static let countLimit = 999_999

    struct Entry: Equatable {
        let id: GuildID
        let name: String
        /// An `ImageHash`.
        let icon: String?
        var isUnread = false
        var mentions = 0
    }

    /// Why the identity has no account there.
    enum Reason: String {
        case noAccount = "no_account"
        case pendingApproval = "pending_approval"
    }

    var guilds: [Entry] = []
    var directMentions = 0
    /// The origin by which the remote knows the home.
    var home: String?
    var reason: Reason?

    init(reason: Reason? = nil) { self.reason = reason }

    var mentions: Int { guilds.reduce(directMentions) { $0 + $1.mentions } }

    /// Reads a count of another server.
    static func count(_ value: JSON?) -> Int { min(max(value?.intValue ?? 0, 0), countLimit) }

    /// Reads a remote's answer, and keeps only what is within the limits. Nil if it has another shape.
    init?(_ json: JSON) {
        guard let listed = json["guilds"]?.arrayValue else { return nil }
        var seen: Set<GuildID> = []
        for guild in listed.prefix(Memberships.personLimit) {
            guard let id = guild["id"]?.snowflakeValue, let name = guild["name"]?.stringValue, seen.insert(id).inserted
            else { return nil }
            guilds.append(
                Entry(
                    id: id, name: String(name.unicodeScalars.prefix(100)),
                    icon: guild["icon"]?.stringValue.flatMap { ImageHash($0) }?.text,
                    isUnread: guild["unread"]?.boolValue == true, mentions: Self.count(guild["mentions"])))
        }
        directMentions = Self.count(json["direct_mentions"])
        home = json["home"]?.stringValue.flatMap { $0.utf8.count <= 300 ? WebAddress($0)?.origin : nil }
        reason = json["reason"]?.stringValue.flatMap(Reason.init)
    }

    var json: JSON {
        let listed = guilds.map { guild -> JSON in
            [
                "id": .string(guild.id.description), "name": .string(guild.name),
                "icon": guild.icon.map(JSON.string) ?? .null, "unread": .bool(guild.isUnread),
                "mentions": JSON(guild.mentions),
            ]
        }
        return [
            "guilds": .array(listed), "direct_mentions": JSON(directMentions), "home": home.map(JSON.string) ?? .null,
            "reason": reason.map { .string($0.rawValue) } ?? .null,
        ]
    }
}

extension Remotes.Remote {
    /// The remote's last answer.
    var summary: UnreadSummary {
        counts.flatMap { try? JSON.parse($0) }.flatMap { UnreadSummary($0) } ?? UnreadSummary()
    }
}

extension UnreadSummary.Entry {
    /// Sums up as the web client's rail does: a mute or onboarding hides the unread mark, but no mention.
    /// - Parameter settings: the person's notification settings for the guild.
    init(_ guild: Guild, unread: [UnreadChannels.Unread], settings: JSON, at now: Timestamp) {
        let hidden = guild.features.contains("GUILD_ONBOARDING") ? settings.elements("hidden_channel_ids") : []
        let hiddenIDs = Set(hidden.compactMap(\.snowflakeValue))
        let preferences = PushPreferences(settings: settings)
        // Many names with long characters would together exceed what the home takes, for all its people.
        self.init(
            id: guild.id, name: guild.name.cuttingCharacters(to: CharacterLimits.shortScalars), icon: guild.icon,
            isUnread: unread.contains { !hiddenIDs.contains($0.path[0]) && !preferences.isMuted($0.path, at: now) },
            mentions: unread.reduce(0) { $0 + $1.mentions })
    }
}
