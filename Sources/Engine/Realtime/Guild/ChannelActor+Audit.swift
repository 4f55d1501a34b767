import FluxCore

/// The entries that a channel adds to its guild's audit log.
extension ChannelActor {
    /// Nil in a direct conversation.
    var home: GuildHome? { conversation as? GuildHome }

    /// Makes the audit entry of a command; nil in a direct conversation. Commit it with its change, then `announce` it.
    func auditEntry(
        _ action: AuditEntry.Action, target: Snowflake?, _ command: ChannelCommand, changes: [JSON] = [],
        options: JSON = .null
    ) throws(APIError) -> AuditEntry? {
        guard let guildID = state.guildID else { return nil }
        return AuditEntry(
            id: try services.identifiers.next(), guildID: guildID, action: action,
            userID: command.caller == .nobody ? nil : command.caller.userID, targetID: target, changes: changes,
            options: options, reason: command.reason)
    }

    /// Sends the event of a stored entry.
    func announce(_ entry: AuditEntry?) {
        guard let entry, let home, let event = home.state?.auditEvent(entry) else { return }
        home.publish(event)
    }
}
