import DequeModule
import FluxCore

/// Tells a session that opens how a guild's mentions differ from those in Postgres and in `MentionCache`.
package struct MentionChanges {
    /// The changes that are published but not committed, in the order of the lane, whose limits bound them.
    private(set) var pending: Deque<(head: ChannelHead, concerned: Mentioned)> = []
    /// Grows when the stored mentions of a role or of everyone may have changed.
    var version: UInt64 = 0

    package mutating func published(_ kind: EventKind, at head: ChannelHead, _ mentioned: Mentioned?) {
        let rewrites = kind == .messageDelete || kind == .messageDeleteBulk || kind == .channelHistoryUpdate
        pending.append((head, mentioned?.whenDeleted ?? Mentioned(everyone: rewrites)))
    }

    /// A change is committed, or never will be.
    package mutating func settled(_ sequence: SequenceNumber, in id: ChannelID) {
        let index = pending.firstIndex { $0.head.sequence == sequence && $0.head.channelID == id }
        if let index, pending.remove(at: index).concerned.everyone { version += 1 }
    }
}
