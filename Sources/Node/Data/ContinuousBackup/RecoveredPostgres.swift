import FluxConfiguration
import FluxCore
import FluxFiles
import FluxStore
import Foundation
import Logging

/// A temporary private Postgres, into which a continuous backup is recovered before it replaces anything.
struct RecoveredPostgres {
    private static let replayed = PreparedQuery(
        "recovery.replayed", "SELECT pg_last_xact_replay_timestamp(), pg_walfile_name(pg_last_wal_replay_lsn() - 1)")
    /// The room for WAL beside the database.
    private static let logBytes = 96 << 20
    /// Runs before each WAL file is fetched. Postgres would keep every file until it has replayed the next two checkpoints, but fetches
    /// again any that it needs.
    private static let removingOldLog =
        "(cd pg_wal && ls -t | grep -xE \"[0-9A-F]{24}\" | tail -n +4 | xargs -r rm -f); "
    /// What pgBackRest adds to the settings of `ALTER SYSTEM`.
    private static let recoveryPrefixes = ["restore_command", "recovery_target", "# Recovery settings"]

    let path: String
    private let installation: Installation
    let server: ServerDirectory
    private let reserve: DiskReserve
    let advise: ([String]) -> Void

    /// - Parameter path: a directory of its own. What an interrupted restore has left there is removed.
    init(at path: String, for installation: Installation, reserve: DiskReserve, advise: @escaping ([String]) -> Void)
        throws
    {
        self.advise = advise
        self.reserve = reserve
        self.path = path
        self.installation = installation
        try FileManager.default.createDirectory(
            atPath: path + "/postgres", withIntermediateDirectories: true, attributes: [.posixPermissions: 0o711])
        // It runs as the user that the node's Postgres has, or will have.
        let data = installation.dataDirectory
        try (ServiceUser(owning: data + "/postgres") ?? ServiceUser(owning: data))?.take(path + "/postgres")
        server = try ServerDirectory(below: path)
    }

    /// Recovers a chain, and runs the server for the time of `work`, which gets the time that was reached.
    /// - Parameter time: nil for the end of the WAL.
    func recover<Value>(
        _ chain: BackupCatalog.Chain, of target: BackupTarget, to time: Timestamp?,
        _ work: (Database, Timestamp) async throws -> Value
    ) async throws -> Value {
        try makeEmptyServer()
        let backup = try fetch(chain, of: target, to: time)
        // The owner's settings may name ports, certificates and libraries that are not available here.
        let lines = String(decoding: try alteredSettings.read() ?? [], as: UTF8.self).split(separator: "\n")
        let recovery = lines.filter { line in Self.recoveryPrefixes.contains { line.hasPrefix($0) } }
        let postgres = try await replay(
            recovery.map { $0.replacing("restore_command = '", with: "restore_command = '" + Self.removingOldLog) })
        return try await run(postgres) { database in
            guard let row = try await database.run(Statement(Self.replayed)).first,
                let segment = WALSegment(try row.text(1))
            else { throw StoreError.corrupt("the server did not report how far it has recovered") }
            // After a second start, only the log knows the last commit.
            let last = try row.optionalTimestamp(0) ?? loggedTime(in: "last completed transaction was at log time")
            let start = backup.endedAt.adding(seconds: -1)
            let log = ReplayedLog(
                reached: max(last ?? start, start), nextCommit: loggedTime(in: "recovery stopping before"),
                segment: segment,
                hadRunningNode: try await BackupStore(database, schema: DatabaseInfo(database).schema).hadRunningNode())
            try log.require(time, of: chain, now: .now())
            try writeAlteredSettings(lines.filter { !recovery.contains($0) })
            return try await work(database, log.reached)
        }
    }

