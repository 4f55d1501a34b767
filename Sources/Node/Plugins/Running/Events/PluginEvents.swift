import FluxCore

package enum PluginEvents {
    /// The events that a manifest may name. For each, `PluginEffects` can tell whether a plugin has caused it.
    package static let offered: [EventKind] = [
        .messageCreate, .messageUpdate, .messageDelete, .messageDeleteBulk,
        .messageReactionAdd, .messageReactionRemove, .messageReactionRemoveAll, .messageReactionRemoveEmoji,
        .messagePollVoteAdd, .messagePollVoteRemove,
        .guildMemberAdd, .guildMemberUpdate, .guildMemberRemove, .guildBanAdd, .guildBanRemove,
        .threadCreate, .threadUpdate, .threadDelete,
        .voiceStateUpdate, .guildAuditLogEntryCreate, .autoModerationActionExecution,
    ]
}
