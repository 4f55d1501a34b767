import FluxAPI
import FluxConfiguration
import FluxCore
import FluxStore
import Logging
import Metrics
import NIOConcurrencyHelpers
import NIOPosix

/// Keeps what the node has seen of its database across restarts, and restarts the node when the database has gone back (I13).
final class NodeHistory: Sendable {
    /// Seconds between two saves while the version stays. A crash forgets the commits of that time, and of a second more.
    private static let saveInterval: Int64 = 4

    private let history: HistoryGuard
    private let file: HistoryFile?
    private let logger: Logger
    private let writing = NIOLock()
    private let saved = NIOLockedValueBox<HistoryGuard.Snapshot?>(nil)

    init(_ history: HistoryGuard, file: HistoryFile?, logger: Logger) {
        self.history = history
        self.file = file
        self.logger = logger
    }

    func resume(node: UInt16, url: String) async throws {
        guard let snapshot = try file?.read() else { return }
        try await history.resume(snapshot, node: node, url: url)
    }

    /// Every rollback is followed by a start, so this is where it is reported.
    func begin(_ run: NodeRun, in database: Database, requiresFsync: Bool) async throws(StoreError) {
        let recovery = HistoryGuard.Recovery { [logger] in
            ProcessRestart.now(because: "the database was rolled back, so the node drops its state", logger: logger)
        }
        try await history.begin(run, in: database, requiresFsync: requiresFsync, recovery: recovery)
        let rollback = try await Rollback.last(in: database)
        if let rollback, Timestamp(milliseconds: rollback.id).adding(seconds: 86_400) > .now() {
            logger.log(level: rollback.isRestore ? .notice : .error, "\(rollback.text)")
        }
        let loss = rollback?.isRestore == false ? rollback : nil
        Gauge(label: "flux_database_lost_from_seconds").record(loss?.lostFrom.seconds ?? 0)
        Gauge(label: "flux_database_lost_until_seconds").record(loss?.lostUntil.seconds ?? 0)
    }

    var jobs: [Job] {
        let job = Job("history.save", every: .milliseconds(500)) { [self] in
            if isSaveDue { try await NIOThreadPool.singleton.runIfActive { try self.save() } }
        }
        return file == nil ? [] : [job.when { self.isSaveDue }]
    }

    private var isSaveDue: Bool {
        let seen = history.snapshot.seen
        guard let last = saved.withLockedValue({ $0 }), last.seen.version == seen.version else { return true }
        return last.seen != seen && abs(Timestamp.now().seconds - last.lastCommit.seconds) >= Self.saveInterval
    }

    func save() throws {
        // The job may still be writing when the node stops. `saved` stays free, because the status poll reads it.
        try writing.withLock {
            let snapshot = history.snapshot
            try file?.write(snapshot)
            saved.withLockedValue { $0 = snapshot }
        }
    }
}
