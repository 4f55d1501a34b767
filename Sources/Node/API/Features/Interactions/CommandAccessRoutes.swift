import FluxCommands
import FluxCore
import FluxStore

/// The commands that a person can use, and a guild's rules about them (protocol 5.10).
struct CommandAccessRoutes: Sendable {
    let applications: ApplicationService
    let commands: ApplicationCommands
    let services: Services

    @RouteBuilder var routes: [Route] {
        Route(
            .get, "/guilds/{guild}/application-command-index", "List commands offered in a guild", access: .person,
            response: .commandIndex, notes: "It lists all of them, whatever the member's permissions."
        ) { request in
            let guild = try request.id("guild")
            _ = try await services.access(of: request.caller.userID, in: guild)
            return try await index(commands.offered(in: guild).filter { $0.isOffered(inGuilds: true) })
        }
        Route(
            .get, "/channels/{channel}/application-command-index", "List commands usable in a channel", access: .person,
            response: .commandIndex, needs: .viewChannel
        ) { request in
            try await index(usable(at: InteractionContext(request.id("channel"), for: request.caller.userID, services)))
        }
        Route(
            .get, "/applications/{application}/guilds/{guild}/commands/permissions", "List command permissions",
            access: .user, response: .list(.commandPermissions),
            notes: "It is for the bot, its owner, and members with MANAGE_GUILD."
        ) { request in
            .json(JSON.array(try await permissions(request).values.sorted { $0.id < $1.id }.map(\.json)))
        }
        Route(
            .get, "/applications/{application}/guilds/{guild}/commands/{command}/permissions",
            "Get command permissions", access: .user, response: .commandPermissions, errors: [10066],
            notes: "It is for the bot, its owner, and members with MANAGE_GUILD."
        ) { request in
            guard let found = try await permissions(request)[request.id("command")] else {
                throw APIError(status: 404, code: 10066, message: "Unknown application command permissions")
            }
            return .json(found.json)
        }
        Route(
            .put, "/applications/{application}/guilds/{guild}/commands/{command}/permissions",
            "Set command permissions", access: .person, limit: .guildChange, body: .commandRules,
            response: .commandPermissions, needs: [.manageGuild, .manageRoles], errors: [10063],
            notes: "The caller must be allowed to use the command."
        ) { request in
            let operation = IntegrationOperation.setCommandPermissions(
                try request.id("application"), try request.id("command"))
            return try await services.perform(
                .integration(operation), on: request.id("guild"), request, body: request.json())
        }
    }

    private func usable(at place: InteractionContext) async throws -> [ApplicationCommand] {
        if let guild = place.guildID {
            let offered = try await commands.offered(in: guild)
            let rules = offered.isEmpty ? [:] : try await commands.permissions(in: guild)
            return offered.filter { place.allows($0, rules: rules) }
        }
        guard let partner = place.channel.partnerID else { return [] }
        return try await commands.list(of: partner, in: nil).filter { place.allows($0, rules: [:]) }
    }

    private func index(_ commands: [ApplicationCommand]) async throws -> APIResponse {
        let bots = try await boundedMap(Set(commands.map(\.applicationID)).sorted(), concurrency: 4) {
            try await services.directory.user($0)
        }
        let applications = bots.compactMap(\.self).map { bot -> JSON in
            ["id": JSON(bot.id), "name": .string(bot.username), "bot": JSON.written { bot.write(to: &$0) }]
        }
        return .json(["applications": .array(applications), "application_commands": .array(commands.map(\.json))])
    }

    /// The bot, its owner and the guild's managers may read the rules.
    private func permissions(_ request: APIRequest) async throws -> [Snowflake: CommandPermissions] {
        let guild = try request.id("guild")
        do {
            _ = try await applications.own(request)
        } catch let error as APIError where error == .missingAccess {
            try await services.access(of: request.caller.userID, in: guild).require(.manageGuild)
        }
        return try await commands.permissions(in: guild, of: request.id("application"))
    }
}
