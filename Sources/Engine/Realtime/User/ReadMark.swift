import FluxCore
import FluxStore

/// How far a user has read in one channel (protocol 9.2).
package struct ReadMark: Sendable, Equatable {
    var channelID: ChannelID
    var lastMessageID: MessageID
    /// Mentions marked as unread by hand.
    var markedCount: Int
    /// Grows with each change, so that clients and the store know which is later. It is at least the time of the change in
    /// milliseconds, so that a session can tell what has changed since it opened. It is also at least the message's time,
    /// so that it outranks the marks of earlier own messages whatever the clocks say.
    var version: Int64
    /// Whether an own message has set it. Only the sessions that have missed the message are told.
    var isSilent: Bool
    /// Whether it was set by hand, perhaps backwards.
    var isManual: Bool
    /// The version at which this actor last set it by hand, or 0.
    var rewoundAt: Int64 = 0
}
