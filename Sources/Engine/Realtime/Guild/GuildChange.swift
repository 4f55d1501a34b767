import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// One change of a guild, with the whole new state of what changed: enough to store it, to apply it, and to tell of it.
package enum GuildChange: Sendable, Equatable {
    case guildCreated(GuildFounding)
    case guildUpdated(Guild)
    case guildDeleted

    case channelCreated(Channel)
    case channelUpdated(Channel)
    /// The channels under a category lose their parent by changes of their own.
    case channelDeleted(ChannelID)

    case roleCreated(Role)
    case roleUpdated(Role)
    /// Positions alone, of roles that a change beside this one moved.
    case rolesMoved([RoleID: Int])
    /// Members, overwrites and emoji lose it.
    case roleDeleted(RoleID)

    /// Made, or changed.
    case emojiChanged(GuildEmoji)
    case emojiDeleted(EmojiID)
    case stickerChanged(Sticker)
    case stickerDeleted(Snowflake)
    case soundChanged(SoundboardSound)
    case soundDeleted(Snowflake)

    case memberAdded(Member, User)
    case memberUpdated(Member)
    case memberRemoved(UserID)
    /// The mute of somebody who is no member is stored, or with nil forgotten.
    case absentMuteSet(UserID, AbsentMute?)
    /// A member's account looks different.
    case userChanged(User)

    case banAdded(Ban, user: User, by: UserID)
    case banRemoved(UserID, user: User)

    case inviteCreated(Invite)
    case inviteUsed(code: String, by: UserID)
    case inviteDeleted(code: String)

    case threadCreated(Channel)
    /// With its first message.
    case postCreated(Channel, Message)
    /// A thread or a post of a later import, still without messages.
    case threadImported(Channel)
    case threadUpdated(Channel)
    case threadDeleted(ChannelID)
    case threadJoined(ChannelID, [UserID], at: Timestamp)
    case threadLeft(ChannelID, UserID)

    /// Made, or changed.
    case ruleChanged(ModerationRule)
    case ruleDeleted(ModerationRule)
    case safetyChanged(GuildSafety)
    case newMembers(NewMemberChange)
    /// Opened, or changed.
    case stageChanged(StageInstance)
    case stageClosed(StageInstance)
    case scheduledEvent(ScheduledEventChange)
    /// Made, or changed.
    case webhookChanged(Webhook, from: Webhook?)
    case webhookDeleted(Webhook)
    case commandPermissionsChanged(CommandPermissions, from: CommandPermissions?)
    /// Follows a bot's `memberAdded`, and stores nothing.
    case integrationCreated(BotIntegration)
    /// Follows a bot's `memberRemoved`, and stores nothing.
    case integrationDeleted(BotIntegration)
    case audited(AuditEntry)
}

extension GuildChange {
    /// The wire version that every owner needs, because an older one would not enforce this.
    var versionOfCluster: WireVersion? {
        switch self {
        case .emojiChanged(let emoji) where !emoji.roles.isEmpty: .v7
        case .ruleChanged(let rule) where rule.trigger == .spam || rule.trigger == .preset: .v7
        case .channelCreated(let channel) where channel.kind.isForum: .forums
        case .guildCreated(let founding) where founding.channels.contains(where: \.kind.isForum): .forums
        case .scheduledEvent(.saved(let event)) where event.series?.rule.hasLastWeekday == true: .v11
        case .newMembers: NewMemberOperation.since
        default: nil
        }
    }
}

/// A guild at its beginning.
package struct GuildFounding: Sendable, Equatable {
    var guild: Guild
    var everyone: Role
    /// The roles above that of everyone, the lowest first.
    var roles: [Role] = []
    var channels: [Channel]
    var owner: Member
    var user: User
}
