import FluxCore
import OrderedCollections

/// Limits the size and the age of one loop's read caches (I8). The oldest is cleared first. A value without I/O.
struct ReadCacheBudget<Cache> {
    /// For all loops together.
    static var nodeBytes: Int { 64 << 20 }
    /// A name that changes on another node reaches no cache here, so none may live long.
    static var lifetimeMilliseconds: UInt64 { 30_000 }

    private let limit: Int
    private var entries: OrderedDictionary<ChannelID, (cache: Cache, bytes: Int, since: UInt64)> = [:]
    private(set) var bytes = 0

    init(limit: Int) { self.limit = limit }

    /// Notes a cache's new size. - Returns: the caches to clear, perhaps this one too.
    mutating func charge(_ cache: Cache, of id: ChannelID, bytes size: Int, at now: UInt64) -> [Cache] {
        bytes += size - (entries[id]?.bytes ?? 0)
        entries[id] = (cache, size, entries[id]?.since ?? now)
        return expire(at: now)
    }

    /// - Returns: the caches to clear.
    mutating func expire(at now: UInt64) -> [Cache] {
        var cleared: [Cache] = []
        for entry in entries.values {
            guard bytes > limit || entry.since + Self.lifetimeMilliseconds <= now else { break }
            bytes -= entry.bytes
            cleared.append(entry.cache)
        }
        if !cleared.isEmpty { entries.removeFirst(cleared.count) }
        return cleared
    }
}
