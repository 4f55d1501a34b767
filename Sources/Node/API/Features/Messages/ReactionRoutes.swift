import FluxCommands
import FluxCore

/// Reactions (protocol 5.6).
struct ReactionRoutes {
    let services: Services

    func register(in routes: RouteTable) {
        let services = services
        let path = "/channels/{channel}/messages/{message}/reactions"
        routes.add(.put, path + "/{emoji}/{user}", access: .user, limit: .reaction) { request in
            guard try request.text("user") == "@me" else { throw APIError.notFound }
            return try await services.perform(
                .addReaction(request.id("message"), emoji(of: request)), on: request.id("channel"), request)
        }
        routes.add(.delete, path + "/{emoji}/{user}", access: .user, limit: .reaction) { request in
            try await services.perform(
                .removeReaction(request.id("message"), emoji(of: request), request.userID()), on: request.id("channel"),
                request)
        }
        routes.add(.get, path + "/{emoji}", access: .user) { request in
            let operation = ChannelOperation.listReactions(
                try request.id("message"), try emoji(of: request), after: try request.query.snowflake("after"),
                limit: try request.query.integer("limit", in: 1...100) ?? 25)
            return try await services.perform(operation, on: request.id("channel"), request)
        }
        routes.add(.delete, path + "/{emoji}", access: .user, limit: .reaction) { request in
            try await services.perform(
                .clearReactions(request.id("message"), emoji(of: request)), on: request.id("channel"), request)
        }
        routes.add(.delete, path, access: .user, limit: .reaction) { request in
            try await services.perform(.clearReactions(request.id("message"), nil), on: request.id("channel"), request)
        }
    }

    private func emoji(of request: APIRequest) throws(APIError) -> Emoji {
        guard let emoji = Emoji(pathSegment: try request.text("emoji")) else { throw .unknownEmoji }
        return emoji
    }
}
