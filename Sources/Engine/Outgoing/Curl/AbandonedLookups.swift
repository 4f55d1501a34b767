import NIOConcurrencyHelpers
import NIOCore

/// Limits the lookups of users' names that have outlived their transfers (I8). At the limit, such a name counts as unknown.
///
/// Each keeps a thread of libcurl, which does not tell when that ends. So each counts for as long as the C library may try.
struct AbandonedLookups {
    static let shared = NIOLockedValueBox(AbandonedLookups())

    private static let limit = 256
    /// By default it asks three servers twice, and waits 5 s each time.
    private static let lifetime = TimeAmount.seconds(30)

    /// When the newest ones end, in order.
    private var ends: [NIODeadline] = []

    func hasRoom(at now: NIODeadline) -> Bool { ends.count < Self.limit || ends[0] <= now }

    mutating func add(at now: NIODeadline) {
        if ends.count == Self.limit { ends.removeFirst() }
        ends.append(now + Self.lifetime)
    }
}
