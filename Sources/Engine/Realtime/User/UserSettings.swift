import FluxCore
import FluxStore

/// A person's settings: a free object of which the server knows a few keys (protocol 9.5).
package struct UserSettings: Sendable, Equatable {
    /// The most bytes that the object may have.
    static let byteLimit = 64 * 1024

    private(set) var object: JSONObject

    init(_ object: JSONObject = JSONObject()) { self.object = object }

    /// Settings as they are stored; what cannot be read counts as none.
    init(stored bytes: [UInt8]?) {
        object = bytes.flatMap { try? JSON.parse($0) }?.objectValue ?? JSONObject()
    }

    /// The stored form: the settings that are set.
    var json: JSON { .object(object) }

    /// Returns the settings as clients see them: the keys that they look for are there, set or not (protocol 9.5).
    func shown(locale: String) -> JSON {
        let defaults = JSONObject([
            .init(key: "theme", value: "dark"), .init(key: "locale", value: .string(locale)),
            .init(key: "status", value: "online"), .init(key: "custom_status", value: nil),
            .init(key: "guild_folders", value: []), .init(key: "message_display_compact", value: false),
            .init(key: "developer_mode", value: false), .init(key: "default_guilds_restricted", value: false),
            .init(key: "restricted_guilds", value: []), .init(key: "friend_source_flags", value: ["all": true]),
            .init(key: "read_receipts", value: true),
        ])
        let chosen = object.members.filter { !$0.value.isNull && $0.key != "explicit_content_filter" }
        return .object(defaults.merging(JSONObject(chosen)))
    }

    /// Whether the person lets others of a DM know how far they have read, and is let know (protocol 10.3).
    var readReceipts: Bool { object["read_receipts"]?.boolValue ?? true }

    /// Whether a stranger's first DM arrives as a request. Otherwise it arrives like any other.
    var takesMessageRequests: Bool { object["message_requests"]?.boolValue ?? true }

    /// Who may ask for friendship.
    enum FriendSource: String {
        case all
        case mutualFriends = "mutual_friends"
        case mutualGuilds = "mutual_guilds"
    }

    /// Whether people of a sort may ask for friendship; everybody may where nothing is said.
    func takesFriendRequests(from source: FriendSource) -> Bool {
        object["friend_source_flags"]?[source.rawValue]?.boolValue ?? (source == .all)
    }

    /// The guilds whose members may not write to the person.
    private var restrictedGuilds: [GuildID] {
        object["restricted_guilds"]?.arrayValue?.compactMap(\.snowflakeValue) ?? []
    }

    private var restrictsNewGuilds: Bool { object["default_guilds_restricted"]?.boolValue ?? false }

    /// Whether some who are no friends may not write to the person. `DirectAccessReads` looks for "restricted" in these keys.
    var restrictsDirectMessages: Bool { restrictsNewGuilds || !restrictedGuilds.isEmpty }

    /// Whether somebody may write who is no friend but a member of these guilds of the person. Who has closed any guild is written to
    /// through the others alone: else it would be enough to leave.
    func admits(membersOf guilds: [GuildID]) -> Bool {
        let restricted = Set(restrictedGuilds)
        return !restrictsDirectMessages || guilds.contains { !restricted.contains($0) }
    }

    /// Returns the settings that change when the person joins guilds; nil if none do.
    func joining(_ guilds: [GuildID]) -> JSONObject? {
        let known = restrictedGuilds
        let new = Set(guilds).subtracting(known).sorted()
        guard restrictsNewGuilds, !new.isEmpty else { return nil }
        return JSONObject([.init(key: "restricted_guilds", value: .array((known + new).map { JSON($0) }))])
    }

    /// The status chosen for all sessions; nil where each speaks for itself.
    var chosenStatus: PresenceStatus? {
        object["status"]?.stringValue.flatMap(PresenceStatus.init(rawValue:)).map { $0 == .offline ? .invisible : $0 }
    }

    /// The custom status as an activity (protocol 9.3); nil if there is none, or none any more.
    func customStatus(at now: Timestamp) -> Activity? {
        guard let status = object["custom_status"], status.objectValue != nil else { return nil }
        if let end = status["expires_at"]?.stringValue.flatMap({ Timestamp(iso8601: $0) }), end <= now { return nil }
        let text = status["text"]?.stringValue
        let name = status["emoji_name"]?.stringValue
        guard text != nil || name != nil else { return nil }
        var emoji: JSON?
        if let name {
            var object = JSONObject([.init(key: "name", value: .string(name))])
            if let id = status["emoji_id"]?.snowflakeValue { object["id"] = JSON(id) }
            emoji = .object(object)
        }
        return Activity(kind: 4, name: "Custom Status", state: text, emoji: emoji, createdAt: now)
    }

    /// When the custom status ends by itself, if it is not over.
    func customStatusEnd(after now: Timestamp) -> Timestamp? {
        guard let end = object["custom_status"]?["expires_at"]?.stringValue.flatMap({ Timestamp(iso8601: $0) }),
            end > now
        else { return nil }
        return end
    }

    /// The settings with the members of `patch` in place of theirs, each as a whole: one level deep. Null removes a key.
    func merging(_ patch: JSONObject) throws(APIError) -> UserSettings {
        try Self.check(patch)
        let merged = JSONObject(object.merging(patch).members.filter { !$0.value.isNull })
        guard JSON.object(merged).encoded().count <= Self.byteLimit else { throw .tooLarge(limit: Self.byteLimit) }
        return UserSettings(merged)
    }

    /// Refuses values of the known keys that the server could not work with.
    private static func check(_ patch: JSONObject) throws(APIError) {
        var reader = BodyReader(.object(patch))
        for key in ["read_receipts", "default_guilds_restricted", "message_display_compact", "developer_mode"] {
            _ = reader.bool(key)
        }
        _ = reader.bool("message_requests")
        _ = reader.bool("hide_public_name")
        // Clients that were written for Discord offer it, but nothing is scanned.
        _ = reader.choice("explicit_content_filter", of: [0])
        _ = reader.string("theme", length: 1...32)
        _ = reader.string("locale", length: 2...16)
        _ = reader.snowflakes("restricted_guilds", count: 0...PersonalTable.guildSettings.limit)
        _ = reader.object("friend_source_flags")
        _ = Keyword.list(&reader)
        _ = reader.part(QuietHours.key) { QuietHours(&$0) }
        if let status = reader.string("status", length: 1...16).value, PresenceStatus(rawValue: status) == nil {
            reader.refuse("status", code: "BASE_TYPE_CHOICES", message: "Value must be a status.")
        }
        if let custom = reader.object("custom_status").value {
            var inner = BodyReader(custom, path: ["custom_status"])
            _ = inner.string("text", length: 0...128)
            _ = inner.string("emoji_name", length: 0...64)
            _ = inner.snowflake("emoji_id")
            _ = inner.timestamp("expires_at")
            reader.merge(inner)
        }
        try reader.finish()
    }
}
