import FluxCommands
import FluxCore
import FluxStore

/// The rows that operations on webhooks, commands and bots are planned from. A guild does not keep them in memory, and reads them in the
/// operation's turn.
struct StoredIntegrations: Sendable {
    var webhooks: [Webhook] = []
    /// The command whose rules are set.
    var command: ApplicationCommand?
    /// The guild's rules about the application's commands, by their id.
    var rules: [Snowflake: CommandPermissions] = [:]
    var bots: [UserID: BotIntegration] = [:]

    func integration(of bot: User) -> BotIntegration { bots[bot.id] ?? BotIntegration(bot: bot) }
}

extension GuildActor {
    /// - Throws: `.notCommitted` if Postgres cannot be asked.
    func integrations(for command: GuildCommand) async throws(APIError) -> StoredIntegrations {
        let operation = command.operation
        if case .integration(let inner) = operation {
            return try await services.integrations(for: inner, in: home.guildID)
        }
        // Whoever will be refused must not hold the guild's turn with a query.
        guard home.state?.permissions(of: command.caller.userID).contains(.manageGuild) == true else {
            return StoredIntegrations()
        }
        let database = services.database
        do {
            switch operation {
            case .addBot(let id, _):
                return StoredIntegrations(bots: try await BotIntegration.load([id], from: database))
            case .listIntegrations:
                return StoredIntegrations(
                    bots: try await BotIntegration.load(home.state?.listedBotIDs ?? [], from: database))
            case .deleteIntegration:
                return StoredIntegrations(webhooks: try await Webhooks(database).list(in: home.guildID))
            default: return StoredIntegrations()
            }
        } catch { throw .notCommitted }
    }
}

extension RealtimeServices {
    /// - Throws: `.notCommitted` if Postgres cannot be asked.
    func integrations(for operation: IntegrationOperation, in guildID: GuildID) async throws(APIError)
        -> StoredIntegrations
    {
        do {
            guard case .setCommandPermissions(let applicationID, let id) = operation else {
                return StoredIntegrations(webhooks: try await Webhooks(database).list(in: guildID))
            }
            let commands = ApplicationCommands(database)
            return StoredIntegrations(
                command: try await commands.find(id),
                rules: try await commands.permissions(in: guildID, of: applicationID))
        } catch { throw .notCommitted }
    }
}
