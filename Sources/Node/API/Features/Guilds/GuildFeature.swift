import FluxCommands
import FluxCore

/// Guilds, their emoji and their invites (protocol 5.4).
public struct GuildFeature: Feature {
    public let tag = "Guilds"
    let services: Services
    private let accounts: AccountSystem?

    /// Without accounts, nobody is asked to confirm who they are.
    public init(services: Services, accounts: AccountSystem? = nil) {
        (self.services, self.accounts) = (services, accounts)
    }

    private func delete(_ request: APIRequest) async throws -> APIResponse {
        let (guild, body) = (try request.id("guild"), try await request.json())
        if let accounts, try await accounts.isBrowserLogin(request) {
            try await accounts.accounts.confirmPassword(of: request, in: body)
        }
        return try await services.perform(.delete, on: guild, request)
    }

    public var routes: [Route] {
        Route(
            .post, "/guilds", "Create a guild", access: .user, limit: .guildCreate,
            body: .all(
                .guildOptions,
                [
                    "name": .string(1, 100), "icon?": .imageData, "roles?": .list(.roleEdit, 0, 250),
                    "channels?": .list(.newChannel, 0, 500),
                ]), responses: [201: .guild], errors: [30001, 910_019],
            notes: """
                The first of `roles` is `@everyone`. The ids of `roles` and `channels` are any numbers, to which the
                other fields refer. List a category before its channels. Without `channels`, the guild gets the text
                channel `general`.
                """
        ) { request in
            let body = try await services.body(of: request, pictures: ["icon"])
            try Self.refuseUncheckedLevels(in: body, of: request.caller)
            return try await services.createGuild(request, body: body)
        }
        Route(
            .get, "/guilds/{guild}", "Get a guild", access: .user, query: ["with_counts?": .bool], response: .guild
        ) { request in
            let withCounts = try request.query.flag("with_counts") ?? false
            return try await services.perform(.get(withCounts: withCounts), on: request.id("guild"), request)
        }
        Route(
            .get, "/guilds/{guild}/preview", "Get a guild's preview", access: .user, response: .guildPreview,
            notes: "It is for members, and for anybody if the guild has the feature DISCOVERABLE. Others get 10004."
        ) {
            try await services.perform(.preview, on: $0.id("guild"), $0)
        }
        Route(
            .patch, "/guilds/{guild}", "Change a guild", access: .user, limit: .guildChange,
            body: .all(
                .guildOptions,
                [
                    "name?": .string(1, 100), "icon?": .imageData, "banner?": .imageData, "splash?": .imageData,
                    "owner_id?": .id, "features?": .list(.text, 0, 64),
                ]), response: .guild, needs: .manageGuild, notes: "Only the owner sets `owner_id`."
        ) { request in
            let body = try await services.body(of: request, pictures: ["icon", "banner", "splash"])
            let caller = try request.caller
            try Self.refuseUncheckedLevels(in: body, of: caller)
            if let owner = body["owner_id"]?.snowflakeValue, owner != caller.userID {
                try caller.tokenLimits.require(.full)
            }
            return try await services.perform(.update, on: request.id("guild"), request, body: body)
        }
        Route(
            .delete, "/guilds/{guild}", "Delete a guild", access: .user, limit: .guildChange,
            notes: "Only the owner may. A browser's login must send `password`. The guild stays restorable."
        ) {
            try await delete($0)
        }
        Route(
            .post, "/guilds/{guild}/delete", "Delete a guild by POST", access: .user, limit: .guildChange,
            body: .confirmation, notes: "It does the same as DELETE, for clients that cannot send a body with that."
        ) { try await delete($0) }
        Route(
            .get, "/guilds/{guild}/integrations", "List integrations", access: .user, response: .list(.integration),
            needs: .manageGuild, notes: "It lists the first 50 bots, each under its own id, without `user`."
        ) {
            try await services.perform(.listIntegrations, on: $0.id("guild"), $0)
        }
        Route(
            .delete, "/guilds/{guild}/integrations/{integration}", "Remove an integration", access: .user,
            limit: .guildChange, needs: .manageGuild, errors: [10005],
            notes: "It kicks the bot, whatever its roles, and deletes its webhooks."
        ) { request in
            try await services.perform(.deleteIntegration(request.id("integration")), on: request.id("guild"), request)
        }
        EmojiRoutes(services: services).routes
        InviteRoutes(services: services).routes
    }
}
