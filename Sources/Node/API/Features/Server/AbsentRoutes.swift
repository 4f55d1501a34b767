import FluxCommands
import FluxCore

/// Routes for features that this server lacks but libraries request unprompted: sticker packs and default sounds. They
/// answer an empty list to those who may see it; a 404 makes a library give up.
struct AbsentRoutes {
    let services: Services

    @RouteBuilder var routes: [Route] {
        fixed("/voice/regions", "List voice regions")
        fixed("/sticker-packs", "List sticker packs", ["sticker_packs": []], ["sticker_packs": .emptyList])
        Route(
            .get, "/sticker-packs/{pack}", "Get a sticker pack", access: .user, response: .object, errors: [10061],
            notes: "Flux has no sticker packs."
        ) { request in
            _ = try request.id("pack")
            throw APIError(status: 404, code: 10061, message: "Unknown Sticker Pack")
        }
        fixed("/soundboard-default-sounds", "List default sounds")
        Route(
            .get, "/users/@me/connections", "List connected accounts", access: .person, scope: .connections,
            response: .emptyList
        ) { _ in .json(JSON.array([])) }
        Route(
            .get, "/guilds/{guild}/new-member-welcome", "Get the server guide", access: .user,
            notes: "Flux has no server guide."
        ) { request in
            try await require([], in: request.id("guild"), request)
            return .noContent
        }
        ofGuild("regions", "List a guild's voice regions")
        ofGuild(
            "vanity-url", "Get the vanity URL", needs: .manageGuild, ["code": nil, "uses": 0],
            ["code": .null, "uses": .integer])
    }

    private func fixed(
        _ path: String, _ summary: String, _ json: JSON = [], _ schema: Schema = .emptyList
    ) -> Route {
        Route(.get, path, summary, access: .user, response: schema) { _ in .json(json) }
    }

    private func ofGuild(
        _ path: String, _ summary: String, needs needed: Permissions = [], _ json: JSON = [],
        _ schema: Schema = .emptyList
    ) -> Route {
        Route(.get, "/guilds/{guild}/\(path)", summary, access: .user, response: schema, needs: needed) { request in
            try await require(needed, in: request.id("guild"), request)
            return .json(json)
        }
    }

    /// Refuses strangers, and members who lack a permission in the guild as a whole.
    private func require(_ needed: Permissions, in guild: GuildID, _ request: APIRequest) async throws {
        let summary = try await services.guildReply(.summary(withCounts: false), on: guild, request)
        guard try GuildSummaryReply(summary).permissions.isSuperset(of: needed) else {
            throw APIError.missingPermissions
        }
    }
}
