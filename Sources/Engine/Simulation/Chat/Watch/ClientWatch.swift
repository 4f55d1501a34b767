import FluxCore
import FluxStore

/// What a client that uses `watch` keeps beside its views (protocol 10.7).
final class ClientWatch {
    /// What the client shows of a channel in its list of channels.
    final class Badge {
        var readMark = MessageID(0)
        /// The mark that it dropped when the channel came into view, until MENTIONS_UPDATE or READY brings one.
        var droppedMark = MessageID(0)
        /// The newest message that it has heard of.
        var newest = MessageID(0)
        var deletedTail: DeletedTail?
        var mentions = 0
        /// Whether a MESSAGE_ACK has come since the guild's last message. Its CHANNEL_UNREAD may wait for a recount.
        var wasAcknowledged = false

        var isUnread: Bool {
            if let deletedTail, newest <= deletedTail.upTo { deletedTail.newest > readMark } else { newest > readMark }
        }
    }

    /// The last list that it asked for.
    var wanted: [ChannelID] = []
    /// The list as of the last dispatch.
    var watched: [ChannelID] = []
    /// The lists that have no WATCH_ACK yet, by nonce.
    var requests: [Int: [ChannelID]] = [:]
    var lastNonce = 0
    /// The channel of which its user wants all messages.
    let notifying: (guild: GuildID, channel: ChannelID)?
    private(set) var badges = ChannelMap<Badge>()
    var roles: [GuildID: [RoleID]] = [:]
    /// The decision of each guild's last message that came. Forgotten when access changes.
    var lastMessages: [GuildID: Int] = [:]
    /// The version of the session's last numbered ack, and the channels of the acks that have come without a number since.
    var lastAck: (version: Int64, since: Set<ChannelID>)?

    init(_ number: Int, guilds: [ChatGuild]) {
        let guild = guilds[number % guilds.count]
        notifying = number.isMultiple(of: 3) ? (guild.id, guild.channels[0]) : nil
        for channel in guilds.flatMap(\.channels) { badges[channel] = Badge() }
    }
}
