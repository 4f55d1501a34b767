import FluxConfiguration
import FluxCore
import FluxFiles
import FluxSecurity
import FluxStore
import Foundation
import NIOConcurrencyHelpers

/// Restores a node that does not run from its continuous backup, which is only read.
///
/// The database is recovered beside the node's own, and replaces that only when it and its files have proved whole.
package struct ContinuousRestore: Sendable {
    package struct Outcome {
        /// The database has every commit up to this time, and none that is later.
        package let time: Timestamp
        package let fileCount: Int
        package let missingFileCount: Int
        /// Whether the end of the log was left out, because files of it are missing.
        package let hasLaterLog: Bool
    }

    private struct IncompleteFiles: Error { let keys: [ObjectKey] }

    private let target: BackupTarget
    private let catalog: BackupCatalog
    private let chain: BackupCatalog.Chain
    private var time: Timestamp?
    private let skipsMissingFiles: Bool
    /// What is restored in place of the chain, whose version of Postgres is not installed.
    private var fallback: (dump: BackupDump, advice: String)?

    /// Refuses a wrong passphrase, and a time that the backup does not cover.
    /// - Parameter time: nil for the latest moment.
    package init(_ settings: BackupSettings, to time: Timestamp?, skipsMissingFiles: Bool) async throws {
        try PgBackRest.requireProgram()
        let (target, catalog) = try await BackupTarget.open(settings, writes: false)
        guard let catalog else { throw CommandFailure(.configuration, "\(target.location) holds no continuous backup") }
        guard let chain = catalog.chains.chain(for: time), time ?? .now() <= .now() else {
            throw CommandFailure(.configuration, "the backup does not reach that time; it covers \(catalog.coverage)")
        }
        self.target = target
        self.catalog = catalog
        self.chain = chain
        self.time = time
        self.skipsMissingFiles = skipsMissingFiles
        guard let installation = ServerDirectory.installation(ofMissing: chain.postgres) else { return }
        let need = "Postgres \(chain.postgres), which is not installed (\(installation))"
        guard let dump = chain.dump, time == nil else {
            throw CommandFailure(.unavailable, "the backup's log needs \(need)")
        }
        fallback = (
            dump,
            "This is only the daily dump of \(dump.time.iso8601.prefix(19))Z. The later changes, until "
                + "\((chain.span?.upperBound ?? dump.time).iso8601.prefix(19))Z, need \(need). "
                + "To get them, install it and restore again with --replace, before you start the node."
        )
    }

    /// What the owner has to know if a dump is restored in place of the log.
    package var fallbackAdvice: String? { fallback?.advice }

    /// Leaves out the WAL whose files may still be on their way.
    mutating func stopAtRecordedTime() { time = chain.span?.upperBound }

    package var coverage: String { catalog.coverage }

    package var cluster: ClusterID { catalog.identity.cluster }

    /// Gives `work` the path of the saved configuration.
    package func withConfiguration<Value>(_ work: (String) throws -> Value) throws -> Value {
        let scratch = try ScratchFolder()
        defer { withExtendedLifetime(scratch) {} }
        try scratch.create("node.yaml").write(contentsOf: Data(catalog.configuration.utf8))
        return try work(scratch.path + "/node.yaml")
    }

    /// Recovers the database in the temporary directory, decrypts every file that it names, and loads the dump.
    package func check(for installation: Installation, advise: @escaping ([String]) -> Void) async throws -> Outcome {
        try await installation.withScratchServer { staging in
            let postgres = RecoveredPostgres(
                server: staging, installation: installation, reserve: DiskReserve(), advise: advise)
            return try await check(in: postgres, fileLimit: .max)
        }
    }

    /// - Parameter fileLimit: how many files to decrypt, chosen at random.
    func check(in postgres: RecoveredPostgres, fileLimit: Int) async throws -> Outcome {
        let installation = postgres.installation
        let outcome = try await recover(in: postgres, storage: nil, fileLimit: fileLimit) {
            try await installation.requireWholeSchema(in: $0.database)
        }
        guard fallback == nil, let dump = chain.dump else { return outcome }
        do {
            try await postgres.withDump(dump, of: chain, in: target) { loader in
                try await installation.check(loader, in: postgres.server, advise: { _ in }) { _ in }
            }
        } catch {
            try Task.checkCancellation()
            let failure = CommandFailure(explaining: error)
            guard ![.cannotCreate, .unavailable].contains(failure.status) else { throw failure }
            // The node may have replaced it meanwhile.
            let current = try await BackupTarget.open(target.settings, writes: false, known: target).1
            if current?.chains.contains(where: { $0.dump == chain.dump }) == true {
                postgres.advise([
                    "The dump is damaged, so the backup needs Postgres \(chain.postgres) until its next full backup: "
                        + failure.message
                ])
            }
        }
        return outcome
    }

    package func run(_ restore: Restore) async throws -> Outcome {
        try await restore.run(as: catalog.identity, dataKey: catalog.dataKey) { place, finish in
            guard case .staging(_, let staging, _) = place else { throw Restore.needsPrivatePostgres }
            let postgres = RecoveredPostgres(
                server: staging, installation: restore.installation, reserve: DiskReserve(bytes: 0),
                advise: restore.advise)
            return try await recover(in: postgres, storage: restore.installation.storage(), prepare: finish)
        }
    }

    /// - Parameter storage: nil to only verify the files.
    private func recover(
        in postgres: RecoveredPostgres, storage: (any ObjectStorage)?, fileLimit: Int = .max, prepare: Restore.Finish
    ) async throws -> Outcome {
        do {
            do {
                return try await recover(
                    to: time, in: postgres, storage: storage, fileLimit: fileLimit, prepare: prepare)
            } catch is IncompleteFiles where time == nil && fallback == nil {
                // The last WAL may have overtaken a file. At the catalog's time, all files had arrived.
                return try await recover(
                    to: chain.span?.upperBound, in: postgres, storage: storage, fileLimit: fileLimit, prepare: prepare)
            }
        } catch let missing as IncompleteFiles {
            throw CommandFailure.damagedBackup(
                "\(missing.keys.count) files are missing or unreadable, such as \(missing.keys[0]); "
                    + "add --skip-missing-files to restore the rest")
        } catch let failure as CommandFailure where time.map({ chain.span?.contains($0) }) == false {
            throw CommandFailure(failure.status, "\(failure.message); the backup covers \(coverage)")
        }
    }

    private func recover(
        to time: Timestamp?, in postgres: RecoveredPostgres, storage: (any ObjectStorage)?, fileLimit: Int,
        prepare: Restore.Finish
    ) async throws -> Outcome {
        let spool = try postgres.spool()
        let added = NIOLockedValueBox<[ObjectKey]>([])
        func complete(_ database: Database, reached: Timestamp, bareServer: PrivatePostgres?) async throws -> Outcome {
            var keys = try await FilesInUse(database).all().compactMap(ObjectKey.init(path:))
            if keys.count > fileLimit { keys = Array(keys.shuffled().prefix(fileLimit)) }
            let batch = storage.map { storage in ObjectBatch { try await storage.put($0) } }
            let missing = try await keys.failing("Fetching the files", postgres.installation.progress) { key in
                let size = try await storage?.open(key, range: nil)?.size
                if let size, try await target.hasFile(at: key, size: size) { return true }
                guard let content = try await target.file(at: key, spool: spool) else { return size != nil }
                if size == nil { added.withLockedValue { $0.append(key) } }
                try await batch?.add(NewObject(content, at: key, contentType: "application/octet-stream"))
                return true
            }
            try await batch?.flush()
            guard try skipsMissingFiles || chain.lacked(missing.map(target.storedKey).map(BackupTarget.digest)) else {
                throw IncompleteFiles(keys: missing)
            }
            try await prepare(Restore.Loaded(database: database, time: reached, bareServer: bareServer))
            return Outcome(
                time: reached, fileCount: keys.count - missing.count, missingFileCount: missing.count,
                hasLaterLog: time != self.time)
        }
        do {
            guard let dump = fallback?.dump else {
                return try await postgres.recover(chain, of: target, to: time) {
                    try await complete($0, reached: $1, bareServer: nil)
                }
            }
            var settings = PrivatePostgres.Configuration(dataDirectory: postgres.server.root)
            settings.segmentMegabytes = WALArchiving.segmentMegabytes
            let place = Restore.Place.staging(settings.building(in: postgres.server), postgres.server, version: nil)
            return try await postgres.withDump(dump, of: chain, in: target) { loader in
                try await postgres.installation.load(loader, into: place, advise: postgres.advise) {
                    try await complete($0, reached: dump.time, bareServer: $1)
                }
            }
        } catch {
            await storage?.deleteRestored(added.withLockedValue(\.self), advise: postgres.advise)
            throw error
        }
    }
}
