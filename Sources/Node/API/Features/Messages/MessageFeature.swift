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
            calling: services
        ) { request in
            let limit = try request.query.integer("limit", in: 1...100) ?? 50
            return try .history(page(of: request), limit: limit, in: request.id("channel"))
        }
        Route(.get, "/channels/{channel}/messages/{message}", "Get a message", access: .user, response: .message) {
            try await services.perform(.message($0.id("message")), on: $0.id("channel"), $0)
        }
        Route(
            .post, "/channels/{channel}/messages", "Send a message", access: .user, limit: .messageCreate,
            body: .all(.newMessage, ["message_reference?": .messageReference]), takesFiles: true, response: .message,
            calling: services
        ) { try .send(in: $0.id("channel")) }
        Route(
            .patch, "/channels/{channel}/messages/{message}", "Edit a message", access: .user, limit: .messageChange,
            body: .messageEdit, takesFiles: true, response: .message
        ) { request in
            let message = try request.id("message")
            try await services.requireAuthorOrModeratingToken(request)
            return try await services.writeMessage(in: request.id("channel"), request) {
                .edit(message, attachments: $0)
            }
        }
        Route(
            .delete, "/channels/{channel}/messages/{message}", "Delete a message", access: .user, limit: .messageChange
        ) { request in
            try await services.requireAuthorOrModeratingToken(request)
            return try await services.perform(.delete(request.id("message")), on: request.id("channel"), request)
        }
        Route(
            .post, "/channels/{channel}/messages/bulk-delete", "Delete several messages", access: .user,
            limit: .bulkDelete, body: ["messages": .list(.id, 2, 100)]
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
