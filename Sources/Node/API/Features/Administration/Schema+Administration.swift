extension Schema {
    static let seconds: Schema = .range(1, 315_360_000)
    static let byteCount: Schema = .range(0, 1 << 50)
    static let deleted: Schema = ["deleted": .bool]
    static let account = named(
        "Account",
        [
            "id": .id, "username": .text, "global_name": .nullable(.text), "avatar": .imageHash,
            "email": .nullable(.text), "bot": .bool, "administrator": .bool, "locked": .bool,
            "lock_reason": .nullable(.text), "created_at": .time, "last_seen_at": .nullable(.time),
            "home?": .nullable(.text),
        ])
    static let accountDetails = named(
        "AccountDetails",
        .all(
            .account,
            [
                "owner_id": .nullable(.id), "file_bytes": .integer, "quota_bytes": .nullable(.integer), "online": .bool,
                "quota_used_bytes": .integer, "password?": .text, "bio": .text, "pronouns": .text, "banner": .imageHash,
                "notices": .list(.serverNotice), "guild_creator": .bool, "origin": .accountOrigin,
                "logins": .list([
                    "id": .id, "address": .nullable(.text), "client_info": .nullable(.text), "last_used_at": .time,
                    "ended_at": .nullable(.time),
                ]), "guilds": .list(["id": .id, "name": .text, "owner": .bool]),
                "bots": .list(["id": .id, "name": .text]),
            ]))
    static let accountOrigin: Schema = .nullable(["address": .nullable(.text), "invite": .nullable(.text)])
    static let hostedGuild = named(
        "HostedGuild",
        [
            "id": .id, "name": .text, "icon": .imageHash, "owner_id": .id, "owner_name": .text, "created_at": .time,
            "member_count": .integer, "file_bytes": .integer, "allowed": .bool, "owner_administrator": .bool,
        ])
    static let standingOrder = named(
        "StandingOrder", .nullable(["id": .id, "text": .text, "expires_at": .nullable(.time)]))
    static let addressBan = named(
        "AddressBan", ["address": .text, "reason": .text, "created_at": .time, "expires_at": .nullable(.time)])
    static let alert = named(
        "Alert",
        [
            "id": .id, "title": .text, "level": .choice("warning", "problem"), "text": .text, "remedy": .text,
            "created_at": .time,
        ])
    static let serverNotice = named("ServerNotice", ["id": .id, "text": .text, "created_at": .time])
    static let oldMessages: Schema = [
        "older_than_seconds?": .seconds, "before?": .id, "guild_id?": .id, "channel_id?": .id, "user?": .text,
        "include_pinned?": .bool,
    ]
    static let fileFilter: Schema = [
        "file_id?": .id, "user?": .text, "guild_id?": .id, "older_than_seconds?": .seconds,
        "larger_than_bytes?": .byteCount, "limit?": .range(1, 200),
    ]
    static let cursor: Schema = ["cursor?": .text]
}
