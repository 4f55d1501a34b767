import FluxCommands
import FluxCore

/// Bans (protocol 5.4).
struct BanRoutes {
    let services: Services

    func register(in routes: RouteTable) {
        let services = services
        let path = "/guilds/{guild}/bans"
        routes.add(.get, path, access: .user) { request in
            let operation = GuildOperation.listBans(
                before: try request.query.snowflake("before"), after: try request.query.snowflake("after"),
                limit: try request.query.integer("limit", in: 1...1_000) ?? 1_000)
            return try await services.perform(operation, on: request.id("guild"), request)
        }
        routes.add(.get, path + "/{user}", access: .user) { request in
            try await services.perform(.getBan(request.id("user")), on: request.id("guild"), request)
        }
        routes.add(.put, path + "/{user}", access: .user, limit: .guildChange) { request in
            try await services.perform(
                .ban(request.id("user")), on: request.id("guild"), request, body: body(ofBan: request))
        }
        routes.add(.delete, path + "/{user}", access: .user, limit: .guildChange) { request in
            try await services.perform(.unban(request.id("user")), on: request.id("guild"), request)
        }
    }

    /// The body, completed from the query: discord.py and nextcord say there how far back messages are deleted.
    private func body(ofBan request: APIRequest) async throws -> JSON {
        let body = try await request.json()
        guard var fields = body.objectValue else { return body }
        for key in ["delete_message_seconds", "delete_message_days"] {
            if fields[key] == nil, let text = request.query[key] { fields[key] = .string(text) }
        }
        return .object(fields)
    }
}
