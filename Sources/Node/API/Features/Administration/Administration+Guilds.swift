import FluxCommands
import FluxCore
import FluxStore

extension Administration {
    @RouteBuilder var guildRoutes: [Route] {
        let survey = ServerOverview(system.database)
        admin(
            .get, "/admin/guilds", "List hosted guilds",
            query: ["query?": .text, "allowed?": .bool, "before?": .id, "limit?": .range(1, 200)],
            response: ["guilds": .list(.hostedGuild)]
        ) { request in
            let page = try ListPage(request.query)
            return [
                "guilds": .array(
                    try await survey.guilds(
                        request.query["query"] ?? "", isAllowed: request.query.flag("allowed"), before: page.before,
                        limit: page.limit))
            ]
        }
        admin(.get, "/admin/guilds/{guild}", "Get a hosted guild", response: .hostedGuild) { try await guild($0) }
        admin(
            .get, "/admin/guilds/{guild}/members", "List a hosted guild's members",
            query: ["before?": .id, "limit?": .range(1, 200)],
            response: ["members": .list(["id": .id, "username": .text, "bot": .bool, "joined_at": .time])]
        ) { request in
            _ = try await guild(request)
            let page = try ListPage(request.query)
            return [
                "members": .array(
                    try await survey.members(of: request.id("guild"), before: page.before, limit: page.limit))
            ]
        }
        admin(
            .patch, "/admin/guilds/{guild}", "Transfer a hosted guild", body: ["owner": .string(1, 100)],
            response: .hostedGuild,
            notes: "The audit log shows it under the former owner, with a reason that says who acted."
        ) { request in
            var reader = BodyReader(try await request.json())
            let name = reader.require("owner", reader.string("owner", length: 1...100)) ?? ""
            try reader.finish()
            try await performAsOwner(.update, body: ["owner_id": JSON(account(name).id)], request)
            return try await guild(request)
        }
        admin(.put, "/admin/guilds/{guild}/allowed", "Let a guild's invites make accounts", response: .hostedGuild) {
            try await setAllowed(true, $0)
        }.needing(.seven)
        admin(
            .delete, "/admin/guilds/{guild}/allowed", "Stop a guild's invites from making accounts",
            response: .hostedGuild,
            notes: """
                A registration with such an invite gets the form error INVITE_NOT_ALLOWED. A guild that an administrator
                owns cannot be disallowed.
                """
        ) {
            try await setAllowed(false, $0)
        }.needing(.seven)
        admin(
            .delete, "/admin/guilds/{guild}", "Delete a hosted guild", response: .deleted,
            notes: "The guild is purged at once, also if its owner has deleted it and could still restore it."
        ) { request in
            // Its owner must not bring back what an administrator has removed.
            if try await !services.purgeDeletedGuild(request.id("guild"), ownedBy: nil, in: system.database) {
                try await performAsOwner(.delete, body: ["erase": true], request)
            }
            return ["deleted": true]
        }
    }

    private func setAllowed(_ isAllowed: Bool, _ request: APIRequest) async throws -> JSON {
        let found = try await guild(request)
        guard isAllowed || found["owner_administrator"]?.boolValue != true else {
            throw APIError.notAdministrable("A guild is allowed for as long as an administrator owns it.")
        }
        try await AllowedGuilds(system.database).setAllowed(isAllowed, request.id("guild"))
        return try await guild(request)
    }

    func guild(_ request: APIRequest) async throws -> JSON {
        guard let guild = try await ServerOverview(system.database).guild(request.id("guild")) else {
            throw APIError.unknownGuild
        }
        return guild
    }

    /// The guild applies its usual rules. The reason tells its audit log that the owner did not act.
    @discardableResult
    func performAsOwner(_ operation: GuildOperation, body: JSON = .null, _ request: APIRequest) async throws
        -> CommandReply
    {
        guard let owner = try await guild(request)["owner_id"]?.snowflakeValue else { throw APIError.unknownGuild }
        let command = GuildCommand(
            caller: Caller(userID: owner, isBot: false), reason: "Done by an administrator of the server",
            idempotencyKey: .random(in: 1 ... .max), operation: operation, body: body)
        return try await services.owners.perform(command, on: request.id("guild"))
    }
}
