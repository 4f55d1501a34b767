import FluxCommands
import FluxCore

/// Messages, pins and reactions (protocol 5.5, 5.6).
public struct MessageFeature: Feature {
    public let tag = "Messages"
    let services: Services

    public init(services: Services) { self.services = services }

    public var routes: [Route] {
        Route(
            .get, "/channels/{channel}/messages", "List messages", access: .user,
            query: ["before?": .id, "after?": .id, "around?": .id, "limit?": .range(1, 100)], response: .list(.message),
            needs: .readMessageHistory,
            notes: "It takes at most one of `before`, `after` and `around`. The default `limit` is 50.",
            calling: services
        ) { request in
            let limit = try request.query.integer("limit", in: 1...100) ?? 50
            return try .history(page(of: request), limit: limit, in: request.id("channel"))
        }
        Route(
            .get, "/channels/{channel}/messages/{message}", "Get a message", access: .user, response: .message,
            needs: .readMessageHistory
        ) {
            try await services.perform(.message($0.id("message")), on: $0.id("channel"), $0)
        }
        Route(
            .post, "/channels/{channel}/messages", "Send a message", access: .user, limit: .messageCreate,
            body: .all(.newMessage, ["message_reference?": .messageReference]), takesFiles: true, response: .message,
            needs: .sendMessages,
            errors: [
                50006, 50007, 50009, 50081, 50159, 50160, 50161, 50173, 50600, 160_005, 200_000, 910_001, 910_002,
            ],
            notes: """
                Files need ATTACH_FILES, embeds EMBED_LINKS, a reply READ_MESSAGE_HISTORY, a poll SEND_POLLS, and `tts`
                SEND_TTS_MESSAGES.
                """,
            calling: services
        ) { try .send(in: $0.id("channel")) }
        Route(
            .patch, "/channels/{channel}/messages/{message}", "Edit a message", access: .user, limit: .messageChange,
            body: .messageEdit, takesFiles: true, response: .message,
            errors: [50005, 50006, 50021, 50083, 50162, 160_005, 200_000, 520_003],
            notes: """
                Only the author may. Others can hide or show its embeds (flag 4), with MANAGE_MESSAGES and
                READ_MESSAGE_HISTORY.
                """
        ) { request in
            let message = try request.id("message")
            try await services.requireAuthorOrModeratingToken(request)
            return try await services.writeMessage(in: request.id("channel"), request) {
                .edit(message, attachments: $0)
            }
        }
        Route(
            .delete, "/channels/{channel}/messages/{message}", "Delete a message", access: .user, limit: .messageChange,
            errors: [50003], notes: "Somebody else's message, and an alert of AutoMod, needs MANAGE_MESSAGES."
        ) { request in
            try await services.requireAuthorOrModeratingToken(request)
            return try await services.perform(.delete(request.id("message")), on: request.id("channel"), request)
        }
        Route(
            .post, "/channels/{channel}/messages/bulk-delete", "Delete several messages", access: .user,
            limit: .bulkDelete, body: ["messages": .list(.id, 2, 100)], needs: .manageMessages,
            errors: [50003, 50016, 50034], notes: "It ignores ids that do not exist."
        ) { request in
            try await services.perform(.bulkDelete, on: request.id("channel"), request, body: request.json())
        }
        LastMessageRoutes(services: services).routes
        PinRoutes(services: services).routes
        ReactionRoutes(services: services).routes
    }

    private func page(of request: any RouteParameters) throws(APIError) -> ChannelOperation.Page {
        let before = try request.query.snowflake("before")
        let after = try request.query.snowflake("after")
        let around = try request.query.snowflake("around")
        switch (before, after, around) {
        case (nil, nil, nil): return .newest
        case (let before?, nil, nil): return .before(before)
        case (nil, let after?, nil): return .after(after)
        case (nil, nil, let around?): return .around(around)
        default:
            throw .form(["before"], code: "BASE_TYPE_CHOICES", message: "Give at most one of before, after and around.")
        }
    }
}
