import FluxCore

/// The limits on people that an operator may change while the node runs.
public struct ChatRules: Sendable {
    /// Characters of a message.
    public var messageLength = MessageLimits.content
    /// For how many seconds a deleted channel, thread or role can be restored. With 0 it is purged at once.
    package var restoreSeconds: Int64 = 0
    /// Rate limits per person and channel (protocol 3.6); a bucket without a rule is not limited.
    public var channelLimits: [ChannelBucket: RateWindow.Rule] = [:]
    /// Presence changes of one session; further ones are dropped.
    public var presenceChanges = RateWindow.Rule(tokens: 5, seconds: 20)

    public init() {}
}
