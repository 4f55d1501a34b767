import FluxCore

/// One write-behind pipeline, without I/O: what is to be committed next, and what became of everything that was.
/// Guarantees I1, I3 and I4 for the slots of one lane.
///
/// A shell asks `next` what to do, does it, and reports what came of it through the other functions; each may leave
/// outcomes for the senders, which `takeOutcomes` hands over. Times are durations since an arbitrary fixed moment.
/// This type follows the exchange with Postgres. `LaneQueue` keeps the order of what waits, and `LaneLedger` counts it.
///
/// - A batch is taken of all that has gathered while the one before was in flight. In a busy lane, new messages also wait
///   for each other (`CommitDelay`). Any other change ends that wait, but for coalesced values.
/// - At most one batch is in flight. When its answer is lost, or its fence refuses, the lane resolves: it begins a new
///   generation, which no copy of an earlier batch can survive, and reads from the same transaction whether the batch is
///   in and which slots are still owned. Whatever is no longer owned ends as `.lost`.
/// - A mutation is sent only when the last resolution has seen a lease of its slot and epoch. One of an unknown, newer
///   epoch makes the lane resolve first. A resolution has the last word only on what was admitted before it was begun:
///   later a lease may have been acquired that it did not see.
/// - A batch that Postgres refuses is divided until the mutation at fault is alone. One that has timed out is tried again in halves.
/// - What has waited too long and is in no batch in flight is withdrawn.
public struct Lane: ~Copyable {
    /// An action for the shell to perform.
    public enum Action: Sendable {
        /// Connect, then report `connected` or `disconnected`.
        case connect
        /// Begin a new generation and read the lane's row and the leases, then report `resolved`, `superseded`, `failed`
        /// or `disconnected`.
        case resolve
        /// Commit, then report `committed`, `refused`, `fenced`, `failed` or `disconnected`.
        case commit(LaneBatch)
        /// Wait until `admit` asks for a wake-up, the connection dies, or this time; then ask again.
        case wait(until: Duration?)
        /// Everything has had its outcome and nothing more will come: end.
        case finish
    }

    /// Counts since the lane began, for metrics.
    public struct Statistics: Sendable, Equatable {
        public var committed = 0
        public var refused = 0
        public var withdrawn = 0
        public var lost = 0
        public var voids = 0
        public var batches = 0
        public var fenceRefusals = 0
        public var resolutions = 0
    }

    private enum State {
        /// Without a connection until then.
        case away(until: Duration, unresolved: LaneBatch?)
        case connecting(unresolved: LaneBatch?)
        /// Connected, but what Postgres holds is not known; not before then.
        case unresolved(LaneBatch?, notBefore: Duration)
        case resolving(LaneBatch?)
        /// Able to commit, not before then.
        case ready(notBefore: Duration)
        case committing(LaneBatch)
        /// Another incarnation has removed the lane, or it was abandoned.
        case superseded
    }

    private var state: State = .away(until: .zero, unresolved: nil)
    private var generation: Int64 = 0
    private var batchNumber: Int64 = 0
    private var ownership = LaneOwnership()

    private var queue: LaneQueue
    private var ledger = LaneLedger()
    private var delay: CommitDelay

    /// How many mutations had been admitted when the last resolution began.
    private var resolvedUpTo: UInt64 = 0
    /// A mutation of an epoch that the last resolution has not seen is next.
    private var needsResolution = false

    private var isClosed = false
    private var isWaiting = false
    private var failures = 0
    /// Whether the batch in flight has used up its time.
    private var hasTimedOut = false
    /// Whether the server has lacked room since the last commit.
    private var isDiskFull = false
    private let limits: LaneLimits

    /// Mutations that wait or are in flight.
    public var rowCount: Int { ledger.rowCount }
    /// Memory that they hold.
    public var byteCount: Int { ledger.byteCount }
    public var statistics: Statistics { ledger.statistics }
    /// Mutations that wait for a batch, without the coalesced values.
    var pendingCount: Int { queue.pendingCount }
    /// When the first of them was admitted.
    var pendingSince: Duration? { queue.pendingSince }

    public init(limits: LaneLimits) {
        self.limits = limits
        queue = LaneQueue(counterInterval: limits.counterInterval)
        delay = CommitDelay(limits)
    }

    // MARK: Asking

    /// When the oldest mutation that has no outcome yet was admitted.
    public var oldest: Duration? { earlier(inFlight?.oldest, queue.oldest) }

