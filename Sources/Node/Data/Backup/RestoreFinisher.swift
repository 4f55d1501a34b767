import FluxConfiguration
import FluxCore
import FluxFiles
import FluxSecurity
import FluxStore
import Foundation

/// Makes a loaded backup ready for its first node. It changes only the restored database.
struct RestoreFinisher {
    let restore: Restore
    let identity: MemberIdentity?
    let dataKey: SealingKey?
    let replaced: ReplacedDatabase
    let kept: ReplacedData

    private var installation: Installation { restore.installation }

    /// - Parameter url: that of the database, if it is the operator's own.
    func finish(_ loaded: Restore.Loaded, at url: String?) async throws {
        let (database, configuration) = (loaded.database, installation.configuration)
        let survey = try await DatabaseInfo(database)
        let begun = if let time = loaded.time { time } else { try await Rollback.lastChange(in: database) }
        if let complaint = try await installation.migrate(restored: database) {
            restore.advise(["No node starts yet, because \(complaint). \(SchemaCheck.remedy)"])
        }
        let time = try await RestoredAccess(database, logger: installation.logger).lostTime(after: begun)
        try await replaced.open(beside: url.map { (database, $0) }) { former, server in
            if let server, let bare = loaded.bareServer { await customize(bare, like: server) }
            installation.progress("Carrying revoked access over")
            restore.advise(
                try await installation.carryAccess(
                    from: ifSameServer(former, as: survey.cluster), to: database,
                    undoesRevocations: restore.undoesRevocations))
        }
        if let dataKey, let identity {
            try await SealingStore(database).replace(MasterKeys(configuration, identity: identity).seal(dataKey))
        }
        let store = BackupStore(database, schema: Migration.all.count)
        try await LeaseStore(database).raiseEveryEpoch(afterRestoring: time)
        try await store.settle(node: identity?.node.rawValue, configured: configuration.sharedValues)
        if survey.schema >= FilesInUse.firstSchema, ownsStorage { try await setFilesAside(loaded, store) }
        let others = try await ClusterStore(database).members().map(\.node.name).filter { $0 != identity?.name }
        guard identity != nil, !others.isEmpty else { return }
        restore.advise([
            "The other nodes are marked as stopped: \(others.joined(separator: ", ")). Start each on this database, "
                + "or remove it with `flux node remove`. If this is a copy and they still run, "
                + "run `flux node init --anew` with this node's --config or --data-dir instead."
        ])
    }

    /// One that cannot say is damaged, and gives what it can.
    private func ifSameServer(_ former: Database?, as cluster: [UInt8]?) async throws -> Database? {
        guard let former, let survey = try? await DatabaseInfo(former), survey.cluster != cluster else { return former }
        guard restore.replacedURL == nil else {
            throw CommandFailure(.wrongCluster, "--replaced-database-url leads to no database of this server")
        }
        return nil
    }

    private func customize(_ bare: PrivatePostgres, like former: PrivatePostgres) async {
        do {
            try await bare.copy(from: former, withOwnDatabase: false, progress: installation.progress)
        } catch {
            restore.advise(["The replaced Postgres's roles, settings or other databases were not all copied: \(error)"])
        }
    }

    /// A bucket or a directory elsewhere may be that of an original that still runs, unless this node has run with it as the real one.
    private var ownsStorage: Bool {
        let configuration = installation.configuration
        if configuration.storage.kind == .directory, configuration.storage.directory == nil { return true }
        return !configuration.isRestoredCopy && (try? PurgeCutoffFile(in: installation.dataDirectory).read()) != nil
    }

    /// Deletes the uploads that were set aside, once the restored database is in service.
    func deleteLaterUploads() async throws {
        let storage = try installation.storage()
        try await DirectoryStorage(reading: kept.files).list { for key in $0 { try await storage.delete(key) } }
    }

    /// Copies the later uploads to the replaced data. Whichever are left in a storage, the nodes delete when they start.
    private func setFilesAside(_ loaded: Restore.Loaded, _ store: BackupStore) async throws {
        installation.progress("Looking for later uploads")
        let used = try await FilesInUse(loaded.database).all().union(loaded.files.map(\.description))
        let storage = try installation.storageToRead()
        var unused: [String] = []
        try await storage.list { unused += $0.map(\.description).filter { !used.contains($0) } }
        let keys = try await store.discardFiles(unused).compactMap(ObjectKey.init(path:))
        guard !keys.isEmpty else { return }
        try kept.make()
        let aside = try DirectoryStorage(root: kept.files, reserve: DiskReserve(bytes: 0))
        try await installation.copyFiles(keys, "Setting later uploads aside", into: aside) {
            try await storage.open($0, range: nil)?.reader
        }
    }
}

extension Installation {
    /// Brings a restored database to this build's schema. Returns what it lacks of that, if anything.
    func migrate(restored database: Database) async throws -> String? {
        let schema = try await DatabaseInfo(database).schema
        guard schema <= Migration.all.count else {
            throw CommandFailure(
                .configuration, "the backup is from a newer Flux (schema \(schema)); upgrade Flux first")
        }
        progress("Checking the schema")
        try await BackupStore(database, schema: schema).stopNodes()
        try await Migrator().migrate(database, logger: logger)
        return try await SchemaCheck(database).complaint()
    }

    /// Reads several at a time, and stores them in batches.
    func copyFiles(
        _ keys: [ObjectKey], _ step: String, into storage: any ObjectStorage,
        open: @escaping @Sendable (ObjectKey) async throws -> (any ObjectReader)?
    ) async throws {
        let spool = try UploadSpool(directory: dataDirectory + "/uploads", reserve: DiskReserve(bytes: 0))
        let batch = ObjectBatch { try await storage.put($0) }
        _ = try await keys.failing(step, progress) { key in
            guard let reader = try await open(key) else { return true }
            try await batch.add(NewObject(spool.collect(reader), at: key, contentType: "application/octet-stream"))
            return true
        }
        try await batch.flush()
    }
}

extension ObjectStorage {
    /// Takes out the files that a failed restore has added. Some were deleted on purpose, and nothing would delete them again.
    func deleteRestored(_ keys: [ObjectKey], advise: ([String]) -> Void) async {
        var failures: [String] = []
        for key in keys {
            do { try await delete(key) } catch { failures.append("  \(key): \(error)") }
        }
        guard !failures.isEmpty else { return }
        advise(
            ["The failed restore could not remove \(counted(failures.count, "file")) from the storage. Delete these:"]
                + failures)
    }
}

extension [ObjectKey] {
    /// The keys for which `work` returns false. It runs for eight at a time.
    func failing(_ step: String, _ progress: StepProgress, _ work: @escaping @Sendable (ObjectKey) async throws -> Bool)
        async throws -> [ObjectKey]
    {
        try await withThrowingTaskGroup(of: [ObjectKey].self) { group in
            var failed: [ObjectKey] = []
            for (index, key) in enumerated() {
                if index >= 8 { failed += try await group.next() ?? [] }
                group.addTask { try await work(key) ? [] : [key] }
                progress(step, index + 1, of: count)
            }
            return try await group.reduce(failed, +)
        }
    }
}
