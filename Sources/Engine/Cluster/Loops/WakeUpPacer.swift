import NIOCore

/// Decides when a thread polls its queue instead of being woken for each item. A value without I/O.
///
/// A wake-up costs more than most items. So a queue that gets two or more items in each `interval` is polled once in it.
/// A lone item, or a short burst, never waits.
///
/// A link's connection for events uses it, and so does each loop of a node with more than two loops.
struct WakeUpPacer {
    /// The longest that an item waits.
    static let interval = TimeAmount.milliseconds(8)
    /// How many items above that rate it takes to begin polling.
    static let burst: Int64 = 16
    private static let timePerItem = interval.nanoseconds / 2

    /// A leaky bucket, as the time at which it is empty.
    private var emptyAt = NIODeadline.distantPast

    mutating func add(_ count: Int, at now: NIODeadline) {
        let full = now + .nanoseconds(Self.timePerItem * Self.burst * 2)
        emptyAt = min(full, max(emptyAt, now) + .nanoseconds(Self.timePerItem * Int64(count)))
    }

    /// Nil if the next item should wake the thread. All queues are polled at the same moments, so those of a thread share a wake-up.
    func nextPoll(after now: NIODeadline) -> NIODeadline? {
        guard emptyAt > now + .nanoseconds(Self.timePerItem * Self.burst) else { return nil }
        let interval = UInt64(Self.interval.nanoseconds)
        return .uptimeNanoseconds((now.uptimeNanoseconds / interval + 1) * interval)
    }
}