    /// Takes the outcomes since the last call, in the order in which they came about.
    public mutating func takeOutcomes() -> [LaneOutcome] { ledger.takeOutcomes() }

    // MARK: Events

    /// A mutation has come. Returns whether the shell, if it waits, has to be woken.
    public mutating func admit(_ mutation: Mutation, at now: Duration) throws(StoreError) -> Bool {
        if case .superseded = state { throw .fenced }
        if isClosed { throw .closed }
        guard ledger.hasRoom(for: mutation, within: limits) else { throw .overloaded }
        if let oldest, now - oldest > limits.age { throw .overloaded }
        let entry = ledger.admit(mutation, at: now)
        if case .counter(let key, _) = mutation.change {
            // The shell waits for that time already.
            guard queue.coalesce(entry, key: key, &ledger) else { return false }
        } else {
            queue.append(entry)
            // The first one has woken the shell, which waits for its deadline.
            if queue.pendingCount > 1, delayedUntil != nil { return false }
        }
        return wake(at: now)
    }

    /// Withdraws what has waited too long. `next` does so too; a shell that waits long for an answer calls this meanwhile.
    public mutating func withdrawOverdue(at now: Duration) { queue.withdraw(upTo: now - withdrawalTime, &ledger) }

    /// The slot is about to be another node's: its messages and coalesced values are not delayed. Returns whether the shell,
    /// if it waits, has to be woken.
    public mutating func hasten(_ slot: Slot, at now: Duration) -> Bool {
        queue.hasten(slot, upTo: ledger.admitted, at: now) && wake(at: now)
    }

    /// Nothing more will be admitted; what is here is still brought to its end. The shell has to be woken.
    public mutating func close() { isClosed = true }

    /// The shell asks what to do.
    public mutating func next(at now: Duration) -> Action {
        isWaiting = false
        withdrawOverdue(at: now)
        switch state {
        case .superseded:
            return isClosed ? .finish : wait(until: nil)
        case .away(let until, let batch):
            if isClosed, batch == nil, queue.oldestWithdrawable == nil {
                queue.giveUpVoids(&ledger)
                return .finish
            }
            guard now >= until else { return wait(until: until) }
            state = .connecting(unresolved: batch)
            return .connect
        case .connecting:
            return .connect
        case .unresolved(let batch, let notBefore):
            guard now >= notBefore else { return wait(until: notBefore) }
            return resolve(batch)
        case .resolving:
            return .resolve
        case .committing(let batch):
            return .commit(batch)
        case .ready(let notBefore):
            guard now >= notBefore else { return wait(until: notBefore) }
            return commit(at: now)
        }
    }

    /// A connection has been made.
    public mutating func connected() {
        guard case .connecting(let batch) = state else { return }
        state = .unresolved(batch, notBefore: .zero)
    }

    /// There is no connection, or it has died. `jitter` (0 to 1) spreads the attempts of many lanes.
    public mutating func disconnected(at now: Duration, jitter: Double) {
        guard !isSuperseded else { return }
        state = .away(until: now + backoff(jitter), unresolved: inFlight)
    }

    /// Postgres's word on the lane.
    public mutating func resolved(_ view: LaneView, at now: Duration) {
        guard case .resolving(let batch) = state else { return }
        generation = view.generation
        batchNumber = view.batch
        ownership.replace(with: view.leases)
        failures = 0
        state = .ready(notBefore: .zero)
        if let batch {
            if batch.number == view.batch {
                ledger.finish(batch.entries, .committed)
            } else {
                let middle = hasTimedOut ? batch.entries.count / 2 : 0
                queue.putBack(Array(batch.entries[middle...]), at: now, &ledger)
                queue.putBack(Array(batch.entries[..<middle]), at: now, &ledger)
            }
        }
        hasTimedOut = false
        queue.dropUnowned(&ownership, resolvedUpTo: resolvedUpTo, &ledger)
    }

    /// The lane has no row any more: a newer incarnation of this node runs.
    public mutating func superseded() {
        if let batch = inFlight { ledger.finish(batch.entries, .lost) }
        state = .superseded
        resolvedUpTo = ledger.admitted
        ownership.replace(with: [:])
        queue.dropUnowned(&ownership, resolvedUpTo: resolvedUpTo, &ledger)
    }

    /// Closes the lane and ends everything as lost, as a crash would. None of it was acknowledged (I3).
    public mutating func abandon() {
        close()
        superseded()
    }

