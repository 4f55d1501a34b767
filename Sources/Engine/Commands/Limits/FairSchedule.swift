/// Decides which waiting work runs next. Its owners take turns, so one with much work delays the others little.
package struct FairSchedule<Owner: Hashable & Sendable, Work: Sendable>: Sendable {
    package private(set) var waitingCount = 0

    private let runningLimit, waitingLimit: (all: Int, perOwner: Int)
    private var running: [Owner: Int] = [:]
    private var waiting: [Owner: [Work]] = [:]
    /// The owners who wait, the next one first.
    private var order: [Owner] = []

    package init(running: (all: Int, perOwner: Int), waiting: (all: Int, perOwner: Int)) {
        (runningLimit, waitingLimit) = (running, waiting)
    }

    /// - Returns: false, without effect, at a limit.
    package mutating func add(_ work: Work, for owner: Owner) -> Bool {
        guard waitingCount < waitingLimit.all, waiting[owner, default: []].count < waitingLimit.perOwner else {
            return false
        }
        if waiting[owner] == nil { order.append(owner) }
        waiting[owner, default: []].append(work)
        waitingCount += 1
        return true
    }

    /// The work counts as running until `finish`.
    package mutating func next() -> Work? {
        guard running.values.reduce(0, +) < runningLimit.all,
            let place = order.firstIndex(where: { running[$0, default: 0] < runningLimit.perOwner })
        else { return nil }
        let owner = order.remove(at: place)
        let work = waiting[owner]?.removeFirst()
        if waiting[owner]?.isEmpty == true { waiting[owner] = nil } else { order.append(owner) }
        waitingCount -= 1
        running[owner, default: 0] += 1
        return work
    }

    package mutating func finish(for owner: Owner) { running[owner] = running[owner].flatMap { $0 > 1 ? $0 - 1 : nil } }
}
