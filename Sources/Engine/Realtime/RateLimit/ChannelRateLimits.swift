import FluxCommands
import FluxCore

/// The limits of one channel. They live in the channel, so that they hold however a caller comes and on whichever node.
/// Bounded: windows that are over are dropped; beyond the capacity new ones are not counted.
struct ChannelRateLimits {
    static let sweepAt = 4_096
    static let capacity = 65_536

    private struct Key: Hashable {
        var bucket: ChannelBucket
        var userID: UserID
    }

    private let rules: () -> [ChannelBucket: RateWindow.Rule]
    private var windows = BoundedTable<Key, RateWindow>(sweepAt: sweepAt, capacity: capacity)

    /// - Parameter rules: read at each use, as they may change; a bucket without one is not limited.
    init(_ rules: @autoclosure @escaping () -> [ChannelBucket: RateWindow.Rule]) { self.rules = rules }

    /// Takes one use; nil where nothing is limited.
    mutating func take(_ bucket: ChannelBucket, by userID: UserID, at now: UInt64) -> RateWindow.Decision? {
        guard let rule = rules()[bucket] else { return nil }
        return windows.take(rule, for: Key(bucket: bucket, userID: userID), at: now)
    }
}
