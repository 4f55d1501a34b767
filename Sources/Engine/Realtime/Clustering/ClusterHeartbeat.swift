import FluxCluster
import FluxCore
import FluxStore
import Logging
import Metrics

/// The shell of `Heartbeats`. It polls Postgres once a second, and commits a heartbeat after each poll that finds the node able to work.
///
/// `@unchecked Sendable` is sound because what changes is touched only on `loop`.
final class ClusterHeartbeat: @unchecked Sendable {
    /// Called on the loop.
    struct Ways {
        /// Postgres has answered. `isHealthy` says whether the node can also do its work there.
        var polled: (StatusPoll.Answer, _ isHealthy: Bool) -> Void
        var committed: (_ living: Set<NodeID>, _ afterBreak: Bool) -> Void
        /// A newer incarnation of this node runs, or it was removed.
        var fenced: () -> Void
    }

    private let poll: StatusPoll
    private let store: LeaseStore
    private let isDatabasePrivate: Bool
    private let loop: ClusterLoop
    private let ways: Ways
    private let logger: Logger
    private let durations = Metrics.Timer(label: "flux_heartbeat_seconds")

    private var heartbeats = Heartbeats()
    private var isAlone = false
    /// `DatabaseChanges.count` when the last heartbeat began.
    private var changesAtBeat: UInt64?
    private var hasLoggedProblem = false
    private var isStopped = false

    init(_ node: NodeRun, _ dependencies: ClusterDependencies, loop: ClusterLoop, ways: Ways) {
        poll = StatusPoll(node: node, database: dependencies.status, watch: dependencies.connections)
        store = LeaseStore(dependencies.heartbeats)
        isDatabasePrivate = dependencies.isDatabasePrivate
        logger = dependencies.logger
        self.loop = loop
        self.ways = ways
    }

    var evidence: Heartbeats.Evidence { heartbeats.evidence }

    /// Polls now, and then once a second until `stop`.
    func start() {
        loop.assertInLoop()
        guard !isStopped else { return }
        let (begun, isLate) = (loop.now, heartbeats.isLate(at: loop.now))
        // On the loop, because a detour through the shared threads costs an idle node several wake-ups a second.
        Task(executorPreference: loop) { [self] in
            let result = await poll.once(isHeartbeatLate: isLate)
            loop.post { [self] in
                guard !isStopped else { return }
                polled(result)
                _ = loop.schedule(at: begun + Heartbeats.interval) { [weak self] in self?.start() }
            }
        }
    }

    func stop() { isStopped = true }

    private func polled(_ result: Result<StatusPoll.Answer, StoreError>) {
        switch result {
        case .success(let answer):
            heartbeats.polled(isWorking: answer.problem == nil)
            isAlone = answer.members.count == 1
            if heartbeats.isHealthy { log(nil) } else if let problem = answer.problem { log(problem) }
            ways.polled(answer, heartbeats.isHealthy)
            beat()
        case .failure(let error):
            heartbeats.polled(isWorking: false)
            failed(error)
        }
    }

    /// Nobody watches the heartbeats of a node without peers. After a failure, only one can show that commits work again.
    /// A shared Postgres may fail over, so there one also follows other work: it dates a loss (`Rollback`), and finds a missing standby.
    private var needsHeartbeat: Bool {
        guard isAlone, heartbeats.isHealthy else { return true }
        return !isDatabasePrivate && (poll.database.changes.count != changesAtBeat || poll.watch.isWaiting)
    }

    private func beat() {
        guard needsHeartbeat, let afterBreak = heartbeats.begin(at: loop.now) else { return }
        changesAtBeat = poll.database.changes.count
        Task(executorPreference: loop) { [self] in
            let begun = ContinuousClock.now
            defer { durations.record(duration: .now - begun) }
            do throws(StoreError) {
                let answer = try await store.heartbeat(poll.node, afterBreak: afterBreak)
                loop.post { self.committed(answer, afterBreak: afterBreak) }
            } catch {
                loop.post {
                    self.heartbeats.failed()
                    self.failed(error)
                }
            }
        }
    }

    private func committed(_ answer: [UInt16: Int64], afterBreak: Bool) {
        guard !isStopped else { return }
        var seen: [NodeID: Int64] = [:]
        for (number, heartbeat) in answer {
            if let node = NodeID(rawValue: number) { seen[node] = heartbeat }
        }
        heartbeats.committed(seeing: seen)
        ways.committed(heartbeats.living, afterBreak)
        beat()
    }

    private func failed(_ error: StoreError) {
        guard !isStopped else { return }
        if error == .fenced { ways.fenced() } else { log("\(error)") }
    }

    /// Logs a problem once, and then its end.
    private func log(_ problem: String?) {
        guard hasLoggedProblem != (problem != nil) else { return }
        hasLoggedProblem.toggle()
        if let problem {
            logger.warning("no heartbeat reaches Postgres", metadata: ["error": "\(problem)"])
        } else {
            logger.notice("heartbeats reach Postgres again")
        }
    }
}
