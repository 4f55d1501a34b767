import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// One change of a guild, with the whole new state of what changed: enough to store it, to apply it, and to tell of it.
enum GuildChange: Sendable {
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

    case memberAdded(Member, User)
    case memberUpdated(Member)
    case memberRemoved(UserID)
    /// The mute of somebody who is no member is stored, or with nil forgotten.
    case absentMuteSet(UserID, AbsentMute?)
    /// A member's account looks different.
    case userChanged(User)

    case subject(any SubjectChange)
    case audited(AuditEntry)
}

extension GuildChange {
    /// The thread or post that it edits or moves, as it is afterwards.
    var updatedThread: Channel? {
        switch self {
        case .subject(ThreadChange.updated(let thread)): thread
        case .subject(let change): (change as? MovedThread)?.new
        default: nil
        }
    }

    /// With threads, but without posts.
    var createdChannels: [Channel] {
        switch self {
        case .channelCreated(let new), .subject(ThreadChange.created(let new)),
            .subject(ThreadChange.imported(let new)):
            [new]
        case .guildCreated(let founding): founding.channels
        default: []
        }
    }
}
