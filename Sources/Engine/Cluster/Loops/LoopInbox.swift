import DequeModule
import NIOConcurrencyHelpers
import NIOCore
import Synchronization

/// Work for one loop that comes from elsewhere.
///
/// Threads that are no loops of the mesh append behind a lock; all that gathers until the loop gets to it crosses in one
/// `execute`. Loops hand over whole batches. While many of those are deferrable, the loop polls for them (`WakeUpPacer`), and any
/// other work makes it run them first. `backlog` counts what has been handed over and has not run, `byteBacklog` the bytes of
/// other nodes' frames that it keeps in memory.
final class LoopInbox: Sendable {
    struct Batch {
        var work: [LoopWork] = []
        /// Of the frames that the work keeps in memory.
        var byteCount = 0
        /// Whether all of it may wait for the next poll.
        var isDeferrable = true
    }

    private struct State {
        /// From threads that are no loops.
        var foreign = Batch()
        var batches = Deque<Batch>()
        /// How many batches the loops have handed over so far.
        var total = 0
        var pacer = WakeUpPacer()
        var isPolling = false
    }

    private let eventLoop: any EventLoop
    private let receive: @Sendable (@escaping LoopWork) -> Void
    private let counters: LoopCounters
    private let state = NIOLockedValueBox(State())
    private let waitingCount = Atomic<Int>(0)
    private let waitingByteCount = Atomic<Int>(0)

    init(eventLoop: any EventLoop, turn: LoopTurn, counters: LoopCounters) {
        // Weak, because the turn holds all inboxes.
        receive = { [weak turn] batch in if let turn { turn.receive(batch) } else { batch() } }
        self.eventLoop = eventLoop
        self.counters = counters
    }

    var backlog: Int { waitingCount.load(ordering: .relaxed) }

    var byteBacklog: Int { waitingByteCount.load(ordering: .relaxed) }

    /// From a thread that is no loop of the mesh. - Returns: whether the caller has to call `wake`.
    func append(_ work: @escaping LoopWork, byteCount: Int = 0) -> Bool {
        waitingCount.wrappingAdd(1, ordering: .relaxed)
        if byteCount > 0 { waitingByteCount.wrappingAdd(byteCount, ordering: .relaxed) }
        return state.withLockedValue { state in
            state.foreign.work.append(work)
            state.foreign.byteCount += byteCount
            return state.foreign.work.count == 1
        }
    }

    func wake() {
        let total = state.withLockedValue { $0.total }
        eventLoop.execute {
            self.receive {
                self.runBatches(upTo: total)
                self.run(self.state.withLockedValue { exchange(&$0.foreign, with: Batch()) })
            }
        }
    }

    /// From another loop of the mesh: everything it had for this one in its turn.
    func append(_ batch: Batch) {
        waitingCount.wrappingAdd(batch.work.count, ordering: .relaxed)
        if batch.byteCount > 0 { waitingByteCount.wrappingAdd(batch.byteCount, ordering: .relaxed) }
        let (total, wasPolling) = state.withLockedValue { state in
            let wasPolling = state.isPolling
            state.batches.append(batch)
            state.total += 1
            if batch.isDeferrable {
                state.pacer.add(1, at: eventLoop.now)
                state.isPolling = true
            }
            return (state.total, wasPolling)
        }
        if !batch.isDeferrable {
            eventLoop.execute { self.receive { self.runBatches(upTo: total) } }
        } else if !wasPolling {
            eventLoop.execute { self.poll() }
        }
    }

    private func poll() {
        let (total, next) = state.withLockedValue { state in
            let next = state.pacer.nextPoll(after: eventLoop.now)
            state.isPolling = next != nil
            return (state.total, next)
        }
        if let next { eventLoop.scheduleTask(deadline: next) { self.poll() } }
        receive { self.runBatches(upTo: total) }
    }

    /// Later batches are left to their own wake-up, so that the loop's turn decides when they run.
    private func runBatches(upTo total: Int) {
        while let batch = state.withLockedValue({ $0.total - $0.batches.count < total ? $0.batches.popFirst() : nil }) {
            run(batch)
        }
    }

    private func run(_ batch: Batch) {
        counters.crossed(carrying: batch.work.count)
        for work in batch.work {
            work()
        }
        waitingCount.wrappingSubtract(batch.work.count, ordering: .relaxed)
        if batch.byteCount > 0 { waitingByteCount.wrappingSubtract(batch.byteCount, ordering: .relaxed) }
    }
}
