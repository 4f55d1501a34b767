/// Every event of the gateway (protocol 7.9). The raw value is a stable number for logs and the links between nodes;
/// numbers are never given twice.
public enum EventKind: UInt8, Sendable, CaseIterable {
    case ready = 1
    case resumed = 2
    case guildCreate = 3
    case guildUpdate = 4
    case guildDelete = 5
    case guildRoleCreate = 6
    case guildRoleUpdate = 7
    case guildRoleDelete = 8
    case guildMemberAdd = 9
    case guildMemberUpdate = 10
    case guildMemberRemove = 11
    case guildMembersChunk = 12
    case guildBanAdd = 13
    case guildBanRemove = 14
    case guildEmojisUpdate = 15
    case channelCreate = 16
    case channelUpdate = 17
    case channelDelete = 18
    case channelPinsUpdate = 19
    case messageCreate = 20
    case messageUpdate = 21
    case messageDelete = 22
    case messageDeleteBulk = 23
    case messageReactionAdd = 24
    case messageReactionRemove = 25
    case messageReactionRemoveAll = 26
    case messageReactionRemoveEmoji = 27
    case typingStart = 28
    case presenceUpdate = 29
    case userUpdate = 30
    case messageAck = 31
    case relationshipAdd = 32
    case relationshipUpdate = 33
    case relationshipRemove = 34
    case readReceipt = 35
    case inviteCreate = 36
    case inviteDelete = 37
    case interactionCreate = 38
    case interactionSuccess = 39
    case interactionFailure = 40
    case voiceStateUpdate = 41
    case voiceServerUpdate = 42
    case webhooksUpdate = 43
    case userSettingsUpdate = 44
    case userGuildSettingsUpdate = 45
    case userNoteUpdate = 46
    case sessionsReplace = 47
    case guildAuditLogEntryCreate = 48
    case channelRecipientAdd = 49
    case channelRecipientRemove = 50
    case threadCreate = 51
    case threadUpdate = 52
    case threadDelete = 53
    case threadListSync = 54
    case threadMemberUpdate = 55
    case threadMembersUpdate = 56
    case messagePollVoteAdd = 57
    case messagePollVoteRemove = 58
    case autoModerationRuleCreate = 59
    case autoModerationRuleUpdate = 60
    case autoModerationRuleDelete = 61
    case autoModerationActionExecution = 62
    case applicationCommandPermissionsUpdate = 63
    case applicationCommandAutocompleteResponse = 64
    case interactionModalCreate = 65
    case reportUpdate = 66
    case announcementUpdate = 67
    case voiceRefusal = 68
    case callCreate = 69
    case callUpdate = 70
    case callDelete = 71
    case stageInstanceCreate = 72
    case stageInstanceUpdate = 73
    case stageInstanceDelete = 74
    case recentMentionDelete = 75
    case savedMessageCreate = 76
    case savedMessageDelete = 77
    case guildStickersUpdate = 78
    case soundboardSounds = 79
    case channelInfo = 80
    case guildIntegrationsUpdate = 81
    case integrationCreate = 82
    case integrationDelete = 83
    case watchAck = 84
    case channelUnread = 85
    case mentionsUpdate = 86
    case memberListUpdate = 87
    case reminderCreate = 88
    case reminderDelete = 89
    case scheduledMessageUpdate = 90
    case guildScheduledEventCreate = 91
    case guildScheduledEventUpdate = 92
    case guildScheduledEventDelete = 93
    case guildScheduledEventUserAdd = 94
    case guildScheduledEventUserRemove = 95
    case guildJoinRequestCreate = 96
    case guildJoinRequestUpdate = 97
    case guildJoinRequestDelete = 98
    case guildSoundboardSoundCreate = 99
    case guildSoundboardSoundUpdate = 100
    case guildSoundboardSoundDelete = 101
    case voiceChannelEffectSend = 102
    case channelHistoryUpdate = 103
    case guildSafetyUpdate = 115
    case guildUndoUpdate = 130
    case guildDeletedItemsUpdate = 131
    case guildSuspensionsUpdate = 135
    case guildMembersRefresh = 136
    case channelRollback = 120
    case readReceiptsUpdate = 121
    case voiceChannelStatusUpdate = 122
    case userRemotesUpdate = 123
    case streamRefusal = 127

    /// The `t` of the dispatch, such as `MESSAGE_CREATE`.
    public var name: String {
        staticName.description
    }

    /// The event with this `t`.
    public init?(name: String) {
        guard let kind = Self.byName[name] else { return nil }
        self = kind
    }

    private static let byName = Dictionary(uniqueKeysWithValues: allCases.map { ($0.name, $0) })

    /// The `t` of the dispatch as bytes that live as long as the process.
    public var staticName: StaticString { traits.name }

