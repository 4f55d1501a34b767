import FluxCore

extension Schema {
    static let guildBrief = named(
        "GuildBrief",
        [
            "id": .id, "name": .text, "icon": .imageHash, "banner": .imageHash, "features": .list(.text),
            "approximate_member_count?": .integer, "approximate_presence_count?": .integer,
        ])
    static let guildSummary = named("GuildSummary", .all(.guildBrief, ["owner": .bool, "permissions": .permissions]))
    static let guildOptions = named(
        "GuildOptions",
        [
            "description?": .nullable(.string(0, 300)), "afk_channel_id?": .nullable(.id),
            "afk_timeout?": .choice(60, 300, 900, 1800, 3600), "verification_level?": .range(0, 4),
            "default_message_notifications?": .range(0, 1), "explicit_content_filter?": .range(0, 2),
            "system_channel_id?": .nullable(.id), "system_channel_flags?": .range(0, 65535),
            "rules_channel_id?": .nullable(.id), "public_updates_channel_id?": .nullable(.id),
            "preferred_locale?": .string(2, 16),
        ])
    static let guild = named(
        "Guild",
        .all(
            .guildBrief, .guildOptions,
            [
                "owner_id": .id, "splash": .imageHash, "roles": .list(.role), "emojis": .list(.guildEmoji),
                "max_members": .integer,
            ]))
    static let guildEmoji = named(
        "GuildEmoji", ["id": .id, "name": .text, "animated": .bool, "available": .bool, "user?": .user])
    static let emojiName: Schema = .matching("^[A-Za-z0-9_]{2,32}$")
    static let invite = named(
        "Invite",
        [
            "code": .text, "type": .integer, "guild_id": .id, "guild": .guildBrief,
            "channel": ["id": .id, "name": .text, "type": .integer], "inviter?": .user, "expires_at": .nullable(.time),
            "approximate_member_count?": .integer, "approximate_presence_count?": .integer, "uses?": .integer,
            "max_uses?": .integer, "max_age?": .integer, "temporary?": .bool, "created_at?": .time,
        ])
}

extension RouteDescription {
    static let guilds: [Self] = [
        Self(
            "POST /guilds", "Create a guild",
            body: .all(
                .guildOptions,
                [
                    "name": .string(1, 100), "icon?": .imageData, "roles?": .list(.roleEdit, 0, 250),
                    "channels?": .list(.newChannel, 0, 500),
                ]), answers: [201: .guild]),
        Self("GET /guilds/{guild}", "Get a guild", query: ["with_counts?": .bool], answer: .guild),
        Self(
            "PATCH /guilds/{guild}", "Change a guild",
            body: .all(
                .guildOptions,
                [
                    "name?": .string(1, 100), "icon?": .imageData, "banner?": .imageData, "splash?": .imageData,
                    "owner_id?": .id, "features?": .list(.text, 0, 64),
                ]), answer: .guild),
        Self("DELETE /guilds/{guild}", "Delete a guild"),
        Self("POST /guilds/{guild}/delete", "Delete a guild by POST"),
        Self("GET /guilds/{guild}/emojis", "List emoji", answer: .list(.guildEmoji)),
        Self(
            "POST /guilds/{guild}/emojis", "Create an emoji", body: ["name": .emojiName, "image": .imageData],
            answers: [201: .guildEmoji]),
        Self("GET /guilds/{guild}/emojis/{emoji}", "Get an emoji", answer: .guildEmoji),
        Self(
            "PATCH /guilds/{guild}/emojis/{emoji}", "Rename an emoji", body: ["name?": .emojiName], answer: .guildEmoji),
        Self("DELETE /guilds/{guild}/emojis/{emoji}", "Delete an emoji"),
        Self("GET /guilds/{guild}/invites", "List a guild's invites", answer: .list(.invite)),
        Self("GET /channels/{channel}/invites", "List a channel's invites", answer: .list(.invite)),
        Self(
            "POST /channels/{channel}/invites", "Create an invite",
            body: ["max_age?": .range(0, 604_800), "max_uses?": .range(0, 100), "temporary?": .bool, "unique?": .bool],
            answer: .invite),
        Self("GET /invites/{code}", "Get an invite", query: ["with_counts?": .bool], answer: .invite),
        Self("POST /invites/{code}", "Accept an invite", answer: .invite),
        Self("DELETE /invites/{code}", "Delete an invite", answer: .invite),
    ]
}
