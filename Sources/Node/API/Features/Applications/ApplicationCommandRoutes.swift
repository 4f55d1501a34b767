import FluxCore
import FluxStore

/// The routes by which a bot, or its owner, registers commands (protocol 5.10).
struct ApplicationCommandRoutes: Sendable {
    let applications: ApplicationService
    let commands: ApplicationCommands
    let services: Services

    func register(in routes: RouteTable) {
        for path in ["/applications/{application}/commands", "/applications/{application}/guilds/{guild}/commands"] {
            routes.add(.get, path, access: .user) { call in
                .json(JSON.array(try await list(call).map(\.json)))
            }
            routes.add(.put, path, access: .user) { call in
                let entries = try CommandDefinition.list(await call.json()).map {
                    (definition: $0, fresh: try services.owners.mintID())
                }
                return .json(JSON.array(try await apply(.replace(entries), call).map(\.json)))
            }
            routes.add(.post, path, access: .user) { call in
                let fresh = try services.owners.mintID()
                let command = try await apply(.put(CommandDefinition(body: call.json()), fresh: fresh), call).last
                return try answer(command, status: command?.id == fresh ? 201 : 200)
            }
            routes.add(.get, path + "/{command}", access: .user) { call in
                let id = try call.id("command")
                return try answer(await list(call).first { $0.id == id })
            }
            routes.add(.patch, path + "/{command}", access: .user) { call in
                try answer(
                    await apply(.edit(call.id("command"), body: call.json(), fresh: services.owners.mintID()), call)
                        .last)
            }
            routes.add(.delete, path + "/{command}", access: .user) { call in
                _ = try await apply(.delete(call.id("command")), call)
                return .noContent
            }
        }
    }

    private func list(_ call: APIRequest) async throws -> [ApplicationCommand] {
        try await commands.list(of: applications.own(call), in: guild(call))
    }

    private func apply(_ change: CommandSet.Change, _ call: APIRequest) async throws -> [ApplicationCommand] {
        try await commands.apply(change, of: applications.own(call), in: guild(call))
    }

    private func guild(_ call: APIRequest) throws -> GuildID? {
        call.context.parameters.has("guild") ? try call.id("guild") : nil
    }

    private func answer(_ command: ApplicationCommand?, status: Int = 200) throws -> APIResponse {
        guard let command else { throw APIError.unknownCommand }
        return .json(command.json, status: status)
    }
}
