import FluxCommands
import FluxCore
import FluxStore

/// Where one was mentioned (protocol 5.2).
struct MentionRoutes {
    /// Pages that are looked through for messages that the caller may see.
    private static let pages = 4

    let services: Services

    @RouteBuilder var routes: [Route] {
        Route(
            .get, "/users/@me/mentions", "List recent mentions", access: .person,
            query: ["limit?": .range(1, 100), "before?": .id, "guild_id?": .id, "everyone?": .bool, "roles?": .bool],
            response: .list(.message)
        ) { try await list($0) }
        Route(.delete, "/users/@me/mentions/{message}", "Dismiss a recent mention", access: .person) {
            try await services.perform(.dismissMention($0.id("message")), $0)
        }
    }

    /// The messages themselves come from their channels, which know who may read them and how they stand now.
    private func list(_ request: APIRequest) async throws -> APIResponse {
        let limit = try request.query.integer("limit", in: 1...100) ?? 25
        var filter = Mentions.Filter()
        filter.guildID = try request.query.snowflake("guild_id")
        filter.before = try request.query.snowflake("before")
        filter.includesEveryone = try request.query.flag("everyone") ?? true
        filter.includesRoles = try request.query.flag("roles") ?? true
        let caller = try request.caller.userID
        let budget = ByteBudget(Services.heldListBytes)
        var messages: [Services.ListedMessage] = []
        for _ in 0..<Self.pages {
            let places = try await services.directory.mentions(of: caller, filter, limit: limit)
            let found = try await boundedMap(places, concurrency: 16) { place -> Services.ListedMessage? in
                try await services.visibleMessage(place.messageID, in: place.channelID, request).map { body in
                    .init(channel: place.channelID, id: place.messageID, body: budget.take(body.count) ? body : nil)
                }
            }
            messages += found.compactMap(\.self)
            guard places.count == limit, messages.count < limit else { break }
            filter.before = places.last?.messageID
        }
        guard !budget.isSpent else { return services.stream(Array(messages.prefix(limit)), request) }
        return APIResponse.writing { writer in
            writer.beginArray()
            for body in messages.prefix(limit).compactMap(\.body) { writer.raw(body) }
            writer.endArray()
        }
    }
}
