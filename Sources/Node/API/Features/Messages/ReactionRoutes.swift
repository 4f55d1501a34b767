import FluxCommands
import FluxCore

/// Reactions (protocol 5.6).
struct ReactionRoutes {
    let services: Services

    @RouteBuilder var routes: [Route] {
        Route(
            .put, "/channels/{channel}/messages/{message}/reactions/{emoji}/{user}", "Add a reaction", access: .user,
            limit: .reaction, segments: ["emoji": .text, "user": .choice("@me")], needs: .readMessageHistory,
            errors: [10014, 30010, 50083, 90001, 160_005],
            notes: "The first reaction with an emoji also needs ADD_REACTIONS. Repeating it sends no event."
        ) { request in
            guard try request.text("user") == "@me" else { throw APIError.notFound }
            return try await services.perform(
                .addReaction(request.id("message"), emoji(of: request)), on: request.id("channel"), request)
        }
        Route(
            .delete, "/channels/{channel}/messages/{message}/reactions/{emoji}/{user}", "Remove a reaction",
            access: .user, limit: .reaction, segments: ["emoji": .text, "user": .idOrMe],
            notes: "Somebody else's needs MANAGE_MESSAGES."
        ) { request in
            try await services.perform(
                .removeReaction(request.id("message"), emoji(of: request), request.userID()), on: request.id("channel"),
                request)
        }
        Route(
            .get, "/channels/{channel}/messages/{message}/reactions/{emoji}", "List who reacted", access: .user,
            segments: ["emoji": .text], query: ["after?": .id, "limit?": .range(1, 100), "type?": .range(0, 1)],
            response: .list(.user), needs: .readMessageHistory,
            notes: "Flux has no super reactions, so `type=1` finds nobody."
        ) { request in
            let operation = ChannelOperation.listReactions(
                try request.id("message"), try emoji(of: request), after: try request.query.snowflake("after"),
                limit: try request.query.integer("limit", in: 1...100) ?? 25)
            let wantsSuperReactions = try request.query.integer("type", in: 0...1) == 1
            let users = try await services.perform(operation, on: request.id("channel"), request)
            return wantsSuperReactions ? .json(JSON.array([])) : users
        }
        Route(
            .delete, "/channels/{channel}/messages/{message}/reactions/{emoji}", "Clear an emoji's reactions",
            access: .user, limit: .reaction, segments: ["emoji": .text], needs: .manageMessages
        ) { request in
            try await services.perform(
                .clearReactions(request.id("message"), emoji(of: request)), on: request.id("channel"), request)
        }
        Route(
            .delete, "/channels/{channel}/messages/{message}/reactions", "Clear all reactions", access: .user,
            limit: .reaction, needs: .manageMessages
        ) { request in
            try await services.perform(.clearReactions(request.id("message"), nil), on: request.id("channel"), request)
        }
    }

    private func emoji(of request: APIRequest) throws(APIError) -> Emoji {
        guard let emoji = Emoji(pathSegment: try request.text("emoji")) else { throw .unknownEmoji }
        return emoji
    }
}
