/// Every event of the gateway (protocol 7.9). The raw value is a stable number for logs and the links between nodes;
/// numbers are never given twice. A case's comment describes its payload in docs/reference/events.md.
public enum EventKind: UInt8, Sendable, CaseIterable {
    /// The first state of a session (protocol 7.7).
    case ready = 1
    /// `{}`, after the events that a RESUME has replayed.
    case resumed = 2
    /// A whole guild (protocol 6.6), when the session starts, the guild is joined, or its outage ends.
    case guildCreate = 3
    /// The guild, with its roles.
    case guildUpdate = 4
    /// `{id, unavailable?}`. With `unavailable` it is an outage. Otherwise the membership has ended.
    case guildDelete = 5
    /// `{guild_id, role}`.
    case guildRoleCreate = 6
    /// `{guild_id, role}`.
    case guildRoleUpdate = 7
    /// `{guild_id, role_id}`.
    case guildRoleDelete = 8
    /// The member, with `user` and `guild_id`.
    case guildMemberAdd = 9
    /// The member, with `user` and `guild_id`.
    case guildMemberUpdate = 10
    /// `{guild_id, user}`.
    case guildMemberRemove = 11
    /// `{guild_id, members, chunk_index, chunk_count, not_found, presences?, nonce?}` answers op 8, with up to 1,000
    /// members.
    case guildMembersChunk = 12
    /// `{guild_id, user}`, before the member's GUILD_MEMBER_REMOVE.
    case guildBanAdd = 13
    /// `{guild_id, user}`.
    case guildBanRemove = 14
    /// `{guild_id, emojis}`.
    case guildEmojisUpdate = 15
    /// The channel, also when it comes into view. A DM's precedes its first message.
    case channelCreate = 16
    /// The channel.
    case channelUpdate = 17
    /// The channel, also when it leaves the view.
    case channelDelete = 18
    /// `{guild_id?, channel_id, last_pin_timestamp}`. Unlike on Discord, it also comes when the newest pin's message is
    /// deleted.
    case channelPinsUpdate = 19
    /// The message, with `guild_id` and `member` in a guild. Its author gets it too.
    case messageCreate = 20
    /// The whole message, as in MESSAGE_CREATE.
    case messageUpdate = 21
    /// `{id, channel_id, guild_id?}`.
    case messageDelete = 22
    /// `{ids, channel_id, guild_id?}`, and `expired: true` if retention has deleted them.
    case messageDeleteBulk = 23
    /// `{user_id, channel_id, message_id, guild_id?, member?, emoji, message_author_id, burst, burst_colors, type}`.
    case messageReactionAdd = 24
    /// As MESSAGE_REACTION_ADD, without `member` and `message_author_id`.
    case messageReactionRemove = 25
    /// `{channel_id, message_id, guild_id?}`.
    case messageReactionRemoveAll = 26
    /// `{channel_id, message_id, guild_id?, emoji}`.
    case messageReactionRemoveEmoji = 27
    /// `{channel_id, guild_id?, user_id, timestamp, member?}`, with the time in seconds. Clients show it for 10 s. The
    /// typist's own sessions may not get it.
    case typingStart = 28
    /// `{user: {id}, status, activities, client_status, guild_id?}`. A bot gets one for each shared guild, and a friend
    /// one without `guild_id`.
    case presenceUpdate = 29
    /// The own user.
    case userUpdate = 30
    /// `{channel_id, message_id, version, guild_id?, manual?, mention_count?}`: the own read mark has moved (protocol
    /// 9.2).
    case messageAck = 31
    /// The relationship, with `should_notify` for a new request (protocol 9.1).
    case relationshipAdd = 32
    /// The relationship, after a change of its nickname or its user.
    case relationshipUpdate = 33
    /// The relationship that has ended.
    case relationshipRemove = 34
    /// `{channel_id, user_id, message_id, seq, timestamp}`: another recipient has read a DM or group (protocol 10.3).
    case readReceipt = 35
    /// The invite, for those with MANAGE_CHANNELS in its channel.
    case inviteCreate = 36
    /// `{channel_id, guild_id, code}`, for those with MANAGE_CHANNELS in that channel.
    case inviteDelete = 37
    /// The interaction, for its bot. The person who began it gets `{id, nonce}` when the server has accepted it.
    case interactionCreate = 38
    /// `{id, nonce}`: the bot has responded.
    case interactionSuccess = 39
    /// `{id, nonce}`: the bot has no session, its endpoint failed, or the time is up.
    case interactionFailure = 40
    /// The voice state. In a call, its `guild_id` is null and it has no `member` (protocol 9.6).
    case voiceStateUpdate = 41
    /// `{token, guild_id, channel_id, session_id, endpoint}`, for the session that has joined. The endpoint is
    /// `HOST[:PORT]/voice`.
    case voiceServerUpdate = 42
    /// `{guild_id, channel_id}`.
    case webhooksUpdate = 43
    /// The own settings have changed (protocol 9.5).
    case userSettingsUpdate = 44
    /// The own notification settings for a guild, or for DMs.
    case userGuildSettingsUpdate = 45
    /// `{id, note}`: the own note about a user.
    case userNoteUpdate = 46
    /// Clients do not get it. It carries orders for a user's sessions between nodes.
    case sessionsReplace = 47
    /// The entry, for bots with VIEW_AUDIT_LOG. People with that permission get those about plugins.
    case guildAuditLogEntryCreate = 48
    /// `{channel_id, user}`, for a group's other recipients.
    case channelRecipientAdd = 49
    /// `{channel_id, user}`, for a group's other recipients.
    case channelRecipientRemove = 50
    /// The thread. Its viewers get it with `newly_created`, and a member who joins with `member`. After a move, each
    /// person who gains it gets it, and if it is active each bot that sees it.
    case threadCreate = 51
    /// The thread, for its viewers. After a move, those are the new channel's.
    case threadUpdate = 52
    /// The thread's ids, for its viewers, and for whoever loses it by leaving, a removal or a move. A move gives the
    /// old `parent_id`.
    case threadDelete = 53
    /// The active threads, for a member who gains a channel, gains or loses MANAGE_THREADS there (also by a timeout),
    /// or becomes or stops being a plugin's staff.
    case threadListSync = 54
    /// The own thread member, when the thread is unarchived.
    case threadMemberUpdate = 55
    /// Who has joined or left a thread, for its members, the removed member, and the bots that see it.
    case threadMembersUpdate = 56
    /// `{user_id, channel_id, message_id, guild_id?, answer_id, count}`. Flux's own `count` is the answer's new number
    /// of votes.
    case messagePollVoteAdd = 57
    /// As MESSAGE_POLL_VOTE_ADD.
    case messagePollVoteRemove = 58
    /// The rule, for bots with MANAGE_GUILD.
    case autoModerationRuleCreate = 59
    /// The rule, for bots with MANAGE_GUILD.
    case autoModerationRuleUpdate = 60
    /// The rule, for bots with MANAGE_GUILD.
    case autoModerationRuleDelete = 61
    /// What a rule did, for bots with MANAGE_GUILD. One that cannot view the channel gets `redacted: true` in place of
    /// the text and the match.
    case autoModerationActionExecution = 62
    /// A command's permissions, for its bot.
    case applicationCommandPermissionsUpdate = 63
    /// `{id, nonce, choices}`: the bot's suggestions.
    case applicationCommandAutocompleteResponse = 64
    /// `{id, nonce, custom_id, title, components}`: the bot asks for a form.
    case interactionModalCreate = 65
    /// `{guild_id}`: a queue of reports that the person reads has changed. It is null for the server's queue.
    case reportUpdate = 66
    /// `{announcement}`, with the other fields of `GET /users/@me/server` that have changed.
    case announcementUpdate = 67
    /// `{channel_id, session_id, code, message}` refuses this session's op 4 (protocol 9.6).
    case voiceRefusal = 68
    /// `{channel_id, ringing, voice_states}`. It also follows READY, and may repeat.
    case callCreate = 69
    /// As CALL_CREATE.
    case callUpdate = 70
    /// The call in `channel_id` has ended.
    case callDelete = 71
    /// The stage instance.
    case stageInstanceCreate = 72
    /// The stage instance.
    case stageInstanceUpdate = 73
    /// The stage instance.
    case stageInstanceDelete = 74
    /// `{message_id}`: the person has dismissed a mention.
    case recentMentionDelete = 75
    /// `{save_data: {channel_id, message_id, saved_at, due_at?}}`: a bookmark is new or has changed.
    case savedMessageCreate = 76
    /// The `save_data` of a bookmark that is gone.
    case savedMessageDelete = 77
    /// `{guild_id, stickers}`.
    case guildStickersUpdate = 78
    /// `{guild_id, soundboard_sounds}` answers op 31, for each of the session's guilds.
    case soundboardSounds = 79
    /// `{guild_id, channels: [{id, status?, voice_start_time?}]}` answers op 43 with the voice channels in view. The
    /// time is in seconds, and may move forward when the guild changes nodes.
    case channelInfo = 80
    /// `{guild_id}`, after a bot has come or gone. After a change of a plugin it has `plugin_id`, and goes to members
    /// with MANAGE_GUILD.
    case guildIntegrationsUpdate = 81
    /// The integration with `guild_id`, for bots with MANAGE_GUILD.
    case integrationCreate = 82
    /// `{id, guild_id, application_id}`, for bots with MANAGE_GUILD.
    case integrationDelete = 83
    /// `{nonce?, channels: [{id, last_seq, epoch}]}` answers op 102 (protocol 10.7).
    case watchAck = 84
    /// `{guild_id, channel_id, last_message_id, deleted_up_to?, followed?}`, for sessions with `watch` (protocol 10.7).
    case channelUnread = 85
    /// `{guild_id, channel_id, message_id, mention_count}`, for sessions with `watch` (protocol 10.7).
    case mentionsUpdate = 86
    /// The rows that op 14 has asked for (protocol 10.8).
    case memberListUpdate = 87
    /// `{id, type, due_at}` with `channel_id` or `guild_id`: a reminder has fired.
    case reminderCreate = 88
    /// `{id}`.
    case reminderDelete = 89
    /// `{scheduled_message_id}` tells the author of any change. It can be lost if a node dies.
    case scheduledMessageUpdate = 90
    /// The event, also when it comes into view.
    case guildScheduledEventCreate = 91
    /// The event, also when one of its exceptions changes.
    case guildScheduledEventUpdate = 92
    /// The event, also when it leaves the view.
    case guildScheduledEventDelete = 93
    /// `{guild_scheduled_event_id, user_id, guild_id}`.
    case guildScheduledEventUserAdd = 94
    /// As GUILD_SCHEDULED_EVENT_USER_ADD, also when an interested member leaves.
    case guildScheduledEventUserRemove = 95
    /// `{guild_id, status, request}`, for members with KICK_MEMBERS. The applicant gets it without the responses and
    /// the reviewer.
    case guildJoinRequestCreate = 96
    /// As GUILD_JOIN_REQUEST_CREATE.
    case guildJoinRequestUpdate = 97
    /// `{guild_id, id, user_id}`, for the applicant and for members with KICK_MEMBERS.
    case guildJoinRequestDelete = 98
    /// The sound.
    case guildSoundboardSoundCreate = 99
    /// The sound.
    case guildSoundboardSoundUpdate = 100
    /// `{sound_id, guild_id}`.
    case guildSoundboardSoundDelete = 101
    /// `{guild_id, channel_id, user_id, sound_id, sound_volume, emoji}` tells everybody in a voice channel to play a
    /// sound.
    case voiceChannelEffectSend = 102
    /// `{channel_id, guild_id, up_to, last_message_id, seq, epoch}`: an import, a claim or a restoration has added or
    /// changed messages with ids up to `up_to`, so load them again. This event is in the channel's log, but those
    /// messages are not.
    case channelHistoryUpdate = 103
    /// The safety settings with `guild_id`, for those with MANAGE_GUILD or BAN_MEMBERS.
    case guildSafetyUpdate = 115
    /// The undo, for the guild's owner: when it starts, after every 25 items, and when it ends.
    case guildUndoUpdate = 130
    /// `{guild_id}` tells the owner that an item, or the guild itself, was deleted, restored or purged.
    case guildDeletedItemsUpdate = 131
    /// `{guild_id}` tells the owner that a suspension, an exposed secret or a hold has changed.
    case guildSuspensionsUpdate = 135
    /// `{guild_id, member_count}` replaces the events of a change to many members (protocol 10.6).
    case guildMembersRefresh = 136
    /// `{channel_id, content, title}`: the own draft in a channel. Both texts are empty if it is gone.
    case userDraftUpdate = 137
    /// `{id, guild_id, parent_id, state}`: a message or its deletion has changed a post's state. Other changes come in
    /// THREAD_UPDATE.
    case postStateUpdate = 138
    /// `{channel_id, guild_id, rolled_back_to}`: the events after that seq were never stored (protocol 10.5).
    case channelRollback = 120
    /// `{channel_id}`: fetch the read receipts again (protocol 10.3).
    case readReceiptsUpdate = 121
    /// `{id, guild_id, status}`. It also follows the CHANNEL_CREATE of a channel that comes into view, and precedes
    /// CHANNEL_DELETE with null.
    case voiceChannelStatusUpdate = 122
    /// `{}` if the list of other servers or the account's home has changed, or `{home: {mentions, ringing, reachable}}`
    /// with what waits at home.
    case userRemotesUpdate = 123
    /// `{}`: fetch the unread keyword hits again.
    case keywordHitsUpdate = 145
    /// `{code, message}`: the person's encoder was refused (protocol 9.8).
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
        case .userDraftUpdate: Traits("USER_DRAFT_UPDATE", bots: .never)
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
        case .keywordHitsUpdate: Traits("KEYWORD_HITS_UPDATE", bots: .never)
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
        case .postStateUpdate: Traits("POST_STATE_UPDATE", bots: .never)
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