    /// The same for a dump, with the newest Postgres that is installed.
    func load<Value>(
        _ dump: BackupDump, ofPostgres version: Int, in target: BackupTarget,
        _ work: (Database, Timestamp) async throws -> Value
    ) async throws -> Value {
        try makeEmptyServer()
        // The dump is less than half as large as its database.
        try requireRoom(for: dump.restoredBytes * 3 / 2)
        let file = server.root + "/database.dump"
        try PrivateFile(path: file).write([])
        let handle = try FileHandle(forWritingTo: URL(fileURLWithPath: file))
        try await dump.read(from: target) { try handle.write(contentsOf: $0) }
        try handle.close()
        var configuration = configuration
        configuration.segmentMegabytes = WALArchiving.segmentMegabytes
        configuration.settings.merge(["wal_level": "minimal", "max_wal_senders": "0", "max_wal_size": "32MB"]) { $1 }
        let postgres = try await PrivatePostgres.start(configuration, logger: installation.logger)
        return try await run(postgres) { database in
            try await DumpPrograms(url: postgres.url, serverVersion: version).restore(file)
            try await BackupStore(database, schema: DatabaseInfo(database).schema).analyse()
            return try await work(database, dump.time)
        }
    }

    /// It may run beside a node, on a machine with little memory. Its log has to be readable whatever the owner has set.
    private var configuration: PrivatePostgres.Configuration {
        var configuration = PrivatePostgres.Configuration(dataDirectory: path)
        configuration.settings = [
            "ssl": "off", "shared_preload_libraries": "", "session_preload_libraries": "", "shared_buffers": "64MB",
            "wal_recycle": "off", "log_destination": "stderr", "log_min_messages": "warning", "log_timezone": "UTC",
            "lc_messages": "C",
        ]
        return configuration
    }

    private func makeEmptyServer() throws {
        removeServer()
        try FileManager.default.createDirectory(atPath: server.root, withIntermediateDirectories: true)
        try server.own(server.root)
    }

    private func replay(_ settings: [Substring]) async throws -> PrivatePostgres {
        try Task.checkCancellation()
        try writeAlteredSettings(settings)
        do {
            return try await PrivatePostgres.recover(configuration, logger: installation.logger)
        } catch {
            let reason = loggedError ?? "\(error)"
            let withoutGoal = settings.filter { !$0.hasPrefix("recovery_target_time ") }
            // An idle server has no commit after the goal. `ReplayedLog` tells that from a log that is cut short.
            if reason.contains("recovery ended before"), withoutGoal != settings {
                return try await replay(withoutGoal)
            }
            if isDiskFull { throw noRoom }
            throw CommandFailure(.configuration, "Postgres cannot replay the backup's log: \(reason)")
        }
    }

    private func run<Value>(_ postgres: PrivatePostgres, _ work: (Database) async throws -> Value) async throws -> Value
    {
        try await withCleanup {
            do {
                return try await installation.withDatabase(at: postgres.url, work)
            } catch  where isDiskFull || error as? StorageError == .full {
                throw noRoom
            }
        } cleanup: {
            try await postgres.stop()
        }
    }

    private var isDiskFull: Bool { DiskReserve(bytes: 17 << 20).room(in: path) == 0 }

    private var noRoom: CommandFailure { CommandFailure(.cannotCreate, "\(path) has no room for the restored server") }

    private func requireRoom(for bytes: Int) throws {
        let needed = bytes + Self.logBytes
        guard needed > reserve.room(in: server.root) ?? .max else { return }
        throw CommandFailure(
            .cannotCreate, "\(path) has no room for the \(needed >> 20) MiB of the database and its log")
    }

    private var alteredSettings: PrivateFile { PrivateFile(path: server.data + "/postgresql.auto.conf") }

    private func writeAlteredSettings(_ lines: [Substring]) throws {
        try alteredSettings.write(Array((lines.joined(separator: "\n") + "\n").utf8))
        try server.own(alteredSettings.path)
    }

