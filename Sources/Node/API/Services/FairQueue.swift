import FluxCore

/// Limits how many pieces of work run at once. Their owners take turns, so one with much work delays the others little.
actor FairQueue<Owner: Hashable & Sendable> {
    struct Limits {
        var running: Int
        var runningPerOwner: Int
        var waiting = 1_024
        var waitingPerOwner = 128
        /// Work that has waited longer when its turn comes is refused.
        var wait = Duration.seconds(20)
    }

    private let limits: Limits
    private var running: [Owner: Int] = [:]
    private var waiting: [Owner: [(since: ContinuousClock.Instant, turn: CheckedContinuation<Bool, Never>)]] = [:]
    /// The owners who wait, the next one first.
    private var order: [Owner] = []

    init(_ limits: Limits) { self.limits = limits }

    var waitingCount: Int { waiting.values.reduce(0) { $0 + $1.count } }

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
        guard waitingCount < limits.waiting, waiting[owner, default: []].count < limits.waitingPerOwner else {
            return false
        }
        return await withCheckedContinuation { turn in
            if waiting[owner] == nil { order.append(owner) }
            waiting[owner, default: []].append((.now, turn))
            admit()
        }
    }

    private func leave(_ owner: Owner) {
        running[owner] = running[owner].flatMap { $0 > 1 ? $0 - 1 : nil }
        admit()
    }

    private func admit() {
        while running.values.reduce(0, +) < limits.running,
            let place = order.firstIndex(where: { running[$0, default: 0] < limits.runningPerOwner })
        {
            let owner = order.remove(at: place)
            guard let next = waiting[owner]?.removeFirst() else { continue }
            if waiting[owner]?.isEmpty == true { waiting[owner] = nil } else { order.append(owner) }
            let isInTime = next.since + limits.wait > .now
            if isInTime { running[owner, default: 0] += 1 }
            next.turn.resume(returning: isInTime)
        }
    }
}
