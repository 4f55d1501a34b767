import FluxCommands
import NIOConcurrencyHelpers
import NIOCore

/// Counts calls in this process, in a `BoundedTable` for each shard.
public final class LocalRateLimiter: RateLimiter {
    private static let shardCount = 16
    private let shards: [NIOLockedValueBox<BoundedTable<RateLimitKey, RateWindow>>]
    private let milliseconds: @Sendable () -> UInt64

    /// Makes a limiter that remembers at most `capacity` windows and takes its time from `milliseconds`, a clock that does
    /// not go back.
    public init(
        capacity: Int = 1 << 18,
        milliseconds: @escaping @Sendable () -> UInt64 = { NIODeadline.now().uptimeNanoseconds / 1_000_000 }
    ) {
        shards = (0..<Self.shardCount).map { _ in
            NIOLockedValueBox(BoundedTable(sweepAt: 1_024, capacity: max(1, capacity / Self.shardCount)))
        }
        self.milliseconds = milliseconds
    }

    public func take(
        _ key: RateLimitKey, rule: RateWindow.Rule,
        then completion: @escaping @Sendable (RateWindow.Decision) -> Void
    ) {
        let now = milliseconds()
        let index = Int(UInt(bitPattern: key.hashValue) % UInt(Self.shardCount))
        completion(shards[index].withLockedValue { $0.take(rule, for: key, at: now) })
    }

    /// How many windows are remembered.
    var count: Int { shards.reduce(0) { $0 + $1.withLockedValue(\.entries.count) } }
}
