/// Entries that run out, in bounded memory: windows and times of which nothing is lost when they are over.
///
/// Those that are over are dropped when the number has doubled since the last sweep, so the cost per entry is constant. With more
/// than half of the capacity in use that would not hold, and it is swept once a second at most. At the capacity there is no room
/// for new keys; forgetting an entry that is not over would lift a limit.
///
/// It is inlinable, so that the limits of each message are compiled for their key.
public struct BoundedTable<Key: Hashable, Value> {
    /// The least time between two sweeps of a table that is nearly full, in milliseconds.
    public static var interval: UInt64 { 1_000 }

    /// A new key is put in only after `hasRoom`.
    public var entries: [Key: Value] = [:]

    private let sweepAt: Int
    private let capacity: Int
    @usableFromInline var sweepAbove: Int
    private var sweepsAgainAt: UInt64 = 0

    /// - Parameters:
    ///   - sweepAt: with fewer entries nothing is swept.
    ///   - capacity: the most entries.
    public init(sweepAt: Int, capacity: Int) {
        self.sweepAt = sweepAt
        self.capacity = capacity
        sweepAbove = min(sweepAt, capacity)
    }

    /// Whether there is, or can be, an entry for a key.
    /// - Parameters:
    ///   - now: milliseconds of a clock that does not go back.
    ///   - isOver: whether nothing is lost by forgetting an entry.
    @inlinable
    public mutating func hasRoom(for key: Key, at now: UInt64, droppingWhere isOver: (Value) -> Bool) -> Bool {
        entries.count < sweepAbove || entries[key] != nil || makeRoom(at: now, droppingWhere: isOver)
    }

    @usableFromInline
    mutating func makeRoom(at now: UInt64, droppingWhere isOver: (Value) -> Bool) -> Bool {
        if now >= sweepsAgainAt {
            entries = entries.filter { !isOver($0.value) }
            sweepAbove = min(capacity, max(sweepAt, entries.count * 2))
            sweepsAgainAt = entries.count * 2 > capacity ? now + Self.interval : 0
        }
        return entries.count < capacity
    }
}

extension BoundedTable where Value == RateWindow {
    /// Takes one use of a key's window. Without room it is let through uncounted: refusing would punish a caller who has done nothing.
    @inlinable
    public mutating func take(_ rule: RateWindow.Rule, for key: Key, at now: UInt64) -> RateWindow.Decision {
        guard hasRoom(for: key, at: now, droppingWhere: { $0.isOver(at: now) }) else {
            var window = RateWindow()
            return window.take(rule, at: now)
        }
        return entries[key, default: RateWindow()].take(rule, at: now)
    }
}

extension BoundedTable: Sendable where Key: Sendable, Value: Sendable {}
