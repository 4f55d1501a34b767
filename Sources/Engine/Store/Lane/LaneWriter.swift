import FluxCore
import Foundation
import Logging

/// The shell of one `Lane`: a thread with a connection of its own that does what the state machine says.
final class LaneWriter: Sendable {
    private let configuration: DatabaseConfiguration
    private let fence: LaneFence
    private let lane: Locked<Lane>
    private let backlog: Locked<CommitBacklog>
    private let wakeup: Wakeup
    private let origin: ContinuousClock.Instant
    private let onOutcomes: LanePool.OutcomeHandler
    private let metrics: LaneMetrics
    private let logger: Logger
    private let drainTime: Duration
    private let closing = Locked<(since: Duration, isLogged: Bool)?>(nil)
    private let lastFullDisk = Locked<Duration?>(nil)
    private let changedChannels = Locked<Set<ChannelID>>([])

    /// Beyond this many, changed channels are left to the search index's marks.
    private static let changedChannelLimit = 100_000

    /// A commit that has had no answer for this long is given up, and its fate read over a new connection. Longer than
    /// any stall that is worth waiting for; a dead network is noticed long before (`unacknowledgedTimeout`).
    static let timeout: Duration = .seconds(20)

    init(
        configuration: DatabaseConfiguration, identity: NodeRun, number: Int, limits: LaneLimits,
        origin: ContinuousClock.Instant, logger: Logger, onOutcomes: @escaping LanePool.OutcomeHandler
    ) throws(StoreError) {
        var configuration = configuration
        configuration.applicationName = identity.applicationName("lane-\(number)")
        self.configuration = configuration
        fence = LaneFence(identity: identity, lane: number)
        lane = Locked(Lane(limits: limits))
        backlog = Locked(CommitBacklog(batchRows: limits.batchRows, rule: limits.overload))
        drainTime = limits.drain
        wakeup = try Wakeup()
        metrics = LaneMetrics(lane: number)
        self.origin = origin
        self.logger = logger
        self.onOutcomes = onOutcomes
    }

    /// Starts the thread, which calls `ended` when it has ended; to be called once.
    func start(_ ended: @escaping @Sendable () -> Void) {
        Thread.detachNamed("pg-lane-\(fence.lane)") { [self] in
            work()
            ended()
        }
    }

    /// Puts a mutation at the end. Never waits for Postgres.
    func append(_ mutation: Mutation) throws(StoreError) {
        let now = now
        let admission: Result<Bool, StoreError> = lane.withLock { lane in
            do throws(StoreError) { return .success(try lane.admit(mutation, at: now)) } catch {
                return .failure(error)
            }
        }
        if try admission.get() { wakeup.wake() }
    }

    /// Lets nothing of the slot wait for its time.
    func hasten(_ slot: Slot) {
        let now = now
        if lane.withLock({ $0.hasten(slot, at: now) }) { wakeup.wake() }
    }

    /// Accepts nothing more; the thread ends when all has had its outcome.
    func close() {
        let now = now
        closing.withLock { $0 = $0 ?? (now, false) }
        lane.withLock { $0.close() }
        wakeup.wake()
    }

    /// Mutations that wait or are in flight, and how long the oldest has.
    var load: (rows: Int, bytes: Int, age: Duration) {
        let now = now
        return lane.withLock { ($0.rowCount, $0.byteCount, $0.oldest.map { now - $0 } ?? .zero) }
    }

    /// Whether the server has lacked room in the last 30 s. Small writes may succeed in between.
    var isDiskFull: Bool { lastFullDisk.withLock { $0 }.map { now - $0 < .seconds(30) } ?? false }

    var isOverloaded: Bool {
        let (waiting, now) = (lane.withLock { $0.pendingCount }, UInt64(now.wholeMilliseconds))
        return backlog.withLock { $0.isOverloaded(waiting: waiting, at: now) }
    }

