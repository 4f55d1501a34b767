import FluxCluster
import FluxCore

/// An operation on a person's reminders (docs/api/scheduling.md).
public enum ReminderOperation: Sendable, Equatable {
    /// Answered with those that have fired, the newest first.
    case list
    /// Bookmarks a message that the person can read. Body: `due_at`; null ends the reminder.
    case set(ChannelID, MessageID)
    /// Fires the pending reminder of a subject, if it is due.
    case fire(Snowflake)
    case dismiss(Snowflake)

    var isRecorded: Bool {
        switch self {
        case .list, .fire: false
        case .set, .dismiss: true
        }
    }
}

extension ReminderOperation: WireCodable {
    public func encode(to writer: inout WireWriter) {
        switch self {
        case .list: writer.variant(1)
        case .set(let channelID, let messageID): writer.variant(2, channelID, messageID)
        case .fire(let id): writer.variant(3, id)
        case .dismiss(let id): writer.variant(4, id)
        }
    }

    public init(from reader: inout WireReader) throws(WireError) {
        switch try reader.byte() {
        case 1: self = .list
        case 2: self = .set(try reader.value(), try reader.value())
        case 3: self = .fire(try reader.value())
        case 4: self = .dismiss(try reader.value())
        case let other: throw .unknownCase(UInt64(other))
        }
    }
}