    /// The intent that a bot needs to get this event from a guild; nil where nothing is needed.
    public var guildIntent: Intents? {
        switch traits.bots {
        case .with(let intent), .onlyInGuilds(let intent), .byPlace(let intent, _): intent
        case .never, .always: nil
        }
    }

    /// The intent that a bot needs to get this event from a direct conversation; nil where nothing is needed.
    public var directIntent: Intents? {
        if case .byPlace(_, let intent) = traits.bots { intent } else { nil }
    }

    /// Whether bots never get this event, wherever it comes from.
    public var isForPeopleOnly: Bool {
        if case .never = traits.bots { true } else { false }
    }

    /// Whether bots never get this event of a direct conversation: libraries fail on CHANNEL_CREATE there.
    public var isForPeopleOnlyInDirect: Bool {
        if case .onlyInGuilds = traits.bots { true } else { isForPeopleOnly }
    }
}

extension EventKind {
    /// When bots get an event.
    private enum BotAccess {
        case never, always
        /// A guild's event needs the intent.
        case with(Intents)
        /// A guild's event needs the intent, and that of a direct conversation is never sent.
        case onlyInGuilds(Intents)
        /// The event needs the first intent in a guild, and the second in a direct conversation.
        case byPlace(Intents, Intents)

        static let messages = byPlace(.guildMessages, .directMessages)
        static let reactions = byPlace(.guildMessageReactions, .directMessageReactions)
        static let polls = byPlace(.guildMessagePolls, .directMessagePolls)
    }

    /// What every event must state. Nothing has a default, so no event reaches bots by omission.
    private struct Traits {
        let name: StaticString
        let bots: BotAccess

        init(_ name: StaticString, bots: BotAccess) {
            (self.name, self.bots) = (name, bots)
        }
    }