    var longestWait: Duration { lane.withLock { $0.pendingSince }.map { now - $0 } ?? .zero }

    func takeChangedChannels() -> Set<ChannelID> {
        changedChannels.withLock { channels in
            defer { channels = [] }
            return channels
        }
    }

    // MARK: The thread

    private var now: Duration { ContinuousClock.now - origin }

    private func noteBacklog() {
        let (wait, now) = (UInt64(load.age.wholeMilliseconds), UInt64(now.wholeMilliseconds))
        let waiting = lane.withLock { $0.pendingCount }
        backlog.withLock { $0.committed(after: wait, waiting: waiting, at: now) }
    }

    private func work() {
        var connection: Connection?
        while true {
            if checkDrain() { abandon() }
            let action = step { $0.next(at: $1) }
            switch action {
            case .connect:
                connection = connect()
            case .resolve:
                resolve(&connection)
            case .commit(let batch):
                commit(batch, &connection)
            case .wait(let until):
                wakeup.wait(orReadable: connection?.socket, for: until.map { $0 - now })
                if connection?.checkIdle() == false { lose(&connection, "the connection was closed while idle") }
            case .finish:
                return
            }
        }
    }

    /// Logs once that a closed lane is waiting. Returns whether its time is up.
    @discardableResult
    private func checkDrain() -> Bool {
        guard let (since, isLogged) = closing.withLock({ $0 }) else { return false }
        if !isLogged, now - since > .seconds(2) {
            closing.withLock { $0 = (since, true) }
            logger.warning(
                "lane \(fence.lane): waiting up to \(drainTime.components.seconds) s for Postgres to commit",
                metadata: ["writes": "\(load.rows)"])
        }
        return now - since > drainTime
    }

    private func abandon() {
        logger.error(
            "lane \(fence.lane): giving up on Postgres; the remaining writes were never acknowledged",
            metadata: ["writes": "\(load.rows)"])
        step { lane, _ in lane.abandon() }
    }

    private func retry(after error: StoreError) {
        step { lane, now in
            if error.isFullDisk {
                lastFullDisk.withLock { $0 = now }
                lane.foundDiskFull()
            }
            lane.failed(at: now, jitter: Double.random(in: 0...1))
        }
    }

    /// Lets `body` act on the state machine, and hands over the outcomes that came of it.
    @discardableResult
    private func step<Result: Sendable>(_ body: (inout Lane, Duration) -> Result) -> Result {
        let now = now
        let (result, outcomes, statistics, load) = lane.withLock { lane in
            let result = body(&lane, now)
            return (
                result, lane.takeOutcomes(), lane.statistics,
                LaneMetrics.Load(rows: lane.rowCount, bytes: lane.byteCount, oldest: lane.oldest)
            )
        }
        metrics.record(statistics, load, at: now)
        if !outcomes.isEmpty { onOutcomes(outcomes) }
        return result
    }

    private func connect() -> Connection? {
        let begun = now
        do throws(StoreError) {
            // It must not wait for its row for ever.
            let connection = try ServerSearch(configuration, settings: [("lock_timeout", "5s")]).connect()
            // The thread waits for answers, for up to its timeout; what waits in the lane must not age unseen meanwhile.
            connection.whileWaiting = { [self] in
                checkDrain()
                step { $0.withdrawOverdue(at: $1) }
            }
            configuration.watch?.note(configuration.applicationName, refused: nil)
            step { lane, _ in lane.connected() }
            return connection
        } catch {
            configuration.watch?.note(configuration.applicationName, refused: error.reason)
            step { lane, _ in lane.disconnected(at: begun, jitter: Double.random(in: 0...1)) }
            return nil
        }
    }

    private func lose(_ connection: inout Connection?, _ reason: String) {
        connection = nil
        logger.warning("lane \(fence.lane): \(reason)")
        step { $0.disconnected(at: $1, jitter: Double.random(in: 0...1)) }
    }

