import Foundation
import Logging
import Metrics

/// The shell of `PoolState`: one thread per connection, and one that tells callers when their time is up.
final class Pool: Sendable {
    let configuration: DatabaseConfiguration
    private let logger: Logger
    private let origin: ContinuousClock.Instant = .now
    private let shared: Locked<Shared>
    private let wakeups: [Wakeup]
    private let timekeeper: Wakeup
    private let waits = Metrics.Timer(label: "flux_postgres_connection_wait_seconds")

    /// The most reads that share their round trips.
    private static let batchLimit = 8

    private struct Shared {
        var state: PoolState<PoolJob>
        var liveThreads: Int
        var isClosing = false
        /// Why the first worker last had no connection.
        var lastReason: String?
        var lastDamage: StoreError?
        /// When the timekeeper looks next. Each look goes through all waiting calls, so it is woken only for an earlier deadline.
        var nextLook: Duration?
        var whenEnded: [@Sendable () -> Void] = []
    }

    init(configuration: DatabaseConfiguration, logger: Logger) throws(StoreError) {
        _ = try ConnectionString(configuration.url)
        self.configuration = configuration
        self.logger = logger
        let count = max(1, configuration.connections)
        var wakeups: [Wakeup] = []
        for _ in 0..<count { wakeups.append(try Wakeup()) }
        self.wakeups = wakeups
        timekeeper = try Wakeup()
        let state = PoolState<PoolJob>(
            workers: count, waitingLimit: configuration.waitingLimit,
            shortestBackoff: configuration.shortestBackoff, longestBackoff: configuration.longestBackoff)
        shared = Locked(Shared(state: state, liveThreads: count + 1))
    }

    var connectedCount: Int { shared.withLock { $0.state.connectedCount } }

    /// Starts the threads; to be called once.
    func start() {
        for worker in wakeups.indices {
            Thread.detachNamed("pg-pool-\(worker)") { [self] in work(as: worker) }
        }
        Thread.detachNamed("pg-deadlines") { [self] in keepTime() }
    }

    /// Takes a call in, or refuses it at once.
    func submit(_ job: PoolJob) {
        handle(
            shared.withLock { $0.state.submit(job, deadline: job.deadline - origin, reusesPlans: job.reusesPlans) },
            of: job)
    }

    /// Refuses new calls and lets the threads end.
    func close() {
        let refused = shared.withLock {
            $0.isClosing = true
            return $0.state.close()
        }
        for job in refused { job.fail(.closed) }
        for wakeup in wakeups { wakeup.wake() }
        timekeeper.wake()
    }

    /// Calls `body` once all threads have ended, which may be now.
    func whenEnded(_ body: @escaping @Sendable () -> Void) {
        let hasEnded = shared.withLock {
            if $0.liveThreads > 0 { $0.whenEnded.append(body) }
            return $0.liveThreads == 0
        }
        if hasEnded { body() }
    }

    // MARK: Threads

    private var now: Duration { ContinuousClock.now - origin }

    private func work(as worker: Int) {
        var connection: Connection?
        var done: [PoolJob] = []
        let writer = configuration.history?.newWriter()
        loop: while true {
            let step = shared.withLock { $0.state.step(worker: worker, at: now) }
            // Only now, so that the caller's next call finds this worker idle.
            for job in exchange(&done, with: []) { job.succeed() }
            switch step {
            case .connect:
                connection = connect(worker)
                connection?.writer = writer
            case .run(let job):
                guard let live = connection, live.checkIdle() else {
                    lose(&connection, worker: worker, reason: "the connection was closed while idle")
                    resubmit(job)
                    continue
                }
                let others =
                    job.read == nil
                    ? [] : shared.withLock { $0.state.takeBatch(upTo: Self.batchLimit - 1) { $0.read != nil } }
                let jobs = [job] + others
                if others.isEmpty ? run(job, on: live) : run(batch: jobs, on: live) { done = jobs }
                if !live.isUsable { lose(&connection, worker: worker, reason: "the connection broke under a call") }
            case .idle:
                wakeups[worker].wait(orReadable: connection?.socket, for: nil)
                if connection?.checkIdle() == false {
                    lose(&connection, worker: worker, reason: "the connection was closed while idle")
                }
            case .sleep(let until):
                wakeups[worker].wait(orReadable: nil, for: until - now)
            case .end:
                break loop
            }
        }
        connection = nil
        threadEnded()
    }

