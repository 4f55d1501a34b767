import NIOCore

/// Bounds the output that all connections of one loop hold behind full sockets (I8). A value without I/O and without a clock.
///
/// A connection is counted only while its socket takes nothing, so one that keeps up is never in here. Above the limit, those that
/// have waited for `patience` go first, so that they cannot crowd out clients that read. Among equals the largest goes first.
///
/// Each loop has an equal share of `limits.send_memory`, which a single connection may exceed.
struct SendBudget<Connection: AnyObject> {
    /// Longer than a client on a poor network needs for one write.
    static var patience: TimeAmount { .seconds(5) }

    /// In bytes.
    let limit: Int
    private(set) var byteCount = 0
    private var waiting: [ObjectIdentifier: (connection: Connection, byteCount: Int, since: NIODeadline)] = [:]

    init(limit: Int) { self.limit = limit }

    /// A single connection may hold more than the limit, so that no event is too large to be sent.
    var isExceeded: Bool { byteCount > limit && waiting.count > 1 }

    /// The connection's socket is full, and it holds this much now.
    mutating func hold(_ count: Int, for connection: Connection, at now: NIODeadline) {
        let former = waiting[ObjectIdentifier(connection)]
        waiting[ObjectIdentifier(connection)] = (connection, count, former?.since ?? now)
        byteCount += count - (former?.byteCount ?? 0)
    }

    /// Its socket has taken the write, or it is closed.
    mutating func release(_ connection: Connection) {
        guard !waiting.isEmpty else { return }
        byteCount -= waiting.removeValue(forKey: ObjectIdentifier(connection))?.byteCount ?? 0
    }

    /// - Returns: the connections to close, which count no longer.
    mutating func takeExcess(at now: NIODeadline) -> [Connection] {
        guard isExceeded else { return [] }
        var ranked = waiting.values.map {
            (rank: ($0.since + Self.patience <= now ? 1 : 0, $0.byteCount), connection: $0.connection)
        }
        ranked.sort { $0.rank > $1.rank }
        var excess: [Connection] = []
        // It frees an eighth more, so that the next write does not sort them all again.
        for (_, connection) in ranked.dropLast() where byteCount > limit - limit / 8 {
            release(connection)
            excess.append(connection)
        }
        return excess
    }
}
