import FluxCommands
import FluxCore

/// Custom emoji (protocol 5.4).
struct EmojiRoutes {
    let services: Services

    func register(in routes: RouteTable) {
        let services = services
        let path = "/guilds/{guild}/emojis"
        routes.add(.get, path, access: .user) { call in
            try await services.perform(.listEmojis, on: call.id("guild"), call)
        }
        routes.add(.get, path + "/{emoji}", access: .user) { call in
            try await services.perform(.emoji(call.id("emoji")), on: call.id("guild"), call)
        }
        routes.add(.post, path, access: .user, limit: .guildChange) { try await create($0) }
        routes.add(.patch, path + "/{emoji}", access: .user, limit: .guildChange) { call in
            try await services.perform(.updateEmoji(call.id("emoji")), on: call.id("guild"), call, body: call.json())
        }
        routes.add(.delete, path + "/{emoji}", access: .user, limit: .guildChange) { call in
            let id = try call.id("emoji")
            let answer = try await services.perform(.deleteEmoji(id), on: call.id("guild"), call)
            await services.images.forgetEmoji(id)
            return answer
        }
    }

    /// Keeps the picture before the guild has the emoji, because members ask for it as soon as they hear of it.
    private func create(_ call: APIRequest) async throws -> APIResponse {
        let guild = try call.id("guild")
        // Who is no member leaves no file here.
        _ = try await services.guildReply(.listEmojis, on: guild, call)
        var body = try await call.json(pictures: ["image"]).objectValue ?? JSONObject()
        let id = try services.owners.mintID()
        let isAnimated = try await services.images.keepEmoji(body["image"], as: id)
        body["image"] = nil
        return try await services.perform(
            .createEmoji(id, isAnimated: isAnimated), on: guild, call, body: .object(body))
    }
}
