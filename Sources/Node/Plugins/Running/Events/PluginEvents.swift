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

    /// It runs when the plugin may have missed events, and now gets them again.
    static let ready = "READY"
    /// All that a manifest may name.
    package static let names =
        offered.map(\.name) + DirectMessage.Event.allCases.map(\.rawValue) + [ready, IncomingRequest.event]
}
