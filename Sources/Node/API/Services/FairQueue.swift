import FluxCommands
import FluxCore

/// Limits how many pieces of work run at once, in the order of `FairSchedule`.
actor FairQueue<Owner: Hashable & Sendable> {
    private typealias Waiter = (owner: Owner, until: ContinuousClock.Instant, turn: CheckedContinuation<Bool, Never>)

    private var schedule: FairSchedule<Owner, Waiter>
    private let wait: Duration

    /// - Parameter wait: work that has waited longer when its turn comes is refused.
    init(
        running: Int, runningPerOwner: Int, waiting: Int = 1_024, waitingPerOwner: Int = 128,
        wait: Duration = .seconds(20)
    ) {
        schedule = FairSchedule(running: (running, runningPerOwner), waiting: (waiting, waitingPerOwner))
        self.wait = wait
    }

    var waitingCount: Int { schedule.waitingCount }

    /// Throws 503 beyond the limits.
    nonisolated func run<Value>(for owner: Owner, _ work: () async throws -> Value) async throws -> Value {
        guard await enter(owner) else { throw APIError.serviceUnavailable }
        do {
            let value = try await work()
            await leave(owner)
            return value
        } catch {
            await leave(owner)
            throw error
        }
    }

    private func enter(_ owner: Owner) async -> Bool {
        await withCheckedContinuation { turn in
            if schedule.add((owner, .now + wait, turn), for: owner) { admit() } else { turn.resume(returning: false) }
        }
    }

    private func leave(_ owner: Owner) {
        schedule.finish(for: owner)
        admit()
    }

    private func admit() {
        while let next = schedule.next() {
            let isInTime = next.until > .now
            if !isInTime { schedule.finish(for: next.owner) }
            next.turn.resume(returning: isInTime)
        }
    }
}
