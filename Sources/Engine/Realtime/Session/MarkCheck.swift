import FluxCore
import FluxStore

/// The read mark that a client without `watch` shows after a manual ack in a guild.
///
/// Its own messages come in another stream than its acks, so Postgres may have stored the two in the opposite order.
///
/// A session reads the stored mark again after the person's own message is retracted, because the client has already
/// counted it as read (`Recount.checksMark`). A watching session remembers up to 20,000 marks that it has sent, to know
/// which channels its client shows as read.
struct MarkCheck {
    let channelID: ChannelID
    /// Nil if it is not known.
    private var shown: MessageID?
    /// The last dispatch that `shown` includes.
    private var sequence: UInt64

    init(_ ack: ReadAck, at sequence: UInt64) {
        (channelID, shown, self.sequence) = (ack.channelID, ack.messageID, sequence)
    }

    /// Follows the dispatches since the last call. - Returns: whether one of them may have moved the mark.
    mutating func follow(_ ring: ReplayRing, of userID: UserID) -> Bool {
        var hasMoved = false
        for number in exchange(&sequence, with: ring.lastSequence)..<ring.lastSequence {
            guard let event = ring.dispatch(after: number) else {
                (shown, hasMoved) = (nil, true)
                continue
            }
            guard let ack = Self.ack(in: event, of: userID), ack.channelID == channelID else { continue }
            shown = ack.isManual ? ack.messageID : shown.map { max($0, ack.messageID) }
            hasMoved = true
        }
        return hasMoved
    }

    /// The MESSAGE_ACK that gives the client the stored mark; nil if it has that.
    func correction(to stored: MentionCount) -> StreamEvent? {
        let mark = ReadMark(channelID: channelID, lastMessageID: stored.mark, markedCount: stored.count, version: 0)
        return stored.mark == shown ? nil : StreamEvent(kind: .messageAck, body: mark.event.body)
    }

    private static func ack(in event: StreamEvent, of userID: UserID) -> ReadAck? {
        if event.kind == .messageAck { return ReadAck(event.json) }
        guard event.kind == .messageCreate, event.mentioned?.author == userID, let id = event.messageID else {
            return nil
        }
        return event.json["channel_id"]?.snowflakeValue.map { ReadAck(channelID: $0, messageID: id) }
    }
}