    private func fetch(_ chain: BackupCatalog.Chain, of target: BackupTarget, to time: Timestamp?) throws
        -> PgBackRest.FullBackup
    {
        if let folder = target.location.path, try !server.run(["test", "-x", folder + "/postgres"]).succeeded {
            throw CommandFailure(
                .configuration,
                "Postgres's user cannot read \(folder)/postgres; give the backup to that user with chown -R")
        }
        let repository = try PgBackRest(chain, in: target, server: server, file: server.root + "/restore.conf")
        do {
            let end = time ?? chain.span?.upperBound ?? .now()
            let backups = try repository.backups().filter { $0.endedAt <= end }
            var failure = CommandFailure(.configuration, "its full backup is missing")
            // An earlier one reaches the same time with more WAL.
            for backup in (backups.filter(\.hasDamagedPages) + backups.filter { !$0.hasDamagedPages }).reversed() {
                try? FileManager.default.removeItem(atPath: server.data)
                try requireRoom(for: backup.restoredBytes)
                if backup.hasDamagedPages { advise(["The full backup \(backup.label) has invalid page checksums."]) }
                do {
                    try repository.restore(backup, to: time)
                    return backup
                } catch let error as CommandFailure {
                    advise(["The full backup \(backup.label) cannot be restored."])
                    failure = error
                }
            }
            throw failure
        } catch let failure as CommandFailure where failure.status != .cannotCreate {
            throw CommandFailure(.configuration, "the backup is damaged, or cannot be fetched: \(failure.message)")
        }
    }

    private var loggedError: String? {
        // The others are about our attempts to connect.
        loggedLine { ($0.contains("FATAL") || $0.contains("PANIC")) && !$0.contains("the database system is") }
    }

    /// The time at the end of the last line that has this text, such as `2030-01-31 14:05:00.25+00`.
    private func loggedTime(in text: String) -> Timestamp? {
        let words = loggedLine { $0.contains(text) }?.split(separator: " ").suffix(2) ?? []
        return Timestamp(iso8601: words.joined(separator: "T") + ":00")
    }

    private func loggedLine(where matches: (String) -> Bool) -> String? {
        server.log.tail(LogFile.limit).utf8.split(separator: UInt8(ascii: "\n")).lazy
            .map { String(decoding: $0, as: UTF8.self) }.last(where: matches)
    }

    /// Makes it the node's Postgres. The former data stays beside it, until the next restore.
    func install(as destination: ServerDirectory) throws {
        let (manager, replaced) = (FileManager.default, destination.data + "-replaced")
        Self.stop(destination)
        try manager.createDirectory(atPath: destination.root, withIntermediateDirectories: true)
        try server.own(destination.root)
        // Between two mounts this is a copy, which may fail halfway.
        let new = destination.data + "-new"
        try? manager.removeItem(atPath: new)
        try SystemProgram.run(["mv", "--no-target-directory", server.data, new])
        try SystemProgram.run(["sync", "--file-system", new])
        // The new timeline belongs into a new chain.
        unlink(destination.archiveConfiguration)
        if manager.fileExists(atPath: destination.data) {
            try? manager.removeItem(atPath: replaced)
            try manager.moveItem(atPath: destination.data, toPath: replaced)
        }
        try manager.moveItem(atPath: new, toPath: destination.data)
        try SystemProgram.run(["sync", destination.root])
    }

    func spool() throws -> UploadSpool { try UploadSpool(directory: path + "/spool", reserve: reserve) }

    func remove() {
        removeServer()
        try? FileManager.default.removeItem(atPath: path)
    }

    private func removeServer() {
        Self.stop(server)
        for folder in [server.sockets, server.root] { try? FileManager.default.removeItem(atPath: folder) }
    }

    /// A server outlives a node or a restore that was killed.
    private static func stop(_ server: ServerDirectory) {
        guard interrupt(server) else { return }
        while server.isRunning { usleep(50_000) }
    }

    /// Tells a server to end at once. Returns false if none runs.
    @discardableResult
    static func interrupt(_ server: ServerDirectory) -> Bool {
        guard server.isRunning, let text = try? TextFile.read(server.data + "/postmaster.pid"),
            let process = pid_t(text.prefix(while: \.isNumber))
        else { return false }
        return kill(process, SIGQUIT) == 0
    }
}
