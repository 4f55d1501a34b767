import FluxCore

extension Schema {
    static let idOrMe: Schema = .either(.id, .choice("@me"))
    static let user = named(
        "User",
        [
            "id": .id, "username": .text, "discriminator": .text, "global_name": .nullable(.text), "avatar": .imageHash,
            "bot?": .bool, "public_flags": .integer, "banner": .imageHash, "accent_color": .nullable(.colour),
        ])
    static let ownUser = named(
        "OwnUser",
        .all(
            .user,
            [
                "mfa_enabled": .bool, "flags": .integer, "locale": .text, "verified": .bool, "email": .nullable(.text),
                "bio": .text, "pronouns": .text,
            ]))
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
                "channel_overrides?": .nullable(.list(.all(.notifications, ["channel_id": .id]), 0, 500)),
            ]))
    static let relationship = named(
        "Relationship", ["id": .id, "type": .range(1, 4), "nickname": .nullable(.text), "since": .time, "user": .user])
}

extension RouteDescription {
    static let users: [Self] = [
        Self("GET /users/@me", "Get the own user", answer: .ownUser),
        Self(
            "PATCH /users/@me", "Change the own user",
            body: [
                "username?": .string(2, 32), "global_name?": .nullable(.string(0, 32)), "avatar?": .imageData,
                "banner?": .imageData, "bio?": .nullable(.string(0, 190)), "pronouns?": .nullable(.string(0, 40)),
                "accent_color?": .nullable(.colour), "email?": .nullable(.string(3, 254)), "password?": .text,
                "new_password?": .password, "code?": .text,
            ], answer: .ownUser),
        Self("GET /users/{user}", "Get a user", answer: .user),
        Self(
            "GET /users/{user}/profile", "Get a profile", path: ["user": .idOrMe],
            query: ["with_mutual_guilds?": .bool, "with_mutual_friends?": .bool, "guild_id?": .id], answer: .profile),
        Self(
            "GET /users/@me/guilds", "List own guilds",
            query: ["before?": .id, "after?": .id, "limit?": .range(1, 200), "with_counts?": .bool],
            answer: .list(.guildSummary)),
        Self("DELETE /users/@me/guilds/{guild}", "Leave a guild"),
        Self("GET /users/@me/guilds/{guild}/member", "Get the own member", answer: .member),
        Self("GET /users/@me/settings", "Get settings", answer: .settings),
        Self("PATCH /users/@me/settings", "Change settings", body: .settings, answer: .settings),
        Self(
            "PATCH /users/@me/guilds/{guild}/settings", "Change notification settings", path: ["guild": .idOrMe],
            body: .guildSettings, answer: .guildSettings),
        Self(
            "GET /users/@me/notes/{user}", "Get a note", answer: ["user_id": .id, "note_user_id": .id, "note": .text]),
        Self("PUT /users/@me/notes/{user}", "Set a note", body: ["note?": .nullable(.string(0, 256))]),
        Self(
            "GET /users/@me/mentions", "List recent mentions",
            query: ["limit?": .range(1, 100), "before?": .id, "guild_id?": .id], answer: .list(.message)),
        Self("GET /users/@me/relationships", "List relationships", answer: .list(.relationship)),
        Self("POST /users/@me/relationships", "Ask for friendship by name", body: ["username": .string(2, 32)]),
        Self("PUT /users/@me/relationships/{user}", "Befriend or block a user", body: ["type?": .choice(1, 2)]),
        Self("PATCH /users/@me/relationships/{user}", "Name a friend", body: ["nickname": .nullable(.string(1, 32))]),
        Self("DELETE /users/@me/relationships/{user}", "End a relationship"),
    ]
}
