/// Tells whether a node's connections can do their work, which one good connection does not prove.
///
/// A connection that waits is stuck if its backend waits for the network too. A lock, a slow disk or a long query would hold up every
/// other node as well, so none of them counts.
package final class ConnectionWatch: Sendable {
    private struct State {
        /// By the process id of the backend: since when nothing has arrived.
        var silent: [Int32: ContinuousClock.Instant] = [:]
        /// By application name: why the last attempt to connect failed.
        var refused: [String: String] = [:]
    }

    private let state = Locked(State())

    package init() {}

    /// - Parameter since: nil once something has arrived, or the call has ended.
    func note(backend: Int32, silentSince since: ContinuousClock.Instant?) {
        state.withLock { $0.silent[backend] = since }
    }

    /// - Parameter reason: why a lane or a whole pool has no connection; nil once it has one.
    func note(_ name: String, refused reason: String?) { state.withLock { $0.refused[name] = reason } }

    /// Whether a connection has been waiting unusually long, for whatever reason.
    package var isWaiting: Bool { state.withLock { !$0.silent.isEmpty } }

    /// Call it when Postgres is away for all connections. Their next attempts then count again.
    package func forgetRefusals() { state.withLock { $0.refused = [:] } }

    /// Returns what keeps the node from its work, in words for the log. It asks `database` only if a connection has been silent for `limit`.
    package func problem(after limit: Duration, asking database: Database) async throws(StoreError) -> String? {
        let before = state.withLock { $0 }
        if let (name, reason) = before.refused.first { return "\(name) cannot connect: \(reason)" }
        let overdue = before.silent.filter { .now - $0.value >= limit }
        guard !overdue.isEmpty else { return nil }
        let working = try await database.run(Statement(Self.working, [.intArray(overdue.keys.map(Int64.init))]))
            .map { row throws(StoreError) -> Int32 in try row.integer(0) }
        // A backend that has just finished is idle too, but its answer has arrived by now.
        let isStuck = state.withLock { state in
            overdue.contains { !working.contains($0.key) && state.silent[$0.key] == $0.value }
        }
        return isStuck ? "a request or its response is lost on the way; check the network and its MTU" : nil
    }

    private static let working = PreparedQuery(
        "connections.working",
        "SELECT pid FROM pg_stat_activity WHERE pid = ANY ($1::int8[]) AND wait_event_type IS DISTINCT FROM 'Client'",
        [.int8Array])
}