    private var traits: Traits {
        switch self {
        case .ready: Traits("READY", bots: .always)
        case .resumed: Traits("RESUMED", bots: .always)
        case .guildCreate: Traits("GUILD_CREATE", bots: .with(.guilds))
        case .guildUpdate: Traits("GUILD_UPDATE", bots: .with(.guilds))
        case .guildDelete: Traits("GUILD_DELETE", bots: .with(.guilds))
        case .guildRoleCreate: Traits("GUILD_ROLE_CREATE", bots: .with(.guilds))
        case .guildRoleUpdate: Traits("GUILD_ROLE_UPDATE", bots: .with(.guilds))
        case .guildRoleDelete: Traits("GUILD_ROLE_DELETE", bots: .with(.guilds))
        case .guildMemberAdd: Traits("GUILD_MEMBER_ADD", bots: .with(.guildMembers))
        case .guildMemberUpdate: Traits("GUILD_MEMBER_UPDATE", bots: .with(.guildMembers))
        case .guildMemberRemove: Traits("GUILD_MEMBER_REMOVE", bots: .with(.guildMembers))
        case .guildMembersChunk: Traits("GUILD_MEMBERS_CHUNK", bots: .always)
        case .guildMembersRefresh: Traits("GUILD_MEMBERS_REFRESH", bots: .never)
        case .guildBanAdd: Traits("GUILD_BAN_ADD", bots: .with(.guildModeration))
        case .guildBanRemove: Traits("GUILD_BAN_REMOVE", bots: .with(.guildModeration))
        case .guildEmojisUpdate: Traits("GUILD_EMOJIS_UPDATE", bots: .with(.guildExpressions))
        case .channelCreate: Traits("CHANNEL_CREATE", bots: .onlyInGuilds(.guilds))
        case .channelUpdate: Traits("CHANNEL_UPDATE", bots: .onlyInGuilds(.guilds))
        case .channelDelete: Traits("CHANNEL_DELETE", bots: .onlyInGuilds(.guilds))
        case .channelPinsUpdate: Traits("CHANNEL_PINS_UPDATE", bots: .byPlace(.guilds, .directMessages))
        case .messageCreate: Traits("MESSAGE_CREATE", bots: .messages)
        case .messageUpdate: Traits("MESSAGE_UPDATE", bots: .messages)
        case .messageDelete: Traits("MESSAGE_DELETE", bots: .messages)
        case .messageDeleteBulk: Traits("MESSAGE_DELETE_BULK", bots: .messages)
        case .messageReactionAdd: Traits("MESSAGE_REACTION_ADD", bots: .reactions)
        case .messageReactionRemove: Traits("MESSAGE_REACTION_REMOVE", bots: .reactions)
        case .messageReactionRemoveAll: Traits("MESSAGE_REACTION_REMOVE_ALL", bots: .reactions)
        case .messageReactionRemoveEmoji: Traits("MESSAGE_REACTION_REMOVE_EMOJI", bots: .reactions)
        case .typingStart: Traits("TYPING_START", bots: .byPlace(.guildMessageTyping, .directMessageTyping))
        case .presenceUpdate: Traits("PRESENCE_UPDATE", bots: .with(.guildPresences))
        case .userUpdate: Traits("USER_UPDATE", bots: .always)
        case .messageAck: Traits("MESSAGE_ACK", bots: .never)
        case .relationshipAdd: Traits("RELATIONSHIP_ADD", bots: .never)
        case .relationshipUpdate: Traits("RELATIONSHIP_UPDATE", bots: .never)
        case .relationshipRemove: Traits("RELATIONSHIP_REMOVE", bots: .never)
        case .readReceipt: Traits("READ_RECEIPT", bots: .never)
        case .inviteCreate: Traits("INVITE_CREATE", bots: .with(.guildInvites))
        case .inviteDelete: Traits("INVITE_DELETE", bots: .with(.guildInvites))
        case .interactionCreate: Traits("INTERACTION_CREATE", bots: .always)
        case .interactionSuccess: Traits("INTERACTION_SUCCESS", bots: .never)
        case .interactionFailure: Traits("INTERACTION_FAILURE", bots: .never)
        case .voiceStateUpdate: Traits("VOICE_STATE_UPDATE", bots: .onlyInGuilds(.guildVoiceStates))
        case .voiceServerUpdate: Traits("VOICE_SERVER_UPDATE", bots: .always)
        case .webhooksUpdate: Traits("WEBHOOKS_UPDATE", bots: .with(.guildWebhooks))
        case .userSettingsUpdate: Traits("USER_SETTINGS_UPDATE", bots: .never)
        case .userGuildSettingsUpdate: Traits("USER_GUILD_SETTINGS_UPDATE", bots: .never)
        case .userNoteUpdate: Traits("USER_NOTE_UPDATE", bots: .never)
        case .sessionsReplace: Traits("SESSIONS_REPLACE", bots: .never)
        case .guildAuditLogEntryCreate: Traits("GUILD_AUDIT_LOG_ENTRY_CREATE", bots: .with(.guildModeration))
        case .channelRecipientAdd: Traits("CHANNEL_RECIPIENT_ADD", bots: .never)
        case .channelRecipientRemove: Traits("CHANNEL_RECIPIENT_REMOVE", bots: .never)
        case .threadCreate: Traits("THREAD_CREATE", bots: .with(.guilds))
        case .threadUpdate: Traits("THREAD_UPDATE", bots: .with(.guilds))
        case .threadDelete: Traits("THREAD_DELETE", bots: .with(.guilds))
        case .threadListSync: Traits("THREAD_LIST_SYNC", bots: .with(.guilds))
        case .threadMemberUpdate: Traits("THREAD_MEMBER_UPDATE", bots: .with(.guilds))
        case .threadMembersUpdate: Traits("THREAD_MEMBERS_UPDATE", bots: .with(.guilds))
        case .messagePollVoteAdd: Traits("MESSAGE_POLL_VOTE_ADD", bots: .polls)
        case .messagePollVoteRemove: Traits("MESSAGE_POLL_VOTE_REMOVE", bots: .polls)
        case .autoModerationRuleCreate: Traits("AUTO_MODERATION_RULE_CREATE", bots: .with(.autoModerationConfiguration))
        case .autoModerationRuleUpdate: Traits("AUTO_MODERATION_RULE_UPDATE", bots: .with(.autoModerationConfiguration))
        case .autoModerationRuleDelete: Traits("AUTO_MODERATION_RULE_DELETE", bots: .with(.autoModerationConfiguration))
        case .autoModerationActionExecution:
            Traits("AUTO_MODERATION_ACTION_EXECUTION", bots: .with(.autoModerationExecution))
        case .applicationCommandPermissionsUpdate: Traits("APPLICATION_COMMAND_PERMISSIONS_UPDATE", bots: .always)
        case .applicationCommandAutocompleteResponse: Traits("APPLICATION_COMMAND_AUTOCOMPLETE_RESPONSE", bots: .never)
        case .interactionModalCreate: Traits("INTERACTION_MODAL_CREATE", bots: .never)
        case .reportUpdate: Traits("REPORT_UPDATE", bots: .never)
        case .announcementUpdate: Traits("ANNOUNCEMENT_UPDATE", bots: .never)
        case .voiceRefusal: Traits("VOICE_REFUSAL", bots: .never)
        case .streamRefusal: Traits("STREAM_REFUSAL", bots: .never)
        case .callCreate: Traits("CALL_CREATE", bots: .never)
        case .callUpdate: Traits("CALL_UPDATE", bots: .never)
        case .callDelete: Traits("CALL_DELETE", bots: .never)
        case .stageInstanceCreate: Traits("STAGE_INSTANCE_CREATE", bots: .with(.guilds))
        case .stageInstanceUpdate: Traits("STAGE_INSTANCE_UPDATE", bots: .with(.guilds))
        case .stageInstanceDelete: Traits("STAGE_INSTANCE_DELETE", bots: .with(.guilds))
        case .recentMentionDelete: Traits("RECENT_MENTION_DELETE", bots: .never)
        case .savedMessageCreate: Traits("SAVED_MESSAGE_CREATE", bots: .never)
        case .savedMessageDelete: Traits("SAVED_MESSAGE_DELETE", bots: .never)
        case .guildStickersUpdate: Traits("GUILD_STICKERS_UPDATE", bots: .with(.guildExpressions))
        case .soundboardSounds: Traits("SOUNDBOARD_SOUNDS", bots: .always)
        case .channelInfo: Traits("CHANNEL_INFO", bots: .always)
        case .guildIntegrationsUpdate: Traits("GUILD_INTEGRATIONS_UPDATE", bots: .with(.guildIntegrations))
        case .integrationCreate: Traits("INTEGRATION_CREATE", bots: .with(.guildIntegrations))
        case .integrationDelete: Traits("INTEGRATION_DELETE", bots: .with(.guildIntegrations))
        case .watchAck: Traits("WATCH_ACK", bots: .always)
        case .channelUnread: Traits("CHANNEL_UNREAD", bots: .always)
        case .mentionsUpdate: Traits("MENTIONS_UPDATE", bots: .always)
        case .memberListUpdate: Traits("MEMBER_LIST_UPDATE", bots: .always)
        case .reminderCreate: Traits("REMINDER_CREATE", bots: .never)
        case .reminderDelete: Traits("REMINDER_DELETE", bots: .never)
        case .scheduledMessageUpdate: Traits("SCHEDULED_MESSAGE_UPDATE", bots: .never)
        case .guildScheduledEventCreate: Traits("GUILD_SCHEDULED_EVENT_CREATE", bots: .with(.guildScheduledEvents))
        case .guildScheduledEventUpdate: Traits("GUILD_SCHEDULED_EVENT_UPDATE", bots: .with(.guildScheduledEvents))
        case .guildScheduledEventDelete: Traits("GUILD_SCHEDULED_EVENT_DELETE", bots: .with(.guildScheduledEvents))
        case .guildScheduledEventUserAdd: Traits("GUILD_SCHEDULED_EVENT_USER_ADD", bots: .with(.guildScheduledEvents))
        case .guildScheduledEventUserRemove:
            Traits("GUILD_SCHEDULED_EVENT_USER_REMOVE", bots: .with(.guildScheduledEvents))
        case .guildJoinRequestCreate: Traits("GUILD_JOIN_REQUEST_CREATE", bots: .always)
        case .guildJoinRequestUpdate: Traits("GUILD_JOIN_REQUEST_UPDATE", bots: .always)
        case .guildJoinRequestDelete: Traits("GUILD_JOIN_REQUEST_DELETE", bots: .always)
        case .guildSoundboardSoundCreate: Traits("GUILD_SOUNDBOARD_SOUND_CREATE", bots: .with(.guildExpressions))
        case .guildSoundboardSoundUpdate: Traits("GUILD_SOUNDBOARD_SOUND_UPDATE", bots: .with(.guildExpressions))
        case .guildSoundboardSoundDelete: Traits("GUILD_SOUNDBOARD_SOUND_DELETE", bots: .with(.guildExpressions))
        case .voiceChannelEffectSend: Traits("VOICE_CHANNEL_EFFECT_SEND", bots: .with(.guildVoiceStates))
        case .channelHistoryUpdate: Traits("CHANNEL_HISTORY_UPDATE", bots: .never)
        case .guildSafetyUpdate: Traits("GUILD_SAFETY_UPDATE", bots: .never)
        case .guildUndoUpdate: Traits("GUILD_UNDO_UPDATE", bots: .never)
        case .guildDeletedItemsUpdate: Traits("GUILD_DELETED_ITEMS_UPDATE", bots: .never)
        case .guildSuspensionsUpdate: Traits("GUILD_SUSPENSIONS_UPDATE", bots: .never)
        case .channelRollback: Traits("CHANNEL_ROLLBACK", bots: .always)
        case .readReceiptsUpdate: Traits("READ_RECEIPTS_UPDATE", bots: .never)
        case .voiceChannelStatusUpdate: Traits("VOICE_CHANNEL_STATUS_UPDATE", bots: .with(.guilds))
        case .userRemotesUpdate: Traits("USER_REMOTES_UPDATE", bots: .never)
        }
    }
}
