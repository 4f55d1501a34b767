import FluxCore
import FluxStore

/// What one session watches, and what decides which events of other channels it gets (protocol 10.7).
///
/// Nothing here grows with the channels that the session merely may view. Confined to the session's loop, and changed by its `WatchRouter`.
package final class WatchList {
    /// The most channels of a list.
    package static let limit = 100
    /// The most marks that are kept: as many as READY lists. Beyond that, the lowest is forgotten.
    static let markLimit = ReadStates.pageLimit

    /// In the client's order, each once. Access is checked at delivery, so any id may stand here.
    package internal(set) var channels: [ChannelID]
    /// By guild; only where the person wants all messages of some channel.
    var rules: [GuildID: NotificationRule] = [:]
    /// One for each subscription to a guild.
    var guilds: [GuildID: WatchedGuild] = [:]
    /// The read marks that the client has been sent since READY, whose own marks may be higher.
    var marks: [ChannelID: MessageID] = [:]

    package init(_ channels: [ChannelID]) { self.channels = Self.distinct(channels) }

    /// Moves a read mark as the client does: only forward, unless by hand. - Returns: the mark.
    @discardableResult
    func mark(_ id: MessageID, in channel: ChannelID, isManual: Bool = false) -> MessageID {
        if marks[channel] == nil, marks.count >= Self.markLimit, let oldest = marks.min(by: { $0.value < $1.value }) {
            marks[oldest.key] = nil
        }
        let mark = isManual ? id : max(id, marks[channel] ?? id)
        marks[channel] = mark
        return mark
    }

    func hasRead(_ id: MessageID, in channel: ChannelID) -> Bool { marks[channel].map { $0 >= id } ?? false }

    static func distinct(_ channels: [ChannelID]) -> [ChannelID] {
        var seen: Set<ChannelID> = []
        return channels.filter { seen.insert($0).inserted }
    }

    /// In an order that does not depend on hashing, so that a simulation repeats.
    var orderedGuilds: [WatchedGuild] { guilds.values.sorted { $0.id < $1.id } }
}

/// A watching session's part in one guild on one loop.
final class WatchedGuild: Hashable {
    /// The most acks that are kept until the guild's snapshot is here.
    static let earlyAckLimit = 256

    let id: GuildID
    let list: WatchList
    let index: WatchIndex
    /// Nil once it has ended.
    var subscription: Subscription?
    var roles: [RoleID] = []
    /// Whether it has lost a role on this loop.
    var hasLostRole = false
    /// Whether the guild came without its members.
    var isLarge = false
    /// Below the ids of all messages since the member joined.
    var joinedAt = MessageID(0)
    /// Its number in `index`, which grows with each that goes live; 0 until then.
    var number: UInt64 = 0
    /// `WatchIndex.newest` when it went live. Its list has every mark that is later.
    var liveAfter = MessageID(0)
    /// The channels that have come into view and wait for the search for read marks; nil stands for all.
    var revealed: Set<ChannelID>? = []
    /// The last delivery that reached it, so that none reaches it twice.
    var lastDelivery: UInt64 = 0
    /// The channels in whose `ChannelActivity.armed` it may be.
    var armedIn: Set<ChannelID> = []
    /// Until it is live: the channels that its client shows as unread, once it has heard of the messages up to an id.
    var shownUnread: [ChannelID: MessageID] = [:]
    /// The acks that came before the guild's snapshot.
    var earlyAcks: [ReadAck] = []
    var recounts: [ChannelID: Recount] = [:]
    /// A count from Postgres may already include the messages up to this one, though their events are still to come.
    var countedUpTo = MessageID(0)
    /// The channels whose retracted ids it brought to this loop. `sees` does not know a thread before its next event.
    var arrivedWithRetractions: Set<ChannelID> = []

    init(_ subscription: Subscription, list: WatchList, index: WatchIndex) {
        id = subscription.key.id
        self.subscription = subscription
        self.list = list
        self.index = index
    }

    var isLive: Bool { number != 0 && subscription != nil }

