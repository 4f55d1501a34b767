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
    /// The number and the id of the newest message.
    package internal(set) var last: (seq: SequenceNumber, id: MessageID)?
    package internal(set) var first: (id: MessageID, authorID: UserID)?
    private var lastPinAt: Timestamp?

    public init(of channelID: ChannelID) { self.channelID = channelID }

    /// Counts the next message, and returns its number. Throws `.invalid` unless its id is above all earlier ones.
    package mutating func number(_ id: MessageID, by authorID: UserID) throws(StoreError) -> SequenceNumber {
        let (seq, lastID) = last ?? (0, MessageID(0))
        guard id > lastID else { throw .invalid("message \(id) does not follow \(lastID) in channel \(channelID)") }
        first = first ?? (id, authorID)
        last = (seq + 1, id)
        return seq + 1
    }

    /// The statements that write the next messages.
    /// - Parameter messages: of this channel, by growing ids.
    /// - Throws: ``StoreError/invalid(_:)`` where they are not; then nothing has changed.
    public mutating func write(_ messages: [ImportedMessage]) throws(StoreError) -> [Statement] {
        guard !messages.isEmpty else { return [] }
        var (next, numbered) = (self, messages)
        for (index, past) in messages.enumerated() {
            guard past.message.channelID == channelID else {
                throw .invalid("message \(past.message.id) is not of channel \(channelID)")
            }
            numbered[index].message.seq = try next.number(past.message.id, by: past.message.authorID)
        }
        self = next
        lastPinAt = (messages.map(\.pinnedAt) + [lastPinAt]).compactMap(\.self).max()
        return Self.insert(numbered) + (lastPinAt.map { [.setLastPin($0, channelID: channelID)] } ?? [])
    }

    /// The statements that store numbered messages of any channels, with their reactions and pins. None may be stored already.
    package static func insert(_ messages: [ImportedMessage]) -> [Statement] {
        guard !messages.isEmpty else { return [] }
        let rows = messages.map { past in
            var message = past.message
            message.epoch = epoch
            return MessageRow(message)
        }
        var statements = [LaneStatements.insertNewMessages(rows)]
        let reactions = messages.flatMap(\.reactionRows)
        if !reactions.isEmpty { statements.append(LaneStatements.addReactions(reactions)) }
        for past in messages {
            guard let pinnedAt = past.pinnedAt else { continue }
            statements.append(.pin(past.message.id, channelID: past.message.channelID, at: pinnedAt))
        }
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
