import DequeModule
import NIOCore

/// A piece of work for an event loop.
public typealias LoopWork = @Sendable () -> Void

/// One turn of a loop: the tasks that it collects while it works and runs when the rest is done.
///
/// The end of a turn is one `execute`, scheduled by the first thing that is collected; NIO runs it after the socket events
/// and the tasks that were there before. Then, in this order: local work, in the order it came; the hooks of
/// `TurnPhase.relay`; one batch to each other loop and link that has got something; the hooks of `TurnPhase.flush`. What these
/// steps collect belongs to the next turn, except that local work is run until there is none, up to a bound. After a
/// streak of turns, the next one waits until the loop has read its sockets.
///
/// `@unchecked Sendable`: every member that changes is touched only on `eventLoop`, which each entry point asserts.
///
/// An idle loop wakes only once a second, because its periodic timers share that moment (`NIODeadline.nextSecond`).
final class LoopTurn: @unchecked Sendable {
    /// How much local work one turn runs before it writes to the sockets.
    static let localBudget = 128
    /// How long turns follow each other before the loop reads its sockets again. NIO runs tasks for as long as one is ready, and
    /// in a busy node each turn makes the next one ready.
    private static let longestStreak = TimeAmount.milliseconds(3)
    /// With more local work waiting, the sockets are seldom read. Their buffers then hold up the senders of an overloaded loop.
    private static let readingBound = 1_024
    /// How long they then stay unread. A client whose heartbeats are never read would be closed, and add its return to the load.
    private static let longestOverloadedStreak = TimeAmount.seconds(1)
    /// A loop that was without a turn for this long is taken to have read its sockets.
    private static let rest = TimeAmount.milliseconds(1)
    /// Long enough for NIO to find no task ready, which takes it far longer without optimisation and under a sanitizer.
    #if DEBUG
        private static let pause = TimeAmount.microseconds(400)
    #else
        private static let pause = TimeAmount.microseconds(20)
    #endif

    private let eventLoop: any EventLoop
    private var isScheduled = false
    /// Whether work waits beyond its turn. It stays true until `local` is empty, so nothing overtakes a batch that was queued there.
    private var isBehind = false
    private var streakStart = NIODeadline.distantPast
    private var lastEnd = NIODeadline.distantPast
    private var local = Deque<LoopWork>()
    private var outboxes: [LoopInbox.Batch]
    private var filledOutboxes: [Int] = []
    private let wakeUps = DueList<() -> Void>()
    private let relays = DueList<() -> Void>()
    private let flushes = DueList<() -> Void>()
    /// The other loops' inboxes; set once, before any work runs.
    var inboxes: [LoopInbox] = []

    init(eventLoop: any EventLoop, targetCount: Int) {
        self.eventLoop = eventLoop
        outboxes = Array(repeating: LoopInbox.Batch(), count: targetCount)
    }

    var localCount: Int { local.count }

    func outboxCount(to target: Int) -> Int { outboxes[target].work.count }

    /// Runs the work on this loop, after what it is doing now.
    func run(_ work: @escaping LoopWork) {
        eventLoop.assertInEventLoop()
        local.append(work)
        schedule()
    }

    /// Runs a batch from another thread, at once unless the loop is behind. Otherwise a flood of calls from other nodes would starve the
    /// local work that answers them, and the sockets too.
    func receive(_ batch: @escaping LoopWork) {
        eventLoop.assertInEventLoop()
        if areSocketsDue { isBehind = true }
        guard !isBehind else { return run(batch) }
        if hasRested { streakStart = eventLoop.now }
        batch()
        lastEnd = eventLoop.now
    }

    /// Hands the work to another loop when this turn ends. `byteCount`: of the frame that it keeps in memory.
    func post(_ work: @escaping LoopWork, to target: Int, byteCount: Int = 0, isDeferrable: Bool = false) {
        eventLoop.assertInEventLoop()
        if outboxes[target].work.isEmpty {
            filledOutboxes.append(target)
        }
        outboxes[target].work.append(work)
        outboxes[target].byteCount += byteCount
        if !isDeferrable { outboxes[target].isDeferrable = false }
        schedule()
    }

    /// Wakes a thread outside the mesh when this turn hands its batches over.
    func atHandOver(_ wakeUp: @escaping () -> Void) {
        eventLoop.assertInEventLoop()
        wakeUps.append(wakeUp)
        schedule()
    }

    /// Runs the work once when this turn ends.
    func atEnd(_ phase: TurnPhase, _ work: @escaping () -> Void) {
        eventLoop.assertInEventLoop()
        switch phase {
        case .relay: relays.append(work)
        case .flush: flushes.append(work)
        }
        schedule()
    }

    private func schedule() {
        guard !isScheduled else { return }
        isScheduled = true
        eventLoop.execute { self.areSocketsDue ? self.pauseForSockets() : self.end() }
    }

    /// The pause begins when no other task is ready. One that outlasted it would keep NIO from the sockets.
    private func pauseForSockets(attempts: Int = 4) {
        isBehind = true
        let start = eventLoop.now
        eventLoop.execute {
            if attempts > 1, self.eventLoop.now - start > Self.pause {
                return self.pauseForSockets(attempts: attempts - 1)
            }
            self.eventLoop.scheduleTask(in: Self.pause) {
                self.streakStart = self.eventLoop.now
                self.end()
            }
        }
    }

    private var hasRested: Bool { !isBehind && eventLoop.now - lastEnd >= Self.rest }

    private var areSocketsDue: Bool {
        let longest = local.count < Self.readingBound ? Self.longestStreak : Self.longestOverloadedStreak
        return lastEnd - streakStart > longest && !hasRested
    }

    private func end() {
        if hasRested { streakStart = eventLoop.now }
        var budget = Self.localBudget
        while budget > 0, let work = local.popFirst() {
            work()
            budget -= 1
        }
        relays.takeAll { $0() }
        handOver()
        flushes.takeAll { $0() }
        handOver()
        isScheduled = false
        isBehind = !local.isEmpty
        lastEnd = eventLoop.now
        if !local.isEmpty || !relays.isEmpty || !flushes.isEmpty {
            schedule()
        }
    }

    private func handOver() {
        for target in filledOutboxes {
            inboxes[target].append(exchange(&outboxes[target], with: LoopInbox.Batch()))
        }
        filledOutboxes.removeAll(keepingCapacity: true)
        wakeUps.takeAll { $0() }
    }
}
