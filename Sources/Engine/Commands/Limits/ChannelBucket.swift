/// A rate limit bucket per person and channel (protocol 3.6).
public enum ChannelBucket: UInt8, Sendable, CaseIterable {
    case messageCreate = 1
    case messageChange = 2
    case bulkDelete = 3
    case reaction = 4
    case typing = 5
    /// Counted for the channel as a whole, from its stored crossposts.
    case crosspost = 6
}
