import FluxCore

package enum PluginEvents {
    /// The events that a manifest may name.
    package static let offered: [EventKind] = [
        .messageCreate, .messageUpdate, .messageDelete, .messageDeleteBulk,
        .messageReactionAdd, .messageReactionRemove, .messageReactionRemoveAll, .messageReactionRemoveEmoji,
        .messagePollVoteAdd, .messagePollVoteRemove,
        .guildMemberAdd, .guildMemberUpdate, .guildMemberRemove, .guildBanAdd, .guildBanRemove,
        .channelCreate, .channelUpdate, .channelDelete, .threadCreate, .threadUpdate, .threadDelete,
        .voiceStateUpdate, .guildAuditLogEntryCreate, .autoModerationActionExecution,
    ]
}
