import FluxConfiguration
import FluxCore
import FluxFiles
import FluxStore
import Foundation
import NIOConcurrencyHelpers
import NIOCore

/// The backups that can be restored, except the continuous one (`ContinuousRestore`).
extension Restore {
    /// Restores what `flux backup` has written.
    /// - Returns: how many files its database names that it lacks.
    package func run(_ backup: BackupFolder.Verified, in folder: BackupFolder) async throws -> Int {
        try await run(as: backup.identity, dataKey: backup.dataKey) { place, finish in
            try await folder.withDump(of: backup, progress: installation.progress) { loader in
                try await installation.load(loader, into: place, advise: advise) { database, server in
                    let missing = try await backup.missingFileCount(in: database)
                    try await withFiles(backup.files) {
                        FileReader(file: NIOLockedValueBox(try folder.reader(of: BackupEntry.name(of: $0))))
                    } _: {
                        try await finish(
                            Loaded(
                                database: database, time: backup.manifest.begunAt, files: backup.files,
                                bareServer: server))
                    }
                    return missing
                }
            }
        }
    }

    /// Restores what `pg_dump --format=custom` has written.
    package func run(dump path: String) async throws {
        let loader = DumpLoader(
            try DumpFile(path, writer: 0), cluster: try installation.identity()?.cluster.bytes,
            progress: installation.progress)
        try await run(as: nil, dataKey: nil) { place, finish in
            try await installation.load(loader, into: place, advise: advise) {
                try await finish(Loaded(database: $0, bareServer: $1))
            }
        }
    }

    /// Goes back to what an earlier restore or upgrade has replaced, which stays as it is.
    package func run(_ kept: ReplacedData) async throws {
        guard access(kept.data + "/PG_VERSION", F_OK) == 0 else {
            throw CommandFailure(
                .configuration,
                "\(kept.path) has no database; its files belong into the storage of the one that was replaced")
        }
        let source = DirectoryStorage(reading: kept.files)
        var keys: [ObjectKey] = []
        try await source.list { keys += $0 }
        try await run(as: installation.requireIdentity(), dataKey: nil) { place, finish in
            guard case .staging(var settings, let staging, _) = place else { throw Self.needsPrivatePostgres }
            // The copy may have been ended at once, and then has WAL to replay.
            settings.settings = ["fsync": "off"]
            installation.progress("Copying the database")
            try SystemProgram.run([
                "cp", "--archive", "--reflink=auto", "--no-target-directory", kept.data, staging.data,
            ])
            try await PrivatePostgres.stage(settings, logger: installation.logger).whileRunning { server in
                try await installation.withDatabase(at: server.url) { database in
                    try await withFiles(keys) {
                        try await source.open($0, range: nil)?.reader
                    } _: {
                        try await finish(Loaded(database: database, time: kept.time, files: keys))
                    }
                }
            }
        }
    }

    static let needsPrivatePostgres = CommandFailure(
        .configuration, "this backup restores only a private Postgres; remove database.url")

    /// Puts files into the storage, and takes the new ones out again if `work` fails.
    private func withFiles(
        _ keys: [ObjectKey], open: @escaping @Sendable (ObjectKey) async throws -> (any ObjectReader)?,
        _ work: () async throws -> Void
    ) async throws {
        let (storage, added) = (try installation.storage(), NIOLockedValueBox<[ObjectKey]>([]))
        do {
            try await installation.copyFiles(keys, "Copying the files", into: storage) { key in
                if try await storage.open(key, range: nil) == nil { added.withLockedValue { $0.append(key) } }
                return try await open(key)
            }
            try await work()
        } catch {
            await storage.deleteRestored(added.withLockedValue(\.self), advise: advise)
            throw error
        }
    }

    /// Reads a file of the backup. A `DirectoryStorage` would write into a backup, which may be read-only.
    private struct FileReader: ObjectReader {
        let file: NIOLockedValueBox<BackupFileReader>

        func next() throws(StorageError) -> ByteBuffer? {
            do {
                return try file.withLockedValue { try $0.next() }.map { ByteBuffer(bytes: $0) }
            } catch {
                throw .unavailable(CommandFailure(explaining: error).message)
            }
        }
    }
}

extension Installation {
    /// Loads a dump, and runs a private server for the time of `work`.
    func load<Value>(
        _ loader: DumpLoader, into place: Restore.Place, advise: ([String]) -> Void,
        _ work: (Database, PrivatePostgres?) async throws -> Value
    ) async throws -> Value {
        func fill(_ url: String, _ server: PrivatePostgres?) async throws -> Value {
            let omitted = try await loader.load(into: url)
            if !omitted.isEmpty {
                advise(
                    ["These were left out, because they need objects that are not Flux's:"] + omitted.map { "  " + $0 })
            }
            return try await withDatabase(at: url) { database in
                if server != nil { try await UnfinishedRestore(in: database).finish() }
                return try await work(database, server)
            }
        }
        switch place {
        case .external(let url): return try await fill(url, nil)
        case .staging(let settings, _, let version):
            progress("Making a Postgres")
            let installed = version.flatMap { ServerDirectory.installation(ofMissing: $0) == nil ? String($0) : nil }
            return try await PrivatePostgres.stage(settings, version: installed, logger: logger)
                .whileRunning { try await fill($0.url, $0) }
        }
    }

    /// Gives `work` a place for a server in the temporary directory, for a check.
    func withScratchServer<Value>(_ work: (ServerDirectory) async throws -> Value) async throws -> Value {
        let scratch = try ScratchFolder()
        defer { withExtendedLifetime(scratch) {} }
        // Postgres may be another user. It is the one that the node's Postgres has, or will have.
        chmod(scratch.path, 0o711)
        mkdir(scratch.path + "/postgres", 0o700)
        try (ServiceUser(owning: dataDirectory + "/postgres") ?? ServiceUser(owning: dataDirectory))?
            .take(scratch.path + "/postgres")
        let server = try ServerDirectory(below: scratch.path)
        defer { server.remove() }
        return try await server.withStaging(work)
    }

    /// Loads a dump into a server that is then thrown away, and throws unless a node could start on it.
    func check<Value>(
        _ loader: DumpLoader, in staging: ServerDirectory, advise: ([String]) -> Void,
        _ work: (Database) async throws -> Value
    ) async throws -> Value {
        let settings = PrivatePostgres.Configuration(dataDirectory: dataDirectory).building(in: staging)
        return try await load(loader, into: .staging(settings, staging, version: nil), advise: advise) { database, _ in
            let value = try await work(database)
            try await requireWholeSchema(in: database)
            return value
        }
    }

    func requireWholeSchema(in restored: Database) async throws {
        if let complaint = try await migrate(restored: restored) { throw CommandFailure.damagedBackup(complaint) }
    }

    /// Checks that a backup loads.
    /// - Returns: how many files its database names that it lacks. Nil if no Postgres is installed to load it into.
    package func check(_ backup: BackupFolder.Verified, in folder: BackupFolder, advise: ([String]) -> Void)
        async throws -> Int?
    {
        guard (try? PrivatePostgres.requirePrograms()) != nil else { return nil }
        return try await withScratchServer { staging in
            try await folder.withDump(of: backup, progress: progress) { loader in
                try await check(loader, in: staging, advise: advise) { try await backup.missingFileCount(in: $0) }
            }
        }
    }
}
