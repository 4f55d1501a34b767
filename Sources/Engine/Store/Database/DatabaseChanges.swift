import FluxCore
import NIOConcurrencyHelpers

/// Lets a task sleep until something was committed, instead of polling. All connections of a node share one.
///
/// It hears of the node's own commits at once, and of all others from the transaction snapshot, which the node reads once a second.
/// A heartbeat is no change. Take `count` before you read the database, and wait with it afterwards. Then no commit in between is missed.
///
/// Plain messages, reactions, read marks and their indexing are *routine* commits. Few jobs get work from them, and the others follow `withoutRoutine`.
///
/// Postgres tells a node only how many writing transactions have ended, in all its databases. So heartbeats and routine
/// commits count themselves, and the node subtracts them. A job that waits for a time sets no timer, which a jump of
/// the clock would make late. The node compares that time with the clocks every second.
package final class DatabaseChanges: Sendable {
    /// What the node reads once a second.
    package struct Observation: Sendable {
        /// How many writing transactions have ended, apart from heartbeats. Every other commit raises it.
        package var transactions: Int64
        /// How many of them were routine.
        package var routine: Int64
        /// Postgres's clock.
        package var time: Timestamp

        package init(transactions: Int64, routine: Int64 = 0, time: Timestamp) {
            self.routine = routine
            self.transactions = transactions
            self.time = time
        }
    }

    private struct Waiter {
        var wakesOnChange: Bool
        /// Gets the horizon.
        var isDue: @Sendable (Timestamp) -> Bool
        var continuation: CheckedContinuation<Void, Never>
    }

    private struct State {
        var count: UInt64 = 0
        var transactions: Int64?
        /// When the last observation was asked for.
        var observedAt: ContinuousClock.Instant?
        /// What is due by then may be due before the next observation.
        var horizon = Timestamp(microseconds: 0)
        var waiters: [UInt64: Waiter] = [:]
        var lastWaiter: UInt64 = 0

        /// Returns whom to wake.
        mutating func countChange() -> [Waiter] {
            count += 1
            let woken = waiters.filter(\.value.wakesOnChange)
            for id in woken.keys { waiters[id] = nil }
            return Array(woken.values)
        }
    }

    private let state = NIOLockedValueBox(State())

    private let filtered: DatabaseChanges?

    package init() { filtered = DatabaseChanges(filtered: nil) }

    private init(filtered: DatabaseChanges?) { self.filtered = filtered }

    /// The same changes, but for routine commits. It is only for waiting: observations and signals go to the whole.
    package var withoutRoutine: DatabaseChanges { filtered ?? self }

    /// Grows whenever something may have been committed, and when the clock goes back.
    package var count: UInt64 { state.withLockedValue { $0.count } }

    /// The latest moment up to which nothing is known to have been committed since `count` was taken; nil after a change.
    package func unchangedUntil(after count: UInt64) -> ContinuousClock.Instant? {
        state.withLockedValue { $0.count == count ? $0.observedAt : nil }
    }

    /// - Parameters:
    ///   - observation: nil if Postgres did not answer. Nobody sleeps until it does.
    ///   - sent: when it was asked for.
    package func observe(_ observation: Observation?, sent: ContinuousClock.Instant = .now) {
        filtered?.observe(
            observation.map { Observation(transactions: $0.transactions - $0.routine, time: $0.time) }, sent: sent)
        let now = Timestamp.now()
        let horizon = max(observation?.time ?? now, now).adding(seconds: 1)
        let woken = state.withLockedValue { state in
            // After a step back, bans and ended logins count again that the caches have dropped.
            let hasChanged =
                observation == nil || observation?.transactions != state.transactions
                || horizon.adding(seconds: 1) < state.horizon
            (state.transactions, state.horizon) = (observation?.transactions, horizon)
            state.observedAt = observation == nil ? nil : sent
            return hasChanged ? state.countChange() : []
        }
        for waiter in woken { waiter.continuation.resume() }
        // Outside the lock, because a condition takes locks of its own.
        for (id, waiter) in state.withLockedValue({ $0.waiters }) where waiter.isDue(horizon) { wake(id) }
    }

    /// Counts a change. It is also for work that appears in memory, without a commit.
    package func signal(isRoutine: Bool = false) {
        if !isRoutine { filtered?.signal() }
        for waiter in state.withLockedValue({ $0.countChange() }) { waiter.continuation.resume() }
    }

    /// Returns when `count` has grown, when `due` is at most a second away, or when the task is cancelled.
    ///
    /// Each observation compares `due` with Postgres's clock and the node's, so a step of either cannot make it late.
    /// Without observations it returns at once, so a loop needs a pause of its own.
    /// - Parameter whileIdle: is called for each observation that ends nothing.
    package func wait(
        after count: UInt64, orUntil due: Timestamp? = nil, whileIdle: @escaping @Sendable () -> Void = {}
    ) async {
        await wait(after: count, whileIdle: whileIdle) { horizon in due.map { $0 <= horizon } ?? false }
    }

    /// Returns when a condition holds, or when the task is cancelled. The observations test it, so it needs no timer.
    package func wait(until condition: @escaping @Sendable () -> Bool, whileIdle: @escaping @Sendable () -> Void = {})
        async
    {
        await wait(after: nil, whileIdle: whileIdle) { _ in condition() }
    }

    private func wait(
        after count: UInt64?, whileIdle: @escaping @Sendable () -> Void, isDue: @escaping @Sendable (Timestamp) -> Bool
    ) async {
        let (id, horizon) = state.withLockedValue { state in
            state.lastWaiter += 1
            return (state.lastWaiter, state.horizon)
        }
        if isDue(horizon) { return }
        let test: @Sendable (Timestamp) -> Bool = { horizon in
            if isDue(horizon) { return true }
            whileIdle()
            return false
        }
        await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                let waits = state.withLockedValue { state in
                    guard count ?? state.count == state.count, state.transactions != nil, !Task.isCancelled else {
                        return false
                    }
                    state.waiters[id] = Waiter(wakesOnChange: count != nil, isDue: test, continuation: continuation)
                    return true
                }
                if !waits { continuation.resume() }
            }
        } onCancel: {
            wake(id)
        }
    }

    private func wake(_ id: UInt64) {
        state.withLockedValue { $0.waiters.removeValue(forKey: id) }?.continuation.resume()
    }
}
