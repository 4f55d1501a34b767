import FluxAPI
import FluxCommands
import FluxCore
import FluxStore

/// The accounts of plugins, one for each plugin and guild. Each owns its application, so no person gets its token, adds it to
/// another guild, or takes it along when their own account is deleted.
package struct PluginBots: Sendable {
    private let database: Database
    private let owners: any Owners

    package init(database: Database, owners: any Owners) { (self.database, self.owners) = (database, owners) }

    /// Creates the user and the application, unless the plugin has a bot in this guild already.
    package static func creation(of botID: UserID, in guild: GuildID, for manifest: PluginManifest, at now: Timestamp)
        -> Statement
    {
        let names: [SQLValue] = [.text(manifest.id), .text(manifest.name), .text(manifest.description)]
        return Statement(create, [.id(botID), .id(guild)] + names + [.timestamp(now)])
    }

    /// Gives a bot the manifest's commands, name and description. A command keeps its id, and so the guild's rules about it.
    package func update(_ botID: UserID, in guild: GuildID, to manifest: PluginManifest) async throws {
        let commands = try manifest.commands.map { (definition: $0, fresh: try owners.mintID()) }
        _ = try await ApplicationCommands(database).apply(.replace(commands), of: botID, in: guild)

        guard var application = try await Applications(database).find(botID),
            (application.name, application.description) != (manifest.name, manifest.description)
        else { return }
        do {
            _ = try await owners.perform(command(.updateProfile, of: botID, body: ["username": .string(manifest.name)]))
        } catch let error as APIError where error.status == 400 {
            // No account may have that name, which is no reason to stop the plugin.
        }
        (application.name, application.description) = (manifest.name, manifest.description)
        try await Applications(database).update(application)
    }

    /// Does nothing if the bot is no member.
    func leave(_ guild: GuildID, as botID: UserID) async throws {
        _ = try await unlessHidden { try await owners.perform(command(GuildOperation.leave, of: botID), on: guild) }
    }

    private func command<Operation>(_ operation: Operation, of botID: UserID, body: JSON = .null) -> Command<Operation>
    {
        Command(
            caller: Caller(userID: botID, isBot: true), idempotencyKey: .random(in: 1 ... .max), operation: operation,
            body: body)
    }

    private static let create = PreparedQuery(
        "pluginBots.create",
        """
        WITH claimed AS (
            INSERT INTO guild_plugins AS p (bot_id, guild_id, plugin_id) VALUES ($1, $2, $3)
            ON CONFLICT (guild_id, plugin_id) DO UPDATE SET bot_id = $1 WHERE p.bot_id IS NULL RETURNING bot_id
        ), account AS (
            INSERT INTO users (id, is_bot, username, discriminator, created_at) SELECT bot_id, true, $4, '0000', $6 FROM claimed
        )
        INSERT INTO applications (id, owner_id, bot_public, name, description, created_at)
        SELECT bot_id, bot_id, false, $4, $5, $6 FROM claimed
        """, [.int8, .int8, .text, .text, .text, .timestamptz], repeatable: true)
}