    private func resolve(_ connection: inout Connection?) {
        guard let live = connection else { return lose(&connection, "no connection") }
        let deadline = ContinuousClock.now + LaneWriter.timeout
        do throws(StoreError) {
            let view = try fence.view(over: live, named: configuration.applicationName, until: deadline)
            guard let view else {
                logger.error("lane \(fence.lane): a newer incarnation of this node has taken over")
                return step { lane, _ in lane.superseded() }
            }
            try live.committed(view.batch, by: SeenHistory.writer(ofLane: fence.lane))
            step { $0.resolved(view, at: $1) }
        } catch {
            fail(error, &connection)
        }
    }

    private func commit(_ batch: LaneBatch, _ connection: inout Connection?) {
        guard let live = connection, live.checkIdle() else {
            return lose(&connection, "the connection was closed while idle")
        }
        let plan = BatchPlan(batch.mutations)
        let pipeline = [.begin, fence.statement(for: batch)] + plan.steps.map(\.statement) + [.commit]
        let begun = ContinuousClock.now
        do throws(StoreError) {
            let result = try live.run(pipeline, until: begun + LaneWriter.timeout)
            guard let failure = result.failure else {
                // Before the commit wakes the search index.
                noteChannels(of: batch)
                try live.committed(batch.number, by: SeenHistory.writer(ofLane: fence.lane), isRoutine: batch.isRoutine)
                noteBacklog()
                metrics.recordCommit(rows: batch.count, took: .now - begun)
                step { lane, _ in lane.committed() }
                return
            }
            try live.rollBack(until: begun + LaneWriter.timeout)
            report(failure, of: plan, for: batch)
        } catch {
            if error == .timedOut { step { lane, _ in lane.timedOut() } }
            fail(error, &connection)
        }
    }

    private func noteChannels(of batch: LaneBatch) {
        changedChannels.withLock { channels in
            for entry in batch.entries where channels.count < Self.changedChannelLimit {
                if let (channel, _, _) = entry.mutation.change.number { channels.insert(channel) }
            }
        }
    }

    /// Tells the state machine why Postgres rolled the batch back.
    private func report(_ failure: Connection.PipelineResult.Failure, of plan: BatchPlan, for batch: LaneBatch) {
        // BEGIN and the fence stand before the plan's steps, COMMIT behind them.
        let position = failure.index - 2
        if position == -1, case .refused(LaneFence.refusalState, _) = failure.error {
            logger.notice("lane \(fence.lane): the fence refused a batch")
            return step { lane, _ in lane.fenced() }
        }
        guard failure.error.isPermanentRefusal else {
            logger.warning("lane \(fence.lane): \(failure.error); the batch is tried again")
            return retry(after: failure.error)
        }
        let suspects = plan.steps.indices.contains(position) ? plan.steps[position].mutations : []
        var fields: Logger.Metadata = ["error": "\(failure.error)", "suspects": "\(suspects.count)"]
        // Of several suspects, a smaller batch will name the one.
        if let culprit = suspects.count == 1 ? suspects.first : batch.count == 1 ? 0 : nil {
            fields["request_id"] = batch.entries[culprit].mutation.request.map { "\($0)" }
        }
        logger.log(
            level: failure.error.isRepeatedDelivery ? .debug : .error, "lane \(fence.lane): a batch was refused",
            metadata: fields)
        step { $0.refused(failure.error, suspects: suspects, at: $1) }
    }

    private func fail(_ error: StoreError, _ connection: inout Connection?) {
        if case .invalid = error {
            // Nothing was sent: a statement does not fit its query, and bisecting finds it.
            logger.error("lane \(fence.lane): \(error)")
            return step { $0.refused(error, suspects: [], at: $1) }
        }
        guard connection?.isUsable == true else { return lose(&connection, "\(error)") }
        logger.warning("lane \(fence.lane): \(error)")
        retry(after: error)
    }
}