    /// The batch in flight is durable.
    public mutating func committed() {
        guard case .committing(let batch) = state else { return }
        batchNumber = batch.number
        failures = 0
        isDiskFull = false
        ledger.statistics.batches += 1
        delay.committed(unacknowledged: batch.entries.count { $0.mutation.change.isNewMessage } + queue.delayableCount)
        state = .ready(notBefore: .zero)
        ledger.finish(batch.entries, .committed)
    }

    /// The fence refused the batch in flight: another generation has begun, or the batch is in already.
    public mutating func fenced() {
        guard case .committing(let batch) = state else { return }
        ledger.statistics.fenceRefusals += 1
        state = .unresolved(batch, notBefore: .zero)
    }

    /// Postgres refused the batch in flight, for good, and nothing of it is in. `suspects` are the positions in the batch
    /// that the failed statement was made of; empty when that is not known.
    public mutating func refused(_ error: StoreError, suspects: [Int], at now: Duration) {
        guard case .committing(let batch) = state else { return }
        state = .ready(notBefore: .zero)
        queue.putBack(refused: batch.entries, error, suspects: suspects, at: now, &ledger)
    }

    /// Handles a transient failure of the work in flight, on a live connection. None of that work was committed.
    public mutating func failed(at now: Duration, jitter: Double) {
        switch state {
        case .committing(let batch):
            state = .ready(notBefore: now + backoff(jitter))
            queue.putBack(batch.entries, at: now, &ledger)
        case .resolving(let batch):
            state = .unresolved(batch, notBefore: now + backoff(jitter))
        case .away, .connecting, .unresolved, .ready, .superseded:
            break
        }
    }

    /// The batch in flight has had no answer in its time. `disconnected` follows.
    mutating func timedOut() { hasTimedOut = true }

    /// The server has no room. Until the next commit, mutations are withdrawn sooner.
    public mutating func foundDiskFull() { isDiskFull = true }

    // MARK: Machinery

    private var withdrawalTime: Duration {
        isDiskFull ? min(limits.withdrawal, limits.withdrawalOnFullDisk) : limits.withdrawal
    }

    private var isSuperseded: Bool {
        if case .superseded = state { true } else { false }
    }

    private var delayedUntil: Duration? {
        guard queue.isDelayable, !isClosed, let since = queue.pendingSince else { return nil }
        return delay.deadline(count: queue.pendingCount, oldest: since)
    }

    /// The batch whose fate is not known.
    private var inFlight: LaneBatch? {
        switch state {
        case .away(_, let batch), .connecting(let batch), .unresolved(let batch, _), .resolving(let batch): batch
        case .committing(let batch): batch
        case .ready, .superseded: nil
        }
    }

    private mutating func wait(until time: Duration?) -> Action {
        isWaiting = true
        return .wait(until: earlier(time, queue.oldestWithdrawable.map { $0 + withdrawalTime }))
    }

    /// Ends the shell's wait, if it could commit now. Returns whether it has to be woken.
    private mutating func wake(at now: Duration) -> Bool {
        guard isWaiting, case .ready(let notBefore) = state, now >= notBefore else { return false }
        isWaiting = false
        return true
    }

    private mutating func backoff(_ jitter: Double) -> Duration {
        failures += 1
        return Backoff(first: .milliseconds(50), longest: .seconds(2)).delay(after: failures, jitter: jitter)
    }

    private mutating func resolve(_ batch: LaneBatch?) -> Action {
        state = .resolving(batch)
        resolvedUpTo = ledger.admitted
        needsResolution = false
        ledger.statistics.resolutions += 1
        return .resolve
    }

    private mutating func commit(at now: Duration) -> Action {
        // Everything that could be committed before a mutation of an unknown epoch is committed by now.
        if needsResolution { return resolve(nil) }
        if let until = delayedUntil, now < until { return wait(until: until) }
        let entries: [LaneEntry]
        (entries, needsResolution) = queue.takeBatch(limits, ownership, at: now, early: isClosed, &ledger)
        if !entries.isEmpty {
            assert(entries.allSatisfy { ownership.standing(of: $0.mutation) == .owned }, "I1: a write without a lease")
            assert(queue.isInOrder(entries), "I2: a write overtakes an earlier one")
            let batch = LaneBatch(number: batchNumber + 1, generation: generation, entries: entries)
            state = .committing(batch)
            delay.began(batch, at: now)
            return .commit(batch)
        }
        if needsResolution { return resolve(nil) }
        assert(!queue.isEmpty || ledger.isSettled, "I3, I8: a write has no outcome, has two, or still takes room")
        if isClosed, queue.isEmpty { return .finish }
        return wait(until: queue.nextCounterDue)
    }
}
