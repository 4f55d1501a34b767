import FluxCore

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
        ])
    static let accountDetails = named(
        "AccountDetails",
        .all(
            .account,
            [
                "owner_id": .nullable(.id), "file_bytes": .integer, "quota_bytes": .nullable(.integer), "online": .bool,
                "password?": .text, "bio": .text, "pronouns": .text, "banner": .imageHash,
                "notices": .list(.serverNotice),
                "logins": .list([
                    "id": .id, "address": .nullable(.text), "client_info": .nullable(.text), "last_used_at": .time,
                    "ended_at": .nullable(.time),
                ]), "guilds": .list(["id": .id, "name": .text, "owner": .bool]),
                "bots": .list(["id": .id, "name": .text]),
            ]))
    static let hostedGuild = named(
        "HostedGuild",
        [
            "id": .id, "name": .text, "icon": .imageHash, "owner_id": .id, "owner_name": .text, "created_at": .time,
            "member_count": .integer, "file_bytes": .integer,
        ])
    static let standingOrder = named(
        "StandingOrder", .nullable(["id": .id, "text": .text, "expires_at": .nullable(.time)]))
    static let addressBan = named(
        "AddressBan", ["address": .text, "reason": .text, "created_at": .time, "expires_at": .nullable(.time)])
    static let serverNotice = named("ServerNotice", ["id": .id, "text": .text, "created_at": .time])
    static let oldMessages: Schema = [
        "older_than_seconds?": .seconds, "before?": .id, "guild_id?": .id, "channel_id?": .id, "user?": .text,
        "include_pinned?": .bool, "cursor?": .text,
    ]
    static let fileFilter: Schema = [
        "file_id?": .id, "user?": .text, "guild_id?": .id, "older_than_seconds?": .seconds,
        "larger_than_bytes?": .byteCount, "limit?": .range(1, 200),
    ]
}

