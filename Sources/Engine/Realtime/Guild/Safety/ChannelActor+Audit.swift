import FluxCommands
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
        var entry = AuditEntry(
            id: try services.identifiers.next(), guildID: guildID, action: action,
            userID: command.caller == .nobody ? nil : command.caller.userID, targetID: target, changes: changes,
            options: options, reason: command.reason)
        entry.scope = conversation.channel(channelID)?.auditScope
        return entry
    }

    /// The entry for a moderator's deletion of one message, or of several.
    func deletionEntry(author: UserID? = nil, count: Int = 1, _ command: ChannelCommand) throws(APIError) -> AuditEntry?
    {
        try auditEntry(
            author == nil ? .messageBulkDelete : .messageDelete, target: author ?? channelID, command,
            options: ["channel_id": JSON(channelID), "count": .string(String(count))])
    }

    func pinEntry(_ isPinned: Bool, of id: MessageID, _ command: ChannelCommand) throws(APIError) -> AuditEntry? {
        try auditEntry(
            isPinned ? .messagePin : .messageUnpin, target: active[id]?.message?.authorID, command,
            options: ["channel_id": JSON(channelID), "message_id": JSON(id)])
    }

    /// Sends the event of a stored entry.
    func announce(_ entry: AuditEntry?) {
        guard let entry, let home else { return }
        for event in home.state?.auditEvents(entry, at: .now()) ?? [] { home.publish(event) }
    }
}
