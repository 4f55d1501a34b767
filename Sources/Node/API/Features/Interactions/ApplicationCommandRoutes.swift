import FluxCore
import FluxStore

/// The routes by which a bot, or its owner, registers commands (protocol 5.10).
struct ApplicationCommandRoutes: Sendable {
    let applications: ApplicationService
    let commands: ApplicationCommands
    let services: Services

    func register(in routes: RouteTable) {
        for path in ["/applications/{application}/commands", "/applications/{application}/guilds/{guild}/commands"] {
            routes.add(.get, path, access: .user) { request in
                .json(JSON.array(try await list(request).map(\.json)))
            }
            routes.add(.put, path, access: .user) { request in
                let entries = try CommandDefinition.list(await request.json()).map {
                    (definition: $0, fresh: try services.owners.mintID())
                }
                return .json(JSON.array(try await apply(.replace(entries), request).map(\.json)))
            }
            routes.add(.post, path, access: .user) { request in
                let fresh = try services.owners.mintID()
                let command = try await apply(.put(CommandDefinition(body: request.json()), fresh: fresh), request).last
                return try respond(command, status: command?.id == fresh ? 201 : 200)
            }
            routes.add(.get, path + "/{command}", access: .user) { request in
                let id = try request.id("command")
                return try respond(await list(request).first { $0.id == id })
            }
            routes.add(.patch, path + "/{command}", access: .user) { request in
                try respond(
                    await apply(
                        .edit(request.id("command"), body: request.json(), fresh: services.owners.mintID()), request
                    )
                    .last)
            }
            routes.add(.delete, path + "/{command}", access: .user) { request in
                _ = try await apply(.delete(request.id("command")), request)
                return .noContent
            }
        }
    }

    private func list(_ request: APIRequest) async throws -> [ApplicationCommand] {
        try await commands.list(of: applications.own(request), in: guild(request))
    }

    private func apply(_ change: CommandSet.Change, _ request: APIRequest) async throws -> [ApplicationCommand] {
        try await commands.apply(change, of: applications.own(request), in: guild(request))
    }

    private func guild(_ request: APIRequest) throws -> GuildID? {
        request.context.parameters.has("guild") ? try request.id("guild") : nil
    }

    private func respond(_ command: ApplicationCommand?, status: Int = 200) throws -> APIResponse {
        guard let command else { throw APIError.unknownCommand }
        return .json(command.json, status: status)
    }
}
