import FluxCore

/// A message that was said before its channel was served here.
public struct ImportedMessage: Sendable {
    /// As it is to be read. Its `seq` and `epoch` are given when it is written.
    public var message: Message
    /// In the order in which their emoji came.
    public var reactions: [ReactionSet]
    /// When somebody pinned it.
    public var pinnedAt: Timestamp?

    public init(_ message: Message, reactions: [ReactionSet] = [], pinnedAt: Timestamp? = nil) {
        self.message = message
        self.reactions = reactions
        self.pinnedAt = pinnedAt
    }
}

/// Writes what was said in a channel before it came here: numbers the messages, from the oldest on, as if they had been said
/// here one after the other.
///
/// As with ``Provision``, the channel must be new, and nobody may be served in it yet: what is written here passes no owner.
/// A long past is written in pieces, each in a transaction of its own.
public struct HistoryWriter: Sendable {
    /// The first that any owner has: every later event of the channel is of this epoch or a greater one.
    private static let epoch: Epoch = 1

    private let channelID: ChannelID
    /// The number and the id of the last message that was written.
    private var last = (seq: SequenceNumber(0), id: MessageID(0))
    private var lastPinAt: Timestamp?

    /// - Parameter newest: the last message that an interrupted writer has stored.
    public init(of channelID: ChannelID, after newest: Message? = nil) {
        self.channelID = channelID
        if let newest { last = (newest.seq, newest.id) }
    }

    /// The statements that write the next messages.
    /// - Parameter messages: of this channel, by growing ids.
    /// - Throws: ``StoreError/invalid(_:)`` where they are not; then nothing has changed.
    public mutating func write(_ messages: [ImportedMessage]) throws(StoreError) -> [Statement] {
        var next = last
        var rows: [MessageRow] = []
        for var past in messages {
            guard past.message.channelID == channelID, past.message.id > next.id else {
                throw .invalid("message \(past.message.id) does not follow \(next.id) in channel \(channelID)")
            }
            next = (next.seq + 1, past.message.id)
            (past.message.seq, past.message.epoch) = (next.seq, Self.epoch)
            rows.append(MessageRow(past.message))
        }
        guard !rows.isEmpty else { return [] }
        last = next
        var statements = [LaneStatements.insertMessages(rows)]
        let reactions = messages.flatMap(\.reactionRows)
        if !reactions.isEmpty { statements.append(LaneStatements.addReactions(reactions)) }
        for past in messages {
            guard let pinnedAt = past.pinnedAt else { continue }
            statements.append(.pin(past.message.id, channelID: channelID, at: pinnedAt))
            lastPinAt = max(lastPinAt ?? pinnedAt, pinnedAt)
        }
        if let lastPinAt { statements.append(.setLastPin(lastPinAt, channelID: channelID)) }
        return statements
    }
}

extension ImportedMessage {
    /// A reaction's number puts its emoji in order. These stand below all that events of the channel will give.
    var reactionRows: [ReactionFold.Addition] {
        reactions.enumerated().flatMap { position, set in
            set.userIDs.map { userID in
                ReactionFold.Addition(
                    key: ReactionFold.Key(
                        channelID: message.channelID, messageID: message.id, userID: userID, emoji: set.emoji.key),
                    animated: set.emoji.animated, seq: SequenceNumber(position - reactions.count))
            }
        }
    }
}
