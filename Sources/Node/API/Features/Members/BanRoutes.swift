import FluxCommands
import FluxCore

/// Bans (protocol 5.4).
struct BanRoutes {
    let services: Services

    @RouteBuilder var routes: [Route] {
        Route(
            .get, "/guilds/{guild}/bans", "List bans", access: .user,
            query: ["before?": .id, "after?": .id, "limit?": .range(1, 1000)], response: .list(.ban), needs: .banMembers
        ) { request in
            let operation = GuildOperation.listBans(
                before: try request.query.snowflake("before"), after: try request.query.snowflake("after"),
                limit: try request.query.integer("limit", in: 1...1_000) ?? 1_000)
            return try await services.perform(operation, on: request.id("guild"), request)
        }
        Route(
            .get, "/guilds/{guild}/bans/{user}", "Get a ban", access: .user, response: .ban, needs: .banMembers,
            errors: [10026]
        ) { request in
            try await services.perform(.getBan(request.id("user")), on: request.id("guild"), request)
        }
        Route(
            .put, "/guilds/{guild}/bans/{user}", "Ban a user", access: .user, limit: .guildChange, query: .banPurge,
            body: .all(.banPurge, ["duration_seconds?": .range(1, 157_680_000)]), needs: .banMembers, errors: [30035],
            notes: "`delete_webhooks` also needs MANAGE_WEBHOOKS."
        ) { request in
            try await services.perform(
                .ban(request.id("user")), on: request.id("guild"), request, body: body(ofBan: request))
        }
        Route(
            .post, "/guilds/{guild}/bulk-ban", "Ban several users", access: .user, limit: .guildChange,
            body: [
                "user_ids": .list(.id, 1, 200), "delete_message_seconds?": .range(0, 604_800), "delete_invites?": .bool,
                "delete_webhooks?": .bool,
            ],
            response: ["banned_users": .list(.id), "failed_users": .list(.id)], needs: [.banMembers, .manageGuild],
            errors: [30035, 500_000],
            notes: """
                It is one transaction. `failed_users` are unknown, or not below the caller, or banned already while the
                request deletes nothing.
                """
        ) { request in
            try await services.perform(.bulkBan, on: request.id("guild"), request, body: request.json())
        }
        Route(
            .delete, "/guilds/{guild}/bans/{user}", "Lift a ban", access: .user, limit: .guildChange,
            needs: .banMembers, errors: [10026]
        ) { request in
            try await services.perform(.unban(request.id("user")), on: request.id("guild"), request)
        }
    }

    /// The body, completed from the query: discord.py and nextcord say there how far back messages are deleted.
    private func body(ofBan request: APIRequest) async throws -> JSON {
        let body = try await request.json()
        guard var fields = body.objectValue else { return body }
        // An owner of the last release would ban for good.
        if fields["duration_seconds"]?.isNull == false, !services.version.allows(.seven) {
            throw APIError.form(
                ["duration_seconds"], code: "NOT_UPGRADED", message: "The server's upgrade is not finished yet.")
        }
        for key in ["delete_message_seconds", "delete_message_days", "delete_invites", "delete_webhooks"] {
            if fields[key] == nil, let text = request.query[key] { fields[key] = .string(text) }
        }
        return .object(fields)
    }
}
