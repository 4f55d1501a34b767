import FluxCore

/// A message that was deleted, and the number of the event that says so.
public struct MessageDeletion: Sendable, Hashable {
    public var channelID: ChannelID
    public var messageID: MessageID
    public var seq: SequenceNumber
}
