import FluxCore
import FluxStore

/// A value whose changes the audit log shows, by some keys of its object.
protocol Audited {
    static var auditedKeys: [String] { get }
    var auditedObject: JSON { get }
}

/// An audit entry without its id, user and reason.
struct Deed {
    var action: AuditEntry.Action
    var target: Snowflake?
    var changes: [JSON] = []
    var options = JSON.null
    var details = JSON.null

    /// No deed if no audited field differs.
    static func diff<Value: Audited>(
        _ action: AuditEntry.Action, _ target: Snowflake?, _ old: Value?, _ new: Value?, options: JSON = .null
    ) -> [Deed] {
        let changes = AuditEntry.changes(from: old?.auditedObject, to: new?.auditedObject, keys: Value.auditedKeys)
        return changes.isEmpty ? [] : [Deed(action: action, target: target, changes: changes, options: options)]
    }
}

extension Guild: Audited {
    static let auditedKeys = [
        "name", "description", "icon_hash", "splash_hash", "banner_hash", "owner_id", "afk_channel_id", "afk_timeout",
        "system_channel_id",
        "system_channel_flags", "rules_channel_id", "public_updates_channel_id", "verification_level",
        "default_message_notifications",
        "preferred_locale", "features", "invites_disabled_until", "dms_disabled_until",
        "retention",
    ]
    var auditedObject: JSON { JSON.written { write(to: &$0, roles: []) }.overlaid(with: .written(incidents.write)) }
}

extension Channel: Audited {
    static let auditedKeys = [
        "name", "type", "topic", "nsfw", "parent_id", "rate_limit_per_user", "bitrate", "user_limit", "archived",
        "locked", "publication", "retention",
        "auto_archive_duration", "invitable", "default_auto_archive_duration", "default_thread_rate_limit_per_user",
        "available_tags", "default_reaction_emoji", "applied_tags", "flags", "position", "default_sort_order",
        "default_forum_layout", "default_tag_setting", "closed", "duplicate_of",
    ]
    var auditedObject: JSON {
        // Overwrites have entries of their own.
        var bare = self
        bare.overwrites = []
        let object = JSON.written { bare.write(to: &$0) }
        let hasFlags = forum != nil || post != nil
        let parts = [object.objectValue, object["thread_metadata"]?.objectValue]
        return .object(JSONObject(parts.flatMap { $0?.members ?? [] }.filter { hasFlags || $0.key != "flags" }))
    }
}

extension Overwrite: Audited {
    static let auditedKeys = ["id", "type", "allow", "deny"]
    var auditedObject: JSON { .written { write(to: &$0) } }
}

extension Role: Audited {
    static let auditedKeys = [
        "name", "permissions", "color", "hoist", "mentionable", "icon_hash", "unicode_emoji", "secondary_color",
        "tertiary_color",
    ]
    var auditedObject: JSON {
        let object = JSON.written { write(to: &$0) }
        return object.overlaid(with: object["colors"] ?? .null)
    }
}

extension GuildEmoji: Audited {
    static let auditedKeys = ["name", "roles"]
    var auditedObject: JSON {
        ["name": .string(name), "roles": roles.isEmpty ? .null : .array(roles.map { JSON($0) })]
    }
}

extension BotIntegration: Audited {
    static let auditedKeys = ["name", "type"]
    var auditedObject: JSON { json }
}

extension Sticker: Audited {
    static let auditedKeys = ["name", "description", "tags", "format_type"]
    var auditedObject: JSON { .written { write(to: &$0) } }
}

extension SoundboardSound: Audited {
    static let auditedKeys = ["name", "volume", "emoji_id", "emoji_name"]
    var auditedObject: JSON { .written { write(to: &$0) } }
}

extension Member: Audited {
    static let auditedKeys = ["nick", "mute", "deaf", "communication_disabled_until", "bypasses_verification"]
    var auditedObject: JSON {
        var object = JSON.written { write(to: &$0, user: nil) }.objectValue ?? JSONObject()
        object["bypasses_verification"] = .bool(flags & Self.bypassesVerification != 0)
        return .object(object)
    }
}

extension Invite: Audited {
    static let auditedKeys = ["code", "channel_id", "inviter_id", "uses", "max_uses", "max_age", "temporary"]
    var auditedObject: JSON {
        [
            "code": .string(code), "channel_id": JSON(channelID), "inviter_id": inviterID.map { JSON($0) } ?? .null,
            "uses": JSON(uses),
            "max_uses": JSON(maxUses), "max_age": JSON(maxAge), "temporary": .bool(temporary),
        ]
    }
}

extension ModerationRule: Audited {
    static let auditedKeys = [
        "name", "event_type", "trigger_type", "trigger_metadata", "actions", "enabled", "exempt_roles",
        "exempt_channels",
    ]
    var auditedObject: JSON { json }
}

extension GuildSafety: Audited {
    static let auditedKeys = GuildSafety().json.objectValue?.members.map(\.key) ?? []
    var auditedObject: JSON { json }
}

extension Webhook: Audited {
    static let auditedKeys = ["name", "type", "channel_id", "avatar_hash"]
    var auditedObject: JSON {
        [
            "name": .string(face.name), "type": sourceChannelID == nil ? 1 : 2, "channel_id": JSON(channelID),
            "avatar": face.avatar.map(JSON.string) ?? .null,
        ]
    }
}
