import FluxCommands
import FluxCore
import FluxStore

/// The rows that an `IntegrationOperation` is planned from. A guild does not keep them in memory, and reads them in the
/// operation's turn.
struct StoredIntegrations: Sendable {
    var webhooks: [Webhook] = []
    /// The command whose rules are set.
    var command: ApplicationCommand?
    /// The guild's rules about the application's commands, by their id.
    var rules: [Snowflake: CommandPermissions] = [:]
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
