import FluxCommands
import FluxCore

/// A channel's slow mode: how long ago each member wrote last. Bounded: entries that mean nothing any more are dropped; beyond
/// the capacity new writers are let through uncounted.
struct SlowmodeClock {
    static let sweepAt = 8_192
    static let capacity = 65_536

    /// In the node's milliseconds; negative for a message from before its start.
    private var last = BoundedTable<UserID, Int64>(sweepAt: sweepAt, capacity: capacity)

    /// - Throws: a 429 with the time to wait, if the user's last message was sent less than `seconds` ago.
    func check(_ user: UserID, seconds: Int, at now: UInt64) throws(APIError) {
        guard seconds > 0, let earlier = last.entries[user] else { return }
        let wait = earlier + Int64(seconds) * 1000 - Int64(now)
        if wait > 0 { throw .rateLimited(retryAfter: Double(wait) / 1000) }
    }

    /// A message of the user was taken, `age` milliseconds ago.
    mutating func began(_ user: UserID, seconds: Int, at now: UInt64, age: Int64 = 0) {
        guard seconds > 0,
            last.hasRoom(for: user, at: now, droppingWhere: { Int64(now) >= $0 + Int64(seconds) * 1000 })
        else { return }
        last.entries[user] = Int64(now) - age
    }

    /// The user's last message came to nothing.
    mutating func forget(_ user: UserID) { last.entries[user] = nil }
}
