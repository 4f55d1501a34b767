import Synchronization

/// One request on one node: its id, and how long it has waited for what. Any thread may use it.
///
/// Waits may nest and overlap. Each moment counts once, for the last ``Wait`` that is open then, so the parts never exceed the whole.
/// Times are microseconds since the request began.
package final class RequestTrace: Sendable {
    package enum Wait {
        /// A call waits for its actor's turn, or the actor works on it.
        case actor
        /// A call is on its way to another node or back, or waits for an owner.
        case node
        /// A query or a commit, with the wait for a connection or a lane.
        case postgres
    }

    /// Where a request's time went, in microseconds.
    package struct Times: Equatable, Sendable {
        package var total: Int64
        package var actor: Int64
        package var node: Int64
        package var postgres: Int64

        package init(total: Int64, actor: Int64, node: Int64, postgres: Int64) {
            (self.total, self.actor, self.node, self.postgres) = (total, actor, node, postgres)
        }

        package var waited: Int64 { actor + node + postgres }
    }

    @TaskLocal private static var bound: RequestTrace?

    /// The request that this code works for. Tasks inherit it, and some of them go on to serve others, so it is nil once it has finished.
    package static var current: RequestTrace? {
        guard let trace = bound, !trace.isFinished.load(ordering: .relaxed) else { return nil }
        return trace
    }

    package let id: RequestID
    /// Nil unless a plugin has made the request.
    package let cause: EventCause?
    private let start = SuspendingClock.now
    private let isFinished = Atomic(false)
    private let anything = Stopwatch()
    private let nodeOrPostgres = Stopwatch()
    private let postgres = Stopwatch()
    /// The longest call to another node: its time, and the node's number in the low 16 bits.
    private let longestCall = Atomic<Int64>(0)

    package init(id: RequestID = RequestID(), cause: EventCause? = nil) { (self.id, self.cause) = (id, cause) }

    package var now: Int64 {
        let (seconds, attoseconds) = (SuspendingClock.now - start).components
        return seconds * 1_000_000 + attoseconds / 1_000_000_000_000
    }

    /// The number of the node whose call took longest; nil if no other was called.
    package var slowestPeer: UInt16? {
        let call = longestCall.load(ordering: .relaxed)
        return call == 0 ? nil : UInt16(truncatingIfNeeded: call)
    }

    /// Runs `work` with `trace` as the current request.
    package static func with<Value>(_ trace: RequestTrace?, _ work: () -> Value) -> Value {
        bound === trace ? work() : $bound.withValue(trace, operation: work)
    }

    /// Runs `work` with `trace` as the current request.
    package static func with<Value>(
        _ trace: RequestTrace?, isolation: isolated (any Actor)? = #isolation, _ work: () async throws -> Value
    ) async rethrows -> Value {
        try await $bound.withValue(trace, operation: work, isolation: isolation)
    }

    /// Opens a wait. Exactly one ``end(_:at:)`` has to follow.
    package func begin(_ wait: Wait, at time: Int64? = nil) { count(wait, 1, at: time ?? now) }

    package func end(_ wait: Wait, at time: Int64? = nil) { count(wait, -1, at: time ?? now) }

    /// Notes how long a call to another node took.
    package func called(node: UInt16, for time: Int64) {
        _ = longestCall.max(max(time, 1) << 16 | Int64(node), ordering: .relaxed)
    }

    /// Another node has spent these parts of a wait for it on the actor and on Postgres.
    package func reassign(actor: Int64, postgres: Int64) {
        nodeOrPostgres.add(-actor)
        self.postgres.add(postgres)
    }

    /// Ends the request. Waits that are still open count up to now.
    @discardableResult
    package func finish(at time: Int64? = nil) -> Times {
        isFinished.store(true, ordering: .relaxed)
        let total = time ?? now
        // Calls to other nodes may have overlapped, and each has reassigned its own time.
        let waited = min(max(anything.time(at: total), 0), total)
        let inPostgres = min(max(postgres.time(at: total), 0), waited)
        let outside = min(max(nodeOrPostgres.time(at: total), inPostgres), waited)
        return Times(total: total, actor: waited - outside, node: outside - inPostgres, postgres: inPostgres)
    }

    private func count(_ wait: Wait, _ change: Int64, at time: Int64) {
        anything.count(change, at: time)
        if wait != .actor { nodeOrPostgres.count(change, at: time) }
        if wait == .postgres { postgres.count(change, at: time) }
    }
}

/// Adds up the time during which at least one wait is open.
private struct Stopwatch: ~Copyable, Sendable {
    private static let countBits: Int64 = 20
    private static let countMask: Int64 = 1 << countBits - 1

    /// The number of open waits in the low bits. Above them is the sum, less the time at which the watch was last started if it runs.
    private let state = Atomic<Int64>(0)

    func count(_ change: Int64, at time: Int64) {
        var old = state.load(ordering: .relaxed)
        while true {
            let open = old & Self.countMask
            let step = open == 0 ? -time : open + change == 0 ? time : 0
            let (isDone, found) = state.compareExchange(
                expected: old, desired: old &+ change &+ step << Self.countBits, ordering: .relaxed)
            if isDone { return }
            old = found
        }
    }

    func add(_ time: Int64) { state.wrappingAdd(time << Self.countBits, ordering: .relaxed) }

    func time(at now: Int64) -> Int64 {
        let state = state.load(ordering: .relaxed)
        return state >> Self.countBits + (state & Self.countMask == 0 ? 0 : now)
    }
}
