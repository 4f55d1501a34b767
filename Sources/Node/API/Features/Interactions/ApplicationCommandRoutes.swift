import FluxCore
import FluxStore

/// The routes by which a bot, or its owner, registers commands (protocol 5.10).
struct ApplicationCommandRoutes: Sendable {
    let applications: ApplicationService
    let commands: ApplicationCommands
    let services: Services

    @RouteBuilder var routes: [Route] {
        for (scope, path) in [
            ("global", "/applications/{application}/commands"),
            ("guild", "/applications/{application}/guilds/{guild}/commands"),
        ] {
            Route(
                .get, path, "List \(scope) commands", access: .user, scope: .updateCommands, response: .list(.command),
                notes: "Only the application's owner and its bot may use the routes of its commands."
            ) { request in
                .json(JSON.array(try await list(request).map(\.json)))
            }
            Route(
                .put, path, "Replace \(scope) commands", access: .user, scope: .updateCommands,
                body: .list(.newCommand),
                response: .list(.command), errors: [30032]
            ) { request in
                let entries = try CommandDefinition.list(await request.json()).map {
                    (definition: $0, fresh: try services.owners.mintID())
                }
                return .json(JSON.array(try await apply(.replace(entries), request).map(\.json)))
            }
            Route(
                .post, path, "Create a \(scope) command", access: .user, scope: .updateCommands, body: .newCommand,
                responses: [200: .command, 201: .command], errors: [30032],
                notes: "It replaces a command of the same type and name, which keeps its id."
            ) { request in
                let fresh = try services.owners.mintID()
                let command = try await apply(.put(CommandDefinition(body: request.json()), fresh: fresh), request).last
                return try respond(command, status: command?.id == fresh ? 201 : 200)
            }
            Route(
                .get, path + "/{command}", "Get a \(scope) command", access: .user, scope: .updateCommands,
                response: .command
            ) { request in
                let id = try request.id("command")
                return try respond(await list(request).first { $0.id == id })
            }
            Route(
                .patch, path + "/{command}", "Change a \(scope) command", access: .user, scope: .updateCommands,
                body: .commandEdit,
                response: .command
            ) { request in
                try respond(
                    await apply(
                        .edit(request.id("command"), body: request.json(), fresh: services.owners.mintID()), request
                    )
                    .last)
            }
            Route(.delete, path + "/{command}", "Delete a \(scope) command", access: .user, scope: .updateCommands) {
                request in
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
