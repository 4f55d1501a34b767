import FluxCore

extension Schema {
    static let application = named(
        "Application",
        [
            "id": .id, "name": .text, "icon": .imageHash, "description": .text, "bot_public": .bool,
            "verify_key": .text, "owner": .user, "flags": .integer, "approximate_guild_count": .integer,
            "interactions_endpoint_url": .nullable(.text), "bot?": .user,
        ])
    static let applicationEdit = named(
        "ApplicationEdit",
        [
            "name?": .string(1, 32), "description?": .string(0, 400), "bot_public?": .bool, "icon?": .imageData,
            "interactions_endpoint_url?": .nullable(.link),
        ])
}

extension RouteDescription {
    static let applications: [Self] = [
        Self(
            "POST /applications", "Create an application", body: .all(.applicationEdit, ["name": .text]),
            answers: [201: .application]),
        Self("GET /applications", "List own applications", answer: .list(.application)),
        Self("GET /applications/@me", "Get the bot's application", answer: .application),
        Self("PATCH /applications/@me", "Change the bot's application", body: .applicationEdit, answer: .application),
        Self("GET /oauth2/applications/@me", "Get the bot's application (old path)", answer: .application),
        Self("GET /applications/{application}", "Get an application", answer: .application),
        Self(
            "PATCH /applications/{application}", "Change an application", body: .applicationEdit, answer: .application),
        Self("DELETE /applications/{application}", "Delete an application"),
        Self("POST /applications/{application}/bot", "Create a bot token", answer: ["token": .text]),
        Self("POST /applications/{application}/bot/reset", "Reset a bot token", answer: ["token": .text]),
        Self(
            "PATCH /applications/{application}/bot", "Change a bot",
            body: ["username?": .string(2, 32), "avatar?": .imageData], answer: .user),
        Self("GET /applications/{application}/emojis", "List an application's emoji", answer: ["items": .emptyList]),
        Self("GET /applications/{application}/entitlements", "List entitlements", answer: .emptyList),
        Self("GET /applications/{application}/skus", "List SKUs", answer: .emptyList),
        Self(
            "GET /applications/{application}/role-connections/metadata", "List role connection metadata",
            answer: .emptyList),
        Self(
            "GET /oauth2/authorize", "Describe a bot to add", query: ["client_id": .id],
            answer: [
                "application": .application, "bot?": .user, "user": .user, "guilds": .list(.guildSummary),
                "authorized": .bool,
            ]),
        Self(
            "POST /oauth2/authorize", "Add a bot to a guild", query: ["client_id": .id, "scope?": .text],
            body: ["guild_id": .id, "permissions?": .permissions, "authorize?": .bool], answer: ["location": .text]),
    ]
}
