import FluxCore

extension Schema {
    static let idOrMe: Schema = .either(.id, .choice("@me"))
    static let user = named(
        "User",
        [
            "id": .id, "username": .text, "discriminator": .text, "global_name": .nullable(.text), "avatar": .imageHash,
            "bot?": .bool, "system?": .bool, "public_flags": .integer, "flags": .integer, "banner": .imageHash,
            "accent_color": .nullable(.colour),
        ])
    static let ownUser = named(
        "OwnUser",
        .all(
            .user,
            [
                "mfa_enabled": .bool, "locale": .text, "verified": .bool, "email": .nullable(.text),
                "bio": .text, "pronouns": .text,
            ]))
    static let identifiedUser = named(
        "IdentifiedUser",
        .all(
            .user,
            ["mfa_enabled": .bool, "flags": .integer, "locale": .text, "verified?": .bool, "email?": .nullable(.text)]))
    static let profile = named(
        "Profile",
        [
            "user": .user,
            "user_profile": [
                "bio": .text, "accent_color": .nullable(.colour), "pronouns": .text, "banner": .imageHash,
            ], "mutual_guilds?": .list(["id": .id, "nick": .nullable(.text)]), "mutual_friends?": .list(.user),
            "mutual_friends_count?": .integer, "guild_member?": .member,
            "guild_member_profile?": ["guild_id": .id, "bio": .text, "banner": .imageHash],
        ])
    static let settings = named(
        "Settings",
        [
            "theme?": .nullable(.string(1, 32)), "locale?": .nullable(.string(2, 16)), "status?": .nullable(.text),
            "custom_status?": .nullable([
                "text?": .nullable(.string(0, 128)), "emoji_name?": .nullable(.string(0, 64)),
                "emoji_id?": .nullable(.id), "expires_at?": .nullable(.time),
            ]), "restricted_guilds?": .nullable(.list(.id)), "default_guilds_restricted?": .nullable(.bool),
            "friend_source_flags?": .nullable(.object), "read_receipts?": .nullable(.bool),
            "notification_keywords?": .nullable(.list(.string(1, 100), 0, 50)),
            "quiet_hours?": .nullable([
                "start": .string(5, 5), "end": .string(5, 5), "time_zone": .string(1, 64),
                "allowed_user_ids?": .nullable(.list(.id, 0, 100)),
            ]),
        ])
    static let notifications = named(
        "Notifications",
        [
            "muted?": .nullable(.bool), "message_notifications?": .nullable(.range(0, 3)),
            "mute_config?": .nullable(["end_time?": .nullable(.time)]),
        ])
    static let guildSettings = named(
        "GuildSettings",
        .all(
            .notifications,
            [
                "suppress_everyone?": .nullable(.bool),
                "channel_overrides?": .nullable(
                    .list(.all(.notifications, ["channel_id": .id]), 0, ImportLimits.channels)),
            ]))
    static let relationship = named(
        "Relationship", ["id": .id, "type": .range(1, 4), "nickname": .nullable(.text), "since": .time, "user": .user])
}
