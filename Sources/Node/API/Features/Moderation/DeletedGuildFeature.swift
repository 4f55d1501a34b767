import FluxCommands
import FluxCore
import FluxStore

/// Lets an owner restore or purge a deleted guild (docs/api/restoring.md).
package struct DeletedGuildFeature: Feature {
    package let tag = "Guilds"
    private let services: Services
    private let system: AccountSystem

    package init(services: Services, system: AccountSystem) { (self.services, self.system) = (services, system) }

    package var routes: [Route] {
        Route(
            .get, "/users/@me/deleted-guilds", "List the own deleted guilds", access: .person,
            response: .list([
                "id": .id, "name": .text, "icon": .nullable(.text), "member_count": .integer, "deleted_at": .time,
                "purge_at": .time,
            ]), notes: "The latest deletion comes first."
        ) { .json(.array(try await DeletedGuilds(system.database).list(ownedBy: $0.caller.userID))) }
        Route(
            .post, "/guilds/{guild}/restore", "Restore a deleted guild", access: .person, limit: .guildCreate,
            response: ["id": .id, "remarks": .list(["type": .text, "count": .integer])], errors: [30001],
            notes: "Only the owner may, and others get 10004. The members get GUILD_CREATE."
        ) { request in
            let (guild, owner) = (try request.id("guild"), try request.caller.userID)
            let response = try await services.perform(.deletedItem(.restore), on: guild, request)
            await services.announce(.guildDeletedItemsUpdate, ["guild_id": JSON(guild)], to: owner)
            return response
        }.needing(.seven)
        Route(
            .post, "/guilds/{guild}/purge", "Purge a deleted guild", access: .person, body: .confirmation,
            notes: "Only the owner may, and others get 10004."
        ) {
            request in
            let (guild, owner) = (try request.id("guild"), try request.caller.userID)
            try await system.accounts.confirmPassword(of: request, in: request.json())
            guard try await services.purgeDeletedGuild(guild, ownedBy: owner, in: system.database) else {
                throw APIError.unknownGuild
            }
            return .noContent
        }.needing(.seven)
    }
}

extension Services {
    /// False if no such guild can be restored.
    /// - Parameter owner: nil for an administrator.
    func purgeDeletedGuild(_ id: GuildID, ownedBy owner: UserID?, in database: Database) async throws -> Bool {
        guard let owner = try await DeletedGuilds(database).purge(id, ownedBy: owner) else { return false }
        await announce(.guildDeletedItemsUpdate, ["guild_id": JSON(id)], to: owner)
        return true
    }
}
