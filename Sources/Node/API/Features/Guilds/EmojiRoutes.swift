import FluxCommands
import FluxCore

/// Custom emoji (protocol 5.4).
struct EmojiRoutes {
    let services: Services

    func register(in routes: RouteTable) {
        let services = services
        let path = "/guilds/{guild}/emojis"
        routes.add(.get, path, access: .user) { request in
            try await services.perform(.listEmojis, on: request.id("guild"), request)
        }
        routes.add(.get, path + "/{emoji}", access: .user) { request in
            try await services.perform(.emoji(request.id("emoji")), on: request.id("guild"), request)
        }
        routes.add(.post, path, access: .user, limit: .guildChange) { try await create($0) }
        routes.add(.patch, path + "/{emoji}", access: .user, limit: .guildChange) { request in
            try await services.perform(
                .updateEmoji(request.id("emoji")), on: request.id("guild"), request, body: request.json())
        }
        routes.add(.delete, path + "/{emoji}", access: .user, limit: .guildChange) { request in
            let id = try request.id("emoji")
            let response = try await services.perform(.deleteEmoji(id), on: request.id("guild"), request)
            await services.images.forgetEmoji(id)
            return response
        }
    }

    /// Keeps the picture before the guild has the emoji, because members ask for it as soon as they hear of it.
    private func create(_ request: APIRequest) async throws -> APIResponse {
        let guild = try request.id("guild")
        // Who is no member leaves no file here.
        _ = try await services.guildReply(.listEmojis, on: guild, request)
        var body = try await request.json(pictures: ["image"]).objectValue ?? JSONObject()
        let id = try services.owners.mintID()
        let isAnimated = try await services.images.keepEmoji(body["image"], as: id)
        body["image"] = nil
        return try await services.perform(
            .createEmoji(id, isAnimated: isAnimated), on: guild, request, body: .object(body))
    }
}
