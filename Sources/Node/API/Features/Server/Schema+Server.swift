import FluxCore

extension Schema {
    static let emptyList: Schema = .list(.object, 0, 0)
}

extension RouteDescription {
    static let server: [Self] = [
        Self("GET /openapi.json", "Get this document", answer: .object),
        Self(
            "GET /gateway", "Get the gateway's address",
            answer: [
                "url": .text,
                "limits": ["attachment_size": .integer, "attachments": .integer, "message_length": .integer],
            ]),
        Self(
            "GET /gateway/bot", "Get the gateway's address for a bot",
            answer: [
                "url": .text, "shards": .integer,
                "session_start_limit": [
                    "total": .integer, "remaining": .integer, "reset_after": .integer, "max_concurrency": .integer,
                ],
            ]),
        Self("GET /voice/regions", "List voice regions", answer: .emptyList),
        Self("GET /sticker-packs", "List sticker packs", answer: ["sticker_packs": .emptyList]),
        Self("GET /soundboard-default-sounds", "List default sounds", answer: .emptyList),
        Self("GET /users/@me/connections", "List connected accounts", answer: .emptyList),
        Self("GET /guilds/{guild}/stickers", "List stickers", answer: .emptyList),
        Self("GET /guilds/{guild}/soundboard-sounds", "List sounds", answer: ["items": .emptyList]),
        Self("GET /guilds/{guild}/scheduled-events", "List scheduled events", answer: .emptyList),
        Self("GET /guilds/{guild}/regions", "List a guild's voice regions", answer: .emptyList),
        Self("GET /guilds/{guild}/templates", "List templates", answer: .emptyList),
        Self("GET /guilds/{guild}/integrations", "List integrations", answer: .emptyList),
        Self("GET /guilds/{guild}/vanity-url", "Get the vanity URL", answer: ["code": .null, "uses": .integer]),
    ]
}
