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

    /// The first wire version that knows this kind. Older nodes are not sent it.
    package var firstWireVersion: UInt8 { traits.since }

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

    /// What every event must state. Nothing has a default, so no event reaches bots or older nodes by omission.
    private struct Traits {
        let name: StaticString
        let since: UInt8
        let bots: BotAccess

        init(_ name: StaticString, since: UInt8, bots: BotAccess) {
            (self.name, self.since, self.bots) = (name, since, bots)
        }
    }

    private var traits: Traits {
        switch self {
        case .ready: Traits("READY", since: 1, bots: .always)
        case .resumed: Traits("RESUMED", since: 1, bots: .always)
        case .guildCreate: Traits("GUILD_CREATE", since: 1, bots: .with(.guilds))
        case .guildUpdate: Traits("GUILD_UPDATE", since: 1, bots: .with(.guilds))
        case .guildDelete: Traits("GUILD_DELETE", since: 1, bots: .with(.guilds))
        case .guildRoleCreate: Traits("GUILD_ROLE_CREATE", since: 1, bots: .with(.guilds))
        case .guildRoleUpdate: Traits("GUILD_ROLE_UPDATE", since: 1, bots: .with(.guilds))
        case .guildRoleDelete: Traits("GUILD_ROLE_DELETE", since: 1, bots: .with(.guilds))
        case .guildMemberAdd: Traits("GUILD_MEMBER_ADD", since: 1, bots: .with(.guildMembers))
        case .guildMemberUpdate: Traits("GUILD_MEMBER_UPDATE", since: 1, bots: .with(.guildMembers))
        case .guildMemberRemove: Traits("GUILD_MEMBER_REMOVE", since: 1, bots: .with(.guildMembers))
        case .guildMembersChunk: Traits("GUILD_MEMBERS_CHUNK", since: 1, bots: .always)
        case .guildBanAdd: Traits("GUILD_BAN_ADD", since: 1, bots: .with(.guildModeration))
        case .guildBanRemove: Traits("GUILD_BAN_REMOVE", since: 1, bots: .with(.guildModeration))
        case .guildEmojisUpdate: Traits("GUILD_EMOJIS_UPDATE", since: 1, bots: .with(.guildExpressions))
        case .channelCreate: Traits("CHANNEL_CREATE", since: 1, bots: .onlyInGuilds(.guilds))
        case .channelUpdate: Traits("CHANNEL_UPDATE", since: 1, bots: .onlyInGuilds(.guilds))
        case .channelDelete: Traits("CHANNEL_DELETE", since: 1, bots: .onlyInGuilds(.guilds))
        case .channelPinsUpdate: Traits("CHANNEL_PINS_UPDATE", since: 1, bots: .byPlace(.guilds, .directMessages))
        case .messageCreate: Traits("MESSAGE_CREATE", since: 1, bots: .messages)
        case .messageUpdate: Traits("MESSAGE_UPDATE", since: 1, bots: .messages)
        case .messageDelete: Traits("MESSAGE_DELETE", since: 1, bots: .messages)
        case .messageDeleteBulk: Traits("MESSAGE_DELETE_BULK", since: 1, bots: .messages)
        case .messageReactionAdd: Traits("MESSAGE_REACTION_ADD", since: 1, bots: .reactions)
        case .messageReactionRemove: Traits("MESSAGE_REACTION_REMOVE", since: 1, bots: .reactions)
        case .messageReactionRemoveAll: Traits("MESSAGE_REACTION_REMOVE_ALL", since: 1, bots: .reactions)
        case .messageReactionRemoveEmoji: Traits("MESSAGE_REACTION_REMOVE_EMOJI", since: 1, bots: .reactions)
        case .typingStart: Traits("TYPING_START", since: 1, bots: .byPlace(.guildMessageTyping, .directMessageTyping))
        case .presenceUpdate: Traits("PRESENCE_UPDATE", since: 1, bots: .with(.guildPresences))
        case .userUpdate: Traits("USER_UPDATE", since: 1, bots: .always)
        case .messageAck: Traits("MESSAGE_ACK", since: 1, bots: .never)
        case .relationshipAdd: Traits("RELATIONSHIP_ADD", since: 1, bots: .never)
        case .relationshipUpdate: Traits("RELATIONSHIP_UPDATE", since: 1, bots: .never)
        case .relationshipRemove: Traits("RELATIONSHIP_REMOVE", since: 1, bots: .never)
        case .readReceipt: Traits("READ_RECEIPT", since: 1, bots: .never)
        case .inviteCreate: Traits("INVITE_CREATE", since: 1, bots: .with(.guildInvites))
        case .inviteDelete: Traits("INVITE_DELETE", since: 1, bots: .with(.guildInvites))
        case .interactionCreate: Traits("INTERACTION_CREATE", since: 1, bots: .always)
        case .interactionSuccess: Traits("INTERACTION_SUCCESS", since: 1, bots: .never)
        case .interactionFailure: Traits("INTERACTION_FAILURE", since: 1, bots: .never)
        case .voiceStateUpdate: Traits("VOICE_STATE_UPDATE", since: 1, bots: .onlyInGuilds(.guildVoiceStates))
        case .voiceServerUpdate: Traits("VOICE_SERVER_UPDATE", since: 1, bots: .always)
        case .webhooksUpdate: Traits("WEBHOOKS_UPDATE", since: 1, bots: .with(.guildWebhooks))
        case .userSettingsUpdate: Traits("USER_SETTINGS_UPDATE", since: 1, bots: .never)
        case .userGuildSettingsUpdate: Traits("USER_GUILD_SETTINGS_UPDATE", since: 1, bots: .never)
        case .userNoteUpdate: Traits("USER_NOTE_UPDATE", since: 1, bots: .never)
        case .sessionsReplace: Traits("SESSIONS_REPLACE", since: 1, bots: .never)
        case .guildAuditLogEntryCreate: Traits("GUILD_AUDIT_LOG_ENTRY_CREATE", since: 1, bots: .with(.guildModeration))
        case .channelRecipientAdd: Traits("CHANNEL_RECIPIENT_ADD", since: 1, bots: .never)
        case .channelRecipientRemove: Traits("CHANNEL_RECIPIENT_REMOVE", since: 1, bots: .never)
        case .threadCreate: Traits("THREAD_CREATE", since: 3, bots: .with(.guilds))
        case .threadUpdate: Traits("THREAD_UPDATE", since: 3, bots: .with(.guilds))
        case .threadDelete: Traits("THREAD_DELETE", since: 3, bots: .with(.guilds))
        case .threadListSync: Traits("THREAD_LIST_SYNC", since: 3, bots: .with(.guilds))
        case .threadMemberUpdate: Traits("THREAD_MEMBER_UPDATE", since: 3, bots: .with(.guilds))
        case .threadMembersUpdate: Traits("THREAD_MEMBERS_UPDATE", since: 3, bots: .with(.guilds))
        case .messagePollVoteAdd: Traits("MESSAGE_POLL_VOTE_ADD", since: 3, bots: .polls)
        case .messagePollVoteRemove: Traits("MESSAGE_POLL_VOTE_REMOVE", since: 3, bots: .polls)
        case .autoModerationRuleCreate:
            Traits("AUTO_MODERATION_RULE_CREATE", since: 3, bots: .with(.autoModerationConfiguration))
        case .autoModerationRuleUpdate:
            Traits("AUTO_MODERATION_RULE_UPDATE", since: 3, bots: .with(.autoModerationConfiguration))
        case .autoModerationRuleDelete:
            Traits("AUTO_MODERATION_RULE_DELETE", since: 3, bots: .with(.autoModerationConfiguration))
        case .autoModerationActionExecution:
            Traits("AUTO_MODERATION_ACTION_EXECUTION", since: 3, bots: .with(.autoModerationExecution))
        case .applicationCommandPermissionsUpdate:
            Traits("APPLICATION_COMMAND_PERMISSIONS_UPDATE", since: 3, bots: .always)
        case .applicationCommandAutocompleteResponse:
            Traits("APPLICATION_COMMAND_AUTOCOMPLETE_RESPONSE", since: 3, bots: .never)
        case .interactionModalCreate: Traits("INTERACTION_MODAL_CREATE", since: 3, bots: .never)
        case .reportUpdate: Traits("REPORT_UPDATE", since: 3, bots: .never)
        case .announcementUpdate: Traits("ANNOUNCEMENT_UPDATE", since: 3, bots: .never)
        case .voiceRefusal: Traits("VOICE_REFUSAL", since: 4, bots: .never)
        case .streamRefusal: Traits("STREAM_REFUSAL", since: 19, bots: .never)
        case .callCreate: Traits("CALL_CREATE", since: 4, bots: .never)
        case .callUpdate: Traits("CALL_UPDATE", since: 4, bots: .never)
        case .callDelete: Traits("CALL_DELETE", since: 4, bots: .never)
        case .stageInstanceCreate: Traits("STAGE_INSTANCE_CREATE", since: 4, bots: .with(.guilds))
        case .stageInstanceUpdate: Traits("STAGE_INSTANCE_UPDATE", since: 4, bots: .with(.guilds))
        case .stageInstanceDelete: Traits("STAGE_INSTANCE_DELETE", since: 4, bots: .with(.guilds))
        case .recentMentionDelete: Traits("RECENT_MENTION_DELETE", since: 6, bots: .never)
        case .savedMessageCreate: Traits("SAVED_MESSAGE_CREATE", since: 6, bots: .never)
        case .savedMessageDelete: Traits("SAVED_MESSAGE_DELETE", since: 6, bots: .never)
        case .guildStickersUpdate: Traits("GUILD_STICKERS_UPDATE", since: 6, bots: .with(.guildExpressions))
        case .soundboardSounds: Traits("SOUNDBOARD_SOUNDS", since: 7, bots: .always)
        case .channelInfo: Traits("CHANNEL_INFO", since: 7, bots: .always)
        case .guildIntegrationsUpdate: Traits("GUILD_INTEGRATIONS_UPDATE", since: 7, bots: .with(.guildIntegrations))
        case .integrationCreate: Traits("INTEGRATION_CREATE", since: 7, bots: .with(.guildIntegrations))
        case .integrationDelete: Traits("INTEGRATION_DELETE", since: 7, bots: .with(.guildIntegrations))
        case .watchAck: Traits("WATCH_ACK", since: 7, bots: .always)
        case .channelUnread: Traits("CHANNEL_UNREAD", since: 7, bots: .always)
        case .mentionsUpdate: Traits("MENTIONS_UPDATE", since: 7, bots: .always)
        case .memberListUpdate: Traits("MEMBER_LIST_UPDATE", since: 7, bots: .always)
        case .reminderCreate: Traits("REMINDER_CREATE", since: 8, bots: .never)
        case .reminderDelete: Traits("REMINDER_DELETE", since: 8, bots: .never)
        case .scheduledMessageUpdate: Traits("SCHEDULED_MESSAGE_UPDATE", since: 8, bots: .never)
        case .guildScheduledEventCreate:
            Traits("GUILD_SCHEDULED_EVENT_CREATE", since: 8, bots: .with(.guildScheduledEvents))
        case .guildScheduledEventUpdate:
            Traits("GUILD_SCHEDULED_EVENT_UPDATE", since: 8, bots: .with(.guildScheduledEvents))
        case .guildScheduledEventDelete:
            Traits("GUILD_SCHEDULED_EVENT_DELETE", since: 8, bots: .with(.guildScheduledEvents))
        case .guildScheduledEventUserAdd:
            Traits("GUILD_SCHEDULED_EVENT_USER_ADD", since: 8, bots: .with(.guildScheduledEvents))
        case .guildScheduledEventUserRemove:
            Traits("GUILD_SCHEDULED_EVENT_USER_REMOVE", since: 8, bots: .with(.guildScheduledEvents))
        case .guildJoinRequestCreate: Traits("GUILD_JOIN_REQUEST_CREATE", since: 8, bots: .always)
        case .guildJoinRequestUpdate: Traits("GUILD_JOIN_REQUEST_UPDATE", since: 8, bots: .always)
        case .guildJoinRequestDelete: Traits("GUILD_JOIN_REQUEST_DELETE", since: 8, bots: .always)
        case .guildSoundboardSoundCreate:
            Traits("GUILD_SOUNDBOARD_SOUND_CREATE", since: 9, bots: .with(.guildExpressions))
        case .guildSoundboardSoundUpdate:
            Traits("GUILD_SOUNDBOARD_SOUND_UPDATE", since: 9, bots: .with(.guildExpressions))
        case .guildSoundboardSoundDelete:
            Traits("GUILD_SOUNDBOARD_SOUND_DELETE", since: 9, bots: .with(.guildExpressions))
        case .voiceChannelEffectSend: Traits("VOICE_CHANNEL_EFFECT_SEND", since: 9, bots: .with(.guildVoiceStates))
        case .channelHistoryUpdate: Traits("CHANNEL_HISTORY_UPDATE", since: 9, bots: .never)
        case .guildSafetyUpdate: Traits("GUILD_SAFETY_UPDATE", since: 11, bots: .never)
        case .guildUndoUpdate: Traits("GUILD_UNDO_UPDATE", since: 19, bots: .never)
        case .guildDeletedItemsUpdate: Traits("GUILD_DELETED_ITEMS_UPDATE", since: 19, bots: .never)
        case .channelRollback: Traits("CHANNEL_ROLLBACK", since: 11, bots: .always)
        case .readReceiptsUpdate: Traits("READ_RECEIPTS_UPDATE", since: 11, bots: .never)
        case .voiceChannelStatusUpdate: Traits("VOICE_CHANNEL_STATUS_UPDATE", since: 13, bots: .with(.guilds))
        case .userRemotesUpdate: Traits("USER_REMOTES_UPDATE", since: 14, bots: .never)
        }
    }
}
