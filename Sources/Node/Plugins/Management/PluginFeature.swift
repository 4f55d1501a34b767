import FluxAPI
import FluxCore
import FluxStore
import NIOCore

/// The routes with which guilds use plugins, and administrators install them (docs/plugins/routes.md).
package struct PluginFeature: Feature {
    package let tag = "Plugins"
    let services: Services
    let administration: Administration
    let catalog: PluginCatalog
    let store: GuildPluginStore
    let bots: PluginBots
    let roles: PluginRoleSync
    let publicOrigin: String
    let loops: any EventLoopGroup
    let changed: @Sendable (GuildID?) async -> Void

    /// - Parameter changed: runs before a change is acknowledged, with its guild, or with nil for a change of code.
    package init(
        system: AccountSystem, services: Services, administration: Administration, catalog: PluginCatalog,
        roles: PluginRoleSync, publicOrigin: String, loops: any EventLoopGroup,
        changed: @escaping @Sendable (GuildID?) async -> Void
    ) {
        (self.services, self.administration, self.catalog) = (services, administration, catalog)
        (self.roles, self.publicOrigin, self.loops) = (roles, publicOrigin, loops)
        self.changed = changed
        store = GuildPluginStore(database: system.database)
        bots = PluginBots(database: system.database, owners: services.owners)
    }

    package var routes: [Route] {
        let path = "/guilds/{guild}/plugins/{plugin}"
        Route(
            .get, "/guilds/{guild}/plugins", "List a guild's plugins", access: .person, response: .list(.guildPlugin),
            needs: .manageGuild, notes: "It lists all plugins of the server, by id."
        ) {
            .json(try await PluginEditor(self, $0, changes: false).list())
        }
        Route(
            .patch, path, "Change a guild's plugin", access: .person, limit: .guildChange, segments: ["plugin": .text],
            body: ["enabled?": .bool, "settings?": .object, "consent?": .text], response: .guildPlugin,
            needs: .manageGuild, errors: [40007, 910_160, 910_161],
            notes: "Anything but turning it off needs the rights to change the plugin."
        ) { .json(try await PluginEditor(self, $0).change()) }
        Route(
            .delete, path, "Delete a plugin's data", access: .person, limit: .guildChange, segments: ["plugin": .text],
            needs: .manageGuild, errors: [910_160, 910_161],
            notes: """
                It needs the rights to change the plugin. It turns the plugin off, and deletes its settings, data and
                log. Its messages stay.
                """
        ) {
            try await PluginEditor(self, $0).delete()
            return .noContent
        }
        Route(
            .get, path + "/log", "Get a plugin's log", access: .person, segments: ["plugin": .text],
            query: ["after?": .id], response: .list(.pluginLogEntry), needs: .administrator, errors: [910_160],
            notes: "The oldest entry comes first."
        ) { .json(try await PluginEditor(self, $0, changes: false).log()) }
        incomingRoutes
        Route(
            .post, path + "/import", "Import members' numbers into a plugin", access: .person,
            segments: ["plugin": .text],
            body: [
                "key": .text, "values": .list(["user_id": .id, "value": .integer]), "replace?": .bool,
                "dry_run?": .bool,
            ], response: .pluginImportResult, needs: .manageGuild, errors: [910_160],
            notes: """
                It takes up to 10,000 `values`. `waiting` counts the changes for people who are not members, and
                `changes` has the highest 100. While 20 imports wait, another gets 429.
                """
        ) { .json(try await PluginEditor(self, $0).importValues()) }
        Route(
            .get, "/users/{user}/plugin", "Get the plugin of a bot", access: .person,
            response: ["plugin": .nullable(["guild_id": .id, "enabled": .bool, "answers": .bool])],
            notes: """
                `plugin` is null unless that user is a plugin's bot in one of the caller's guilds. `enabled` is false
                while it is paused too.
                """
        ) { .json(["plugin": try await plugin(withBot: $0.id("user"), for: $0.caller.userID)]) }.needing(.seven)
        adminRoutes
    }

    private func plugin(withBot botID: UserID, for reader: UserID) async throws -> JSON {
        guard let found = try await store.plugin(withBot: botID, for: reader) else { return .null }
        let takesAnswers = try await catalog.code(found.id)?.manifest.takesAnswers == true
        return ["guild_id": JSON(found.guild), "enabled": .bool(found.isEnabled), "answers": .bool(takesAnswers)]
    }
}

extension Services {
    /// Tells a guild's managers to read its plugins again.
    func announcePlugin(_ id: String, in guild: GuildID) async {
        let body: JSON = ["guild_id": JSON(guild), "plugin_id": .string(id)]
        await announce(.guildIntegrationsUpdate, body, in: guild, toHoldersOf: .manageGuild)
    }
}
