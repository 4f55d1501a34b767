import FluxCore

extension Schema {
    static let member = named(
        "Member",
        [
            "user?": .user, "nick": .nullable(.text), "avatar": .imageHash, "banner": .imageHash, "bio?": .text,
            "roles": .list(.id), "joined_at": .time, "deaf": .bool, "mute": .bool, "pending": .bool, "flags": .integer,
            "communication_disabled_until": .nullable(.time),
        ])
    static let roleColors = named(
        "RoleColors",
        ["primary_color": .colour, "secondary_color?": .nullable(.colour), "tertiary_color?": .nullable(.colour)])
    static let role = named(
        "Role",
        [
            "id": .id, "name": .text, "permissions": .permissions, "color": .colour, "colors": .roleColors,
            "position": .integer, "hoist": .bool, "managed": .bool, "mentionable": .bool, "icon": .imageHash,
            "unicode_emoji": .nullable(.text), "tags?": ["bot_id": .id],
        ])
    static let roleEdit = named(
        "RoleEdit",
        [
            "name?": .string(1, 100), "permissions?": .permissions, "color?": .colour, "colors?": .roleColors,
            "hoist?": .bool, "mentionable?": .bool, "icon?": .imageData, "unicode_emoji?": .nullable(.string(1, 64)),
        ])
    static let ban = named("Ban", ["reason": .nullable(.text), "user": .user])
    static let banPurge: Schema = ["delete_message_seconds?": .range(0, 604_800), "delete_message_days?": .range(0, 7)]
}

extension RouteDescription {
    static let members: [Self] = [
        Self(
            "GET /guilds/{guild}/members", "List members", query: ["limit?": .range(1, 1000), "after?": .id],
            answer: .list(.member)),
        Self(
            "GET /guilds/{guild}/members/search", "Search members",
            query: ["query?": .text, "limit?": .range(1, 1000)], answer: .list(.member)),
        Self("GET /guilds/{guild}/members/{user}", "Get a member", path: ["user": .idOrMe], answer: .member),
        Self(
            "PATCH /guilds/{guild}/members/{user}", "Change a member", path: ["user": .idOrMe],
            body: [
                "nick?": .nullable(.string(0, 32)), "roles?": .list(.id, 0, 250), "mute?": .bool, "deaf?": .bool,
                "channel_id?": .nullable(.id),
                "flags?": .integer, "communication_disabled_until?": .nullable(.time), "avatar?": .imageData,
                "banner?": .imageData, "bio?": .nullable(.string(0, 190)),
            ], answer: .member),
        Self(
            "PATCH /guilds/{guild}/members/{user}/nick", "Change the own nickname", path: ["user": .choice("@me")],
            body: ["nick": .nullable(.string(0, 32))], answer: .member),
        Self("DELETE /guilds/{guild}/members/{user}", "Kick a member"),
        Self("PUT /guilds/{guild}/members/{user}/roles/{role}", "Give a role"),
        Self("DELETE /guilds/{guild}/members/{user}/roles/{role}", "Take a role away"),
        Self("GET /guilds/{guild}/roles", "List roles", answer: .list(.role)),
        Self("POST /guilds/{guild}/roles", "Create a role", body: .roleEdit, answer: .role),
        Self(
            "PATCH /guilds/{guild}/roles", "Reorder roles", body: .list(["id": .id, "position?": .range(0, 500)]),
            answer: .list(.role)),
        Self("PATCH /guilds/{guild}/roles/{role}", "Change a role", body: .roleEdit, answer: .role),
        Self("DELETE /guilds/{guild}/roles/{role}", "Delete a role"),
        Self(
            "GET /guilds/{guild}/bans", "List bans", query: ["before?": .id, "after?": .id, "limit?": .range(1, 1000)],
            answer: .list(.ban)),
        Self("GET /guilds/{guild}/bans/{user}", "Get a ban", answer: .ban),
        Self("PUT /guilds/{guild}/bans/{user}", "Ban a user", query: .banPurge, body: .banPurge),
        Self("DELETE /guilds/{guild}/bans/{user}", "Lift a ban"),
    ]
}
