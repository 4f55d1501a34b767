import FluxCore
import FluxStore

extension StreamEvent {
    /// What decides whether a watching session gets an event of a guild.
    enum Topic: Equatable {
        /// It happens inside a channel or a thread.
        case channel(ChannelID)
        /// A member comes, changes or goes.
        case member
        /// Everybody in its audience gets it.
        case other
    }

    /// May parse the body, so it is asked only on loops where somebody watches the guild.
    var topic: Topic {
        switch kind {
        case .guildMemberAdd, .guildMemberUpdate, .guildMemberRemove:
            return audience == .everyone ? .member : .other
        case .messageCreate, .messageUpdate, .messageDelete, .messageDeleteBulk, .messageReactionAdd,
            .messageReactionRemove, .messageReactionRemoveAll, .messageReactionRemoveEmoji, .messagePollVoteAdd,
            .messagePollVoteRemove, .typingStart, .channelPinsUpdate, .channelHistoryUpdate, .channelRollback:
            guard let parent = audience.channel else { return .other }
            if case .log(let head, _, _)? = mark { return .channel(head.channelID) }
            // A thread's audience names only its parent.
            return .channel(json["channel_id"]?.snowflakeValue ?? parent)
        default:
            return .other
        }
    }

    var json: JSON { (try? JSON.parse(body)) ?? .null }

    /// The message that it creates, changes or deletes; nil if there are several.
    var messageID: MessageID? {
        if case .log(_, _, let id?)? = mark { return id }
        return json["id"]?.snowflakeValue
    }

    /// The newest of the messages that it deletes.
    var newestDeleted: MessageID? {
        kind == .messageDeleteBulk ? json.elements("ids").compactMap(\.snowflakeValue).max() : messageID
    }

    /// Whether it says that the user has blocked or unblocked somebody.
    var changesBlock: Bool {
        (kind == .relationshipAdd || kind == .relationshipRemove) && json["type"]?.intValue == 2
    }

    /// The head that Postgres must have reached to know of this event.
    func head(in channel: ChannelID) -> ChannelHead {
        if case .log(let head, _, _)? = mark { head } else { .start(of: channel) }
    }

    /// CHANNEL_UNREAD. - Parameter isFollowedArchive: whether it is an archived thread that the client should hold.
    static func unread(_ newest: MessageID, in channel: ChannelID, of guild: GuildID, isFollowedArchive: Bool = false)
        -> StreamEvent
    {
        about(channel, of: guild, .channelUnread) {
            $0.field("last_message_id", newest)
            if isFollowedArchive { $0.field("followed", true) }
        }
    }

    /// CHANNEL_UNREAD, for a channel that ends in deleted messages.
    static func unread(_ tail: DeletedTail, in channel: ChannelID, of guild: GuildID?, isFollowedArchive: Bool = false)
        -> StreamEvent
    {
        about(channel, of: guild, .channelUnread) {
            tail.writeFields(to: &$0)
            if isFollowedArchive { $0.field("followed", true) }
        }
    }

    /// MENTIONS_UPDATE.
    static func mentions(_ count: Int, after mark: MessageID, in channel: ChannelID, of guild: GuildID?) -> StreamEvent
    {
        about(channel, of: guild, .mentionsUpdate) {
            $0.field("message_id", mark)
            $0.field("mention_count", count)
        }
    }

    /// WATCH_ACK.
    static func watching(_ heads: [ChannelHead], nonce: String?) -> StreamEvent {
        var writer = JSONWriter()
        writer.beginObject()
        if let nonce { writer.field("nonce", nonce) }
        writer.key("channels")
        writer.beginArray()
        for head in heads {
            writer.beginObject()
            writer.field("id", head.channelID)
            writer.field("last_seq", head.sequence)
            writer.field("epoch", head.epoch)
            writer.endObject()
        }
        writer.endArray()
        writer.endObject()
        return StreamEvent(kind: .watchAck, body: writer.bytes)
    }

    private static func about(
        _ channel: ChannelID, of guild: GuildID?, _ kind: EventKind, _ fields: (inout JSONWriter) -> Void
    ) -> StreamEvent {
        var writer = JSONWriter()
        writer.beginObject()
        writer.field("guild_id", guild)
        writer.field("channel_id", channel)
        fields(&writer)
        writer.endObject()
        return StreamEvent(kind: kind, body: writer.bytes)
    }
}

extension ChannelHead {
    /// Before the channel's first event.
    static func start(of channel: ChannelID) -> ChannelHead { ChannelHead(channelID: channel, sequence: 0, epoch: 0) }

    /// Reads a channel object; nil if it never had a message.
    init?(ofUsed channel: JSON) {
        guard let id = channel["id"]?.snowflakeValue, channel["last_message_id"]?.snowflakeValue != nil else {
            return nil
        }
        self.init(
            channelID: id, sequence: SequenceNumber(channel["last_seq"]?.intValue ?? 0),
            epoch: Epoch(channel["epoch"]?.intValue ?? 0))
    }
}

extension EventKind {
    /// Whether only sessions that watch channels get it.
    var isOfBadge: Bool { self == .mentionsUpdate || self == .channelUnread }
}

extension DeletedTail {
    func writeFields(to writer: inout JSONWriter) {
        writer.field("last_message_id", newest)
        writer.field("deleted_up_to", upTo)
    }
}