    /// Whether it waits for its snapshot, or for what it missed during a move. Its access is not known then.
    var isBuffering: Bool { if case .buffering? = subscription?.phase { true } else { false } }

    func mayView(_ channel: ChannelID) -> Bool { subscription?.visibility?.contains(channel) ?? false }

    /// The same, also for a thread whose last event the loop has seen.
    func sees(_ channel: ChannelID) -> Bool { mayView(channel) || index.channels[channel]?.isVisible(to: self) == true }

    /// Whether an ack is known to be of this guild.
    func has(_ ack: ReadAck) -> Bool { ack.guildID == id || sees(ack.channelID) || recounts[ack.channelID] != nil }

    /// Whether it gets the joins, changes and departures of other members. In a large guild they would cost as much as messages.
    var hearsMembers: Bool { !isLarge || list.channels.contains(where: mayView) }

    func isMentioned(by mentioned: Mentioned) -> Bool {
        subscription.map { mentioned.includes($0.subscriber.userID, roles: roles) } ?? false
    }

    /// The member may have lost a private thread, whose readers only the owner knows (I7).
    func doubtThreads() {
        for channel in recounts.keys {
            recounts[channel]?.isReader = false
            recounts[channel]?.checkedUpTo = nil
        }
    }

    static func == (one: WatchedGuild, other: WatchedGuild) -> Bool { one === other }
    func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self)) }
}

extension Sequence<WatchedGuild> {
    /// In an order that does not depend on hashing.
    var byNumber: [WatchedGuild] { sorted { $0.number < $1.number } }
}

/// What a guild's snapshot tells about a watching session's member.
package struct WatchOpening {
    package enum Arrival {
        /// With the seq at which READY has looked at each deleted tail.
        case withReady(tailHeads: [ChannelID: SequenceNumber])
        /// With the marks that READY showed, if it listed the guild.
        case later(shownMarks: [ChannelID: MessageID]?)
    }

    var roles: [RoleID]
    /// Whether the guild came without its members.
    var isLarge: Bool
    var mentions = GuildMentions()
    /// The epoch of the snapshot.
    var epoch: Epoch = 0
    var arrival = Arrival.withReady(tailHeads: [:])
    var readStates: [ReadState]?
    /// Their counts may include the messages up to this one, though they are after the snapshot.
    var countedUpTo = MessageID(0)
    /// The threads whose badges are not known. Some may be hidden.
    var outdated: [ChannelID] = []
}

extension WatchOpening {
    package init(_ id: GuildID, _ guild: GuildOpening, _ badges: OpeningBadges, _ arrival: Arrival) {
        self.init(
            roles: guild.roles, isLarge: guild.hasLazyMembers, mentions: guild.mentions, epoch: guild.position.epoch,
            arrival: arrival, readStates: badges.states[id]?.map(\.state) ?? [],
            countedUpTo: badges.countedUpTo[id] ?? MessageID(0), outdated: badges.outdated[id] ?? [])
        // Only READY lists them.
        if case .later = arrival { outdated += badges.unreadThreads[id]?.map(\.state.channelID) ?? [] }
    }
}

/// A read state as a client was told it.
package struct ReadAck: Equatable {
    package var channelID: ChannelID
    package var messageID: MessageID
    package var mentionCount: Int
    package var isManual: Bool
    /// Nil in a DM.
    var guildID: GuildID?

    package init(channelID: ChannelID, messageID: MessageID, mentionCount: Int = 0, isManual: Bool = false) {
        self.channelID = channelID
        self.messageID = messageID
        self.mentionCount = mentionCount
        self.isManual = isManual
    }

    /// Reads a MESSAGE_ACK.
    init?(_ body: JSON) {
        guard let channelID = body["channel_id"]?.snowflakeValue else { return nil }
        let messageID = body["message_id"]?.snowflakeValue ?? MessageID(0)
        self.init(
            channelID: channelID, messageID: messageID, mentionCount: body["mention_count"]?.intValue ?? 0,
            isManual: body["manual"] == true)
        guildID = body["guild_id"]?.snowflakeValue
    }
}
