import FluxCommands
import FluxCore

/// Bans (protocol 5.4).
struct BanRoutes {
    let services: Services

    func register(in routes: RouteTable) {
        let services = services
        let path = "/guilds/{guild}/bans"
        routes.add(.get, path, access: .user) { call in
            let operation = GuildOperation.listBans(
                before: try call.query.snowflake("before"), after: try call.query.snowflake("after"),
                limit: try call.query.integer("limit", in: 1...1_000) ?? 1_000)
            return try await services.perform(operation, on: call.id("guild"), call)
        }
        routes.add(.get, path + "/{user}", access: .user) { call in
            try await services.perform(.getBan(call.id("user")), on: call.id("guild"), call)
        }
        routes.add(.put, path + "/{user}", access: .user, limit: .guildChange) { call in
            try await services.perform(.ban(call.id("user")), on: call.id("guild"), call, body: body(ofBan: call))
        }
        routes.add(.delete, path + "/{user}", access: .user, limit: .guildChange) { call in
            try await services.perform(.unban(call.id("user")), on: call.id("guild"), call)
        }
    }

    /// The body, completed from the query: discord.py and nextcord say there how far back messages are deleted.
    private func body(ofBan call: APIRequest) async throws -> JSON {
        let body = try await call.json()
        guard var fields = body.objectValue else { return body }
        for key in ["delete_message_seconds", "delete_message_days"] {
            if fields[key] == nil, let text = call.query[key] { fields[key] = .string(text) }
        }
        return .object(fields)
    }
}
