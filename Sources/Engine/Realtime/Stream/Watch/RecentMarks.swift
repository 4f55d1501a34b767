import FluxCluster
import FluxCommands
import FluxCore

/// A session's latest acks and own messages. They say how far its person has read when one of these messages is retracted.
///
/// Postgres cannot say that, because read states are written behind. It is asked only where nothing is left here.
struct RecentMarks: Sendable, Equatable {
    /// For acks and for own messages each, so that a burst of one kind does not push out the other.
    static let limit = 32

    enum Cause { case ack, manualAck, ownMessage }

    fileprivate struct Entry: Equatable {
        let channelID: ChannelID
        let messageID: MessageID
        let isOwnMessage: Bool
    }

    private var entries: [Entry] = []

    mutating func append(_ id: MessageID, in channel: ChannelID, by cause: Cause) {
        let entry = Entry(channelID: channel, messageID: id, isOwnMessage: cause == .ownMessage)
        if cause == .manualAck { entries.removeAll { $0.channelID == channel } }
        if cause == .ack {
            // No retraction goes back beyond an ack.
            entries.removeAll { $0 == entry || $0.channelID == channel && $0.messageID < id }
        }
        guard entry != entries.last else { return }
        let isAlike = { (other: Entry) in other.isOwnMessage == entry.isOwnMessage }
        if entries.count(where: isAlike) >= Self.limit, let oldest = entries.firstIndex(where: isAlike) {
            entries.remove(at: oldest)
        }
        entries.append(entry)
    }

    /// Their marks may not be stored yet. Many may have followed a lost one while its owner was being replaced.
    var ownMessages: [SentMark] {
        entries.filter(\.isOwnMessage).map { SentMark(channelID: $0.channelID, messageID: $0.messageID) }
    }

    /// Forgets an own message. An ack of it stays. - Returns: the channel's mark without it; nil if that is not known.
    mutating func retract(_ id: MessageID, in channel: ChannelID) -> MessageID? {
        entries.removeAll { $0 == Entry(channelID: channel, messageID: id, isOwnMessage: true) }
        return entries.lazy.filter { $0.channelID == channel }.map(\.messageID).max()
    }
}

extension RecentMarks: WireCodable {
    func encode(to writer: inout WireWriter) { writer.list(entries) }

    init(from reader: inout WireReader) throws(WireError) {
        entries = try reader.list(of: Entry.self).suffix(2 * Self.limit)
    }
}

extension RecentMarks.Entry: WireCodable {
    func encode(to writer: inout WireWriter) {
        writer.value(channelID)
        writer.value(messageID)
        writer.bool(isOwnMessage)
    }

    init(from reader: inout WireReader) throws(WireError) {
        self.init(channelID: try reader.value(), messageID: try reader.value(), isOwnMessage: try reader.bool())
    }
}