extension RouteDescription {
    static let administration: [Self] = [
        Self(
            "GET /users/@me/server", "Get the own standing on the server",
            answer: ["administrator": .bool, "announcement": .standingOrder, "notices": .list(.serverNotice)]),
        Self("DELETE /users/@me/notices/{notice}", "Dismiss a notice"),
        Self("GET /admin/statistics", "Get statistics", answer: .map(.integer)),
        Self("GET /admin/settings", "List server settings", answer: .object),
        Self(
            "POST /admin/settings", "Change a server setting",
            body: ["key": .string(1, 100), "value": .string(1, 100)], answer: .object),
        Self("GET /admin/announcement", "Get the announcement", answer: ["announcement": .standingOrder]),
        Self(
            "PUT /admin/announcement", "Set the announcement", body: ["text": .string(1, 1000), "seconds?": .seconds],
            answer: ["announcement": .standingOrder]),
        Self("DELETE /admin/announcement", "Withdraw the announcement", answer: ["announcement": .standingOrder]),
        Self("GET /admin/log-level", "Get the log level", answer: ["log_level": .standingOrder]),
        Self(
            "PUT /admin/log-level", "Set the log level",
            body: [
                "text": .choice("trace", "debug", "info", "notice", "warning", "error", "critical"),
                "seconds?": .seconds,
            ], answer: ["log_level": .standingOrder]),
        Self("DELETE /admin/log-level", "Restore the log level", answer: ["log_level": .standingOrder]),
        Self("GET /admin/address-bans", "List address bans", answer: ["bans": .list(.addressBan)]),
        Self(
            "POST /admin/address-bans", "Ban an address",
            body: ["address": .string(1, 100), "reason?": .string(0, 512), "seconds?": .seconds], answer: .addressBan),
        Self("DELETE /admin/address-bans", "Lift an address ban", query: ["address": .text], answer: .deleted),
        Self(
            "GET /admin/users", "List accounts",
            query: [
                "query?": .text, "filter?": .choice("people", "bots", "administrators", "locked", "active"),
                "before?": .id, "limit?": .range(1, 200),
            ], answer: ["users": .list(.account)]),
        Self(
            "POST /admin/users", "Create an account", body: .all(.newAccount, ["administrator?": .bool]),
            answer: .accountDetails),
        Self("GET /admin/users/{user}", "Get an account", path: ["user": .text], answer: .accountDetails),
        Self(
            "PATCH /admin/users/{user}", "Change an account", path: ["user": .text],
            body: [
                "administrator?": .bool, "locked?": .bool, "lock_reason?": .string(0, 512),
                "quota_bytes?": .nullable(.byteCount),
            ], answer: .accountDetails),
        Self(
            "PATCH /admin/users/{user}/profile", "Change an account's profile", path: ["user": .text],
            body: [
                "username?": .string(2, 32), "global_name?": .nullable(.string(0, 32)), "avatar?": .imageData,
                "banner?": .imageData, "bio?": .nullable(.string(0, 190)), "pronouns?": .nullable(.string(0, 40)),
                "email?": .nullable(.string(3, 254)),
            ], answer: .accountDetails),
        Self(
            "POST /admin/users/{user}/notices", "Send a notice", path: ["user": .text],
            body: ["text": .string(1, 1000)], answer: .serverNotice),
        Self(
            "GET /admin/online", "List who is online", query: ["before?": .id, "limit?": .range(1, 200)],
            answer: ["users": .list(.all(.account, ["nodes": .list(.text)])), "silent_nodes": .list(.text)]),
        Self("DELETE /admin/users/{user}", "Delete an account", path: ["user": .text], answer: .deleted),
        Self(
            "POST /admin/users/{user}/password", "Set an account's password", path: ["user": .text],
            body: ["password?": .password, "remove_totp?": .bool], answer: .accountDetails),
        Self("POST /admin/users/{user}/logout", "Log an account out", path: ["user": .text], answer: .accountDetails),
        Self(
            "GET /admin/guilds", "List hosted guilds",
            query: ["query?": .text, "before?": .id, "limit?": .range(1, 200)], answer: ["guilds": .list(.hostedGuild)]),
        Self("GET /admin/guilds/{guild}", "Get a hosted guild", answer: .hostedGuild),
        Self(
            "PATCH /admin/guilds/{guild}", "Transfer a hosted guild", body: ["owner": .string(1, 100)],
            answer: .hostedGuild),
        Self("DELETE /admin/guilds/{guild}", "Delete a hosted guild", answer: .deleted),
        Self(
            "GET /admin/guilds/{guild}/members", "List a hosted guild's members",
            query: ["before?": .id, "limit?": .range(1, 200)],
            answer: ["members": .list(["id": .id, "username": .text, "bot": .bool, "joined_at": .time])]),
        Self(
            "GET /admin/files", "List files", query: .fileFilter,
            answer: [
                "count": .integer, "bytes": .integer,
                "files": .list([
                    "id": .id, "filename": .nullable(.text), "bytes": .integer, "user_id": .id,
                    "username": .nullable(.text), "channel_id": .id, "message_id": .id, "quarantined": .bool,
                    "created_at": .time,
                ]),
            ]),
        Self(
            "DELETE /admin/files", "Delete files", query: .fileFilter,
            answer: ["removed": .integer, "remaining": .integer]),
        Self(
            "GET /admin/files/usage", "List the use of storage", query: ["limit?": .range(1, 200)],
            answer: [
                "quota_bytes": .nullable(.integer),
                "users": .list([
                    "user_id": .id, "username": .nullable(.text), "count": .integer, "bytes": .integer,
                    "quota_bytes": .nullable(.integer),
                ]),
            ]),
        Self(
            "PUT /admin/files/quota", "Set the default quota", body: ["quota_bytes": .nullable(.byteCount)],
            answer: ["quota_bytes": .nullable(.integer)]),
        Self(
            "GET /admin/quarantine", "List quarantined files", query: ["before?": .id, "limit?": .range(1, 200)],
            answer: [
                "files": .list([
                    "id": .id, "filename": .nullable(.text), "username": .nullable(.text), "reason": .text,
                    "created_at": .time,
                ])
            ]),
        Self(
            "PUT /admin/quarantine/{file}", "Quarantine a file", path: ["file": .id],
            body: ["reason?": .string(0, 512)],
            answer: ["quarantined": .bool]),
        Self("DELETE /admin/quarantine/{file}", "Release a file", path: ["file": .id], answer: ["quarantined": .bool]),
        Self(
            "GET /admin/messages", "Count old messages", query: .oldMessages,
            answer: ["count": .integer, "direct_count": .integer, "exact": .bool, "before": .id]),
        Self(
            "DELETE /admin/messages", "Delete old messages", query: .oldMessages,
            answer: ["deleted": .integer, "cursor": .nullable(.text)]),
        Self("DELETE /admin/channels/{channel}/messages/{message}", "Delete any message", answer: .deleted),
        Self(
            "GET /admin/reports", "List reports",
            query: [
                "queue?": .reportQueue, "guild_id?": .id, "state?": .reportState, "before?": .id,
                "limit?": .range(1, 200),
            ], answer: ["reports": .list(.report)]),
        Self("GET /admin/reports/{report}", "Get a report", answer: .report),
        Self("PATCH /admin/reports/{report}", "Handle a report", body: .reportEdit, answer: .report),
    ]
}
