import FluxCore
import FluxStore

/// How far a user has read in one channel (protocol 9.2).
package struct ReadMark: Sendable, Equatable {
    var channelID: ChannelID
    var lastMessageID: MessageID
    /// Mentions marked as unread by hand.
    var markedCount = 0
    /// Grows with each change. An ack's is above those of all earlier acks of the user.
    var version: Int64
    /// The version of the channel's last manual ack, or 0.
    var rewoundAt: Int64 = 0

    /// Whether it was set by hand, perhaps backwards.
    var isManual: Bool { rewoundAt == version }
}
