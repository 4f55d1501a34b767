import FluxCommands
import FluxCore

/// Custom emoji (protocol 5.4).
struct EmojiRoutes {
    let services: Services

    @RouteBuilder var routes: [Route] {
        Route(.get, "/guilds/{guild}/emojis", "List emoji", access: .user, response: .list(.guildEmoji)) { request in
            try await services.perform(.listEmojis, on: request.id("guild"), request)
        }
        Route(.get, "/guilds/{guild}/emojis/{emoji}", "Get an emoji", access: .user, response: .guildEmoji) { request in
            try await services.perform(.emoji(request.id("emoji")), on: request.id("guild"), request)
        }
        Route(
            .post, "/guilds/{guild}/emojis", "Create an emoji", access: .user, limit: .guildChange,
            body: ["name": .emojiName, "image": .imageData, "roles?": .emojiRoles], responses: [201: .guildEmoji],
            errors: [30008],
            notes: "It needs CREATE_GUILD_EXPRESSIONS or MANAGE_GUILD_EXPRESSIONS. The image has at most 256 KiB."
        ) { try await create($0) }
        Route(
            .patch, "/guilds/{guild}/emojis/{emoji}", "Rename an emoji", access: .user, limit: .guildChange,
            body: ["name?": .emojiName, "roles?": .emojiRoles], response: .guildEmoji,
            notes: "It needs MANAGE_GUILD_EXPRESSIONS, or CREATE_GUILD_EXPRESSIONS for one's own."
        ) { request in
            try await services.perform(
                .updateEmoji(request.id("emoji")), on: request.id("guild"), request, body: request.json())
        }
        Route(
            .delete, "/guilds/{guild}/emojis/{emoji}", "Delete an emoji", access: .user, limit: .guildChange,
            notes: "It needs MANAGE_GUILD_EXPRESSIONS, or CREATE_GUILD_EXPRESSIONS for one's own."
        ) { request in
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
