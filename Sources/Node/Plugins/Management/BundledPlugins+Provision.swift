import FluxCore
import FluxStore

extension BundledPlugins {
    /// The statements that turn a bundled plugin on. They bypass the actors, so no node may serve the guild yet.
    /// - Parameter role: the bot's. It gets the plugin's name and permissions.
    package static func provision(_ id: String, settings: JSON, role: Role) throws -> [Statement] {
        guard let manifest = all.first(where: { $0.manifest.id == id })?.manifest, let bot = role.botID else {
            throw APIError.unknownApplication
        }
        let checked = PluginSettings(settings, fields: manifest.settings)
        try checked.errors.check()
        var role = role
        (role.name, role.permissions) = (manifest.name, manifest.permissions)
        return [
            PluginBots.creation(of: bot, in: role.guildID, for: manifest, at: bot.timestamp), .insertRole(role),
            .insertMember(Member(userID: bot, guildID: role.guildID, roles: [role.id], joinedAt: bot.timestamp)),
            Statement(
                enable, [.id(bot), .json(checked.values.encoded()), .json(PluginGrant(manifest).json.encoded())]),
        ]
    }

    private static let enable = PreparedQuery(
        "plugins.provision",
        "UPDATE guild_plugins SET enabled = true, settings = $2, consent = $3, revision = revision + 1 WHERE bot_id = $1",
        [.int8, .json, .json])
}
