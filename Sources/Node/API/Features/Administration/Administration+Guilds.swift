import FluxCommands
import FluxCore
import FluxStore

extension Administration {
    func addGuilds(_ add: Add) {
        let survey = ServerOverview(system.database)
        add(.get, "/guilds") { call in
            let page = try ListPage(call.query)
            return [
                "guilds": .array(
                    try await survey.guilds(call.query["query"] ?? "", before: page.before, limit: page.limit))
            ]
        }
        add(.get, "/guilds/{guild}") { try await guild($0) }
        add(.get, "/guilds/{guild}/members") { call in
            _ = try await guild(call)
            let page = try ListPage(call.query)
            return [
                "members": .array(
                    try await survey.members(of: call.id("guild"), before: page.before, limit: page.limit))
            ]
        }
        add(.patch, "/guilds/{guild}") { call in
            var reader = BodyReader(try await call.json())
            let name = reader.require("owner", reader.string("owner", length: 1...100)) ?? ""
            try reader.finish()
            try await performAsOwner(.update, body: ["owner_id": JSON(account(name).id)], call)
            return try await guild(call)
        }
        add(.delete, "/guilds/{guild}") { call in
            try await performAsOwner(.delete, call)
            return ["deleted": true]
        }
    }

    private func guild(_ call: APIRequest) async throws -> JSON {
        guard let guild = try await ServerOverview(system.database).guild(call.id("guild")) else {
            throw APIError.unknownGuild
        }
        return guild
    }

    /// The guild applies its usual rules. The reason tells its audit log that the owner did not act.
    private func performAsOwner(_ operation: GuildOperation, body: JSON = .null, _ call: APIRequest) async throws {
        guard let owner = try await guild(call)["owner_id"]?.snowflakeValue else { throw APIError.unknownGuild }
        let command = GuildCommand(
            caller: Caller(userID: owner, isBot: false), reason: "Done by an administrator of the server",
            idempotencyKey: .random(in: 1 ... .max), operation: operation, body: body)
        _ = try await services.owners.perform(command, on: call.id("guild"))
    }
}