    private func connect(_ worker: Int) -> Connection? {
        let begun = now
        do throws(StoreError) {
            let connection = try ServerSearch(configuration).connect()
            let wasAway = shared.withLock { shared in
                defer { shared.state.connected(worker: worker) }
                return shared.state.lastFailure != nil
            }
            configuration.watch?.note(configuration.applicationName, refused: nil)
            if wasAway { logger.info("connected to Postgres again") }
            return connection
        } catch {
            if connectedCount == 0 { configuration.watch?.note(configuration.applicationName, refused: error.reason) }
            // The backoff counts from the attempt's start, so that no pause follows one that has waited already.
            noteLoss(worker: worker, reason: error.reason, at: begun)
            return nil
        }
    }

    private func lose(_ connection: inout Connection?, worker: Int, reason: String) {
        connection = nil
        Counter(label: "flux_postgres_connections_lost_total").increment()
        noteLoss(worker: worker, reason: reason, at: now)
    }

    private func noteLoss(worker: Int, reason: String, at now: Duration) {
        let isFirst = shared.withLock { shared in
            // The first failure seldom names the cause of a long outage.
            let isFirst = shared.state.lastFailure == nil || worker == 0 && shared.lastReason != reason
            if worker == 0 { shared.lastReason = reason }
            shared.state.disconnected(worker: worker, reason: reason, at: now, jitter: Double.random(in: 0...1))
            return isFirst
        }
        logger.log(level: isFirst ? .warning : .debug, "\(reason)")
    }

    /// Returns whether the job has its result. Otherwise it has failed, or waits again.
    private func run(_ job: PoolJob, on connection: Connection) -> Bool {
        waits.record(duration: .now - job.submitted)
        do throws(StoreError) {
            guard job.deadline > .now else { throw .timedOut }
            try job.run(connection, job.deadline)
            return true
        } catch {
            // A server that takes no writes has done nothing; the next connection leads to one that does.
            if error.isFromReadOnlyServer || error.isUnavailable && job.isRepeatable && !connection.isUsable {
                resubmit(job)
            } else {
                if job.isRepeatable, error.isDamage { noteDamage(error) }
                job.fail(error)
            }
            return false
        }
    }

    /// A reader is only told to try again, so the cause is logged here. Its retries would repeat the line.
    private func noteDamage(_ error: StoreError) {
        guard shared.withLock({ exchange(&$0.lastDamage, with: error) }) != error else { return }
        logger.error("a read has failed", metadata: ["error": "\(error)"])
    }

    /// Returns whether all reads have their results. Otherwise each waits again and then runs alone, so that none gets another's error.
    private func run(batch: [PoolJob], on connection: Connection) -> Bool {
        let begun = ContinuousClock.now
        let deadline = batch.map(\.deadline).min() ?? begun
        if deadline > begun, (try? connection.read(batch.compactMap(\.read), until: deadline)) != nil {
            for job in batch { waits.record(duration: begun - job.submitted) }
            return true
        }
        for var job in batch.reversed() {
            job.read = nil
            resubmit(job)
        }
        return false
    }

    private func resubmit(_ job: PoolJob) {
        handle(shared.withLock { $0.state.resubmit(job, deadline: job.deadline - origin) }, of: job)
    }

    private func keepTime() {
        while true {
            let (expired, next, isOver, failure) = shared.withLock { shared in
                let expired = shared.state.expire(at: now)
                shared.nextLook = shared.state.nextDeadline
                return (
                    expired, shared.nextLook,
                    shared.isClosing && shared.state.waitingCount == 0,
                    shared.state.connectedCount == 0 ? shared.state.lastFailure : nil
                )
            }
            for job in expired {
                waits.record(duration: .now - job.submitted)
                job.fail(failure.map { .unavailable($0) } ?? .timedOut)
            }
            if isOver { break }
            timekeeper.wait(orReadable: nil, for: next.map { $0 - now })
        }
        threadEnded()
    }

    private func handle(_ submission: PoolState<PoolJob>.Submission, of job: PoolJob) {
        switch submission {
        case .wake(let worker): wakeups[worker].wake()
        case .queued:
            let nextLook = shared.withLock { $0.nextLook }
            if nextLook.map({ job.deadline - origin < $0 }) ?? true { timekeeper.wake() }
        case .refused(let error): job.fail(error)
        }
    }

    private func threadEnded() {
        let callbacks = shared.withLock { shared -> [@Sendable () -> Void] in
            shared.liveThreads -= 1
            guard shared.liveThreads == 0 else { return [] }
            defer { shared.whenEnded = [] }
            return shared.whenEnded
        }
        for callback in callbacks { callback() }
    }
}
