import FluxCore

/// A read state as it is stored.
public struct StoredReadState: Sendable, Equatable {
    public var state: ReadState
    /// The guild of the channel; nil of a DM.
    public var guildID: GuildID?
    /// The count that the person's client supplied when it marked the channel unread by hand.
    public var markedCount: Int
    public var version: Int64
    /// The version of the last manual ack, or 0. Only `UserLoading` reads it.
    package var rewoundAt: Int64 = 0
    /// Where the channel itself stands.
    public var head = LogHead()
    package var hasHead = true
    public var lastPinAt: Timestamp?
    /// Whether the channel's last message is unread and deleted.
    package var hasDeletedTail = false
    /// Only `ReadStates.find` sets these three, and only for a thread. A closed one is private, and the person has not joined it.
    package var parentID: ChannelID?
    package var isArchived = false
    package var isClosed = false
}

extension StoredReadState {
    /// A read state without mentions and head.
    package init(of userID: UserID, in channelID: ChannelID, mark: MessageID, guildID: GuildID?) {
        let state = ReadState(userID: userID, channelID: channelID, lastMessageID: mark, updatedAt: mark.timestamp)
        self.init(state: state, guildID: guildID, markedCount: 0, version: 0)
        hasHead = false
    }

    /// Nil if the channel has a message after the mark.
    package init?(of userID: UserID, ifRead channel: Channel, mark: MessageID?) {
        guard channel.lastMessageID ?? MessageID(0) <= mark ?? MessageID(0) else { return nil }
        self.init(of: userID, in: channel.id, mark: mark ?? MessageID(0), guildID: channel.guildID)
        head = LogHead(seq: channel.lastSeq, epoch: channel.epoch, lastMessageID: channel.lastMessageID)
        (lastPinAt, hasHead) = (channel.lastPinAt, true)
    }

    /// Whether READY lists a guild's channel.
    package var hasMarkOrCount: Bool { version > 0 || state.lastMessageID > MessageID(0) || state.mentionCount > 0 }

    /// The entry of READY's `read_state`.
    package func encoded() -> [UInt8] {
        JSONWriter.encode {
            state.write(
                to: &$0, lastPinAt: lastPinAt, lastSeq: hasHead ? head.seq : nil, epoch: hasHead ? head.epoch : nil)
        }
    }

    package init(_ state: ReadState, version: Int64, rewoundAt: Int64) {
        self.init(state: state, markedCount: state.mentionCount, version: version, rewoundAt: rewoundAt)
    }
}
