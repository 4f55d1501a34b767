import FluxAPI
import FluxConfiguration
import FluxCore
import FluxStore
import Foundation

/// Writes a backup while the nodes run.
///
/// A file is stored before the message that shows it, and none is removed meanwhile. Copying the files after the dump therefore finds
/// every file that the dump names.
package struct Backup {
    /// How long copies from other nodes may make no progress.
    private static let copyTimeout = Duration.seconds(30)

    let installation: Installation
    let skipsMissingFiles: Bool

    package init(installation: Installation, skipsMissingFiles: Bool) {
        self.installation = installation
        self.skipsMissingFiles = skipsMissingFiles
    }

    /// The directory gets its name only when the backup is whole and on the disk.
    package func write(to folder: BackupFolder) async throws -> BackupManifest {
        let identity = try installation.requireIdentity()
        guard !FileManager.default.fileExists(atPath: folder.path) else {
            throw CommandFailure(.cannotCreate, "\(folder.path) already exists; specify a new directory")
        }
        let draft = BackupFolder(folder.path + ".partial")
        guard mkdir(draft.path, 0o700) == 0 else {
            throw CommandFailure(.cannotCreate, "\(draft.path): cannot be created: \(String(cString: strerror(errno)))")
        }
        defer { try? FileManager.default.removeItem(atPath: draft.path) }
        let manifest = try await fill(draft, as: identity)
        try SystemProgram.run(["sync", "--file-system", draft.path])
        try FileManager.default.moveItem(atPath: draft.path, toPath: folder.path)
        try SystemProgram.run(["sync", "--file-system", folder.path])
        return manifest
    }

    private func fill(_ folder: BackupFolder, as identity: MemberIdentity) async throws -> BackupManifest {
        try await installation.withDatabase(of: identity) { database, url, survey in
            let begunAt = Timestamp.now()
            let store = BackupStore(database, schema: survey.schema)
            try requireFiles(at: await store.placeOfFiles(of: identity.node.rawValue))
            guard try await store.holdFiles() else { throw CommandFailure(.unavailable, "another backup is running") }
            try await DumpPrograms(url: url, serverVersion: survey.serverVersion).dump(to: folder.path(of: .database))
            let storage = try installation.storageToRead()
            let named = survey.schema >= FilesInUse.firstSchema ? try await FilesInUse(database).all() : nil
            if !skipsMissingFiles { try await awaitCopies(store, node: identity.node.rawValue, in: storage) }
            let files = try await copyFiles(of: storage, to: folder)
            let missing = try await MissingFiles(database: database, node: identity.node.rawValue)
                .stillInUse(named?.subtracting(files.compactMap(\.key?.description)) ?? [])
            guard missing.isEmpty || skipsMissingFiles else {
                throw CommandFailure(
                    .unavailable,
                    """
                    \(MissingFiles.describe(missing, of: named?.count ?? 0, in: installation.storagePlace)). \
                    \(MissingFiles.remedy) To back up the rest, add --skip-missing-files
                    """)
            }
            guard try await store.releaseFiles(), try await DatabaseInfo(database).schema == survey.schema else {
                throw CommandFailure(.unavailable, "Postgres was unavailable or upgraded during the backup; try again")
            }
            let manifest = BackupManifest(
                begunAt: begunAt, schema: survey.schema, postgres: survey.serverVersion, fileCount: files.count,
                missingFileCount: named == nil ? nil : missing.count)
            try PrivateFile(path: folder.path(of: .manifest)).write(manifest.json.encoded())
            try PrivateFile(path: folder.path(of: .identity)).write(identity.withoutDatabaseURL.encoded())
            try PrivateFile(path: folder.path(of: .configuration)).write(Array(portableConfiguration.utf8))
            try folder.seal(files: files)
            return manifest
        }
    }

    /// A command that lacks the node's options would otherwise copy an empty directory and report success.
    private func requireFiles(at used: String?) throws(CommandFailure) {
        let storage = installation.configuration.storage
        let place = installation.storagePlace
        let places = Set([place, used ?? place].map { URL(fileURLWithPath: $0).resolvingSymlinksInPath().path })
        if places.count == 1, storage.kind == .s3 || FileManager.default.fileExists(atPath: place) { return }
        throw CommandFailure(
            .configuration,
            "the node's files (\(used ?? "location unknown")) are not in \(place); use the node's configuration and working directory"
        )
    }

    /// The configuration without the places of the data, so that a restored copy cannot write into the original.
    private var portableConfiguration: String {
        var configuration = installation.configuration
        configuration.dataDirectory = NodeConfiguration().dataDirectory
        configuration.database.url = nil
        configuration.storage = NodeConfiguration.Storage()
        configuration.storage.keepFreeBytes = installation.configuration.storage.keepFreeBytes
        return ConfigurationPrinter.file(configuration)
    }

    /// Waits for the files that other nodes had taken when the dump ended.
    private func awaitCopies(_ store: BackupStore, node: UInt16, in storage: any ObjectStorage) async throws {
        var deadline = ContinuousClock.now + Self.copyTimeout
        func pause(_ problem: String) async throws {
            guard .now < deadline else {
                throw CommandFailure(.unavailable, "\(problem); start all nodes, or add --skip-missing-files")
            }
            try await Task.sleep(for: .milliseconds(250))
        }
        while let peer = try await store.peersYetToOffer(to: node).first {
            try await pause("node \(peer) has not listed its files")
        }
        var missing: Set<String> = []
        for key in try await store.awaitedFiles(of: node).compactMap(ObjectKey.init(path:)) {
            if try await storage.open(key, range: nil) == nil { missing.insert(key.description) }
        }
        while !missing.isEmpty {
            try await pause("\(missing.count) files are on other nodes only")
            let rest = missing.intersection(try await store.awaitedFiles(of: node))
            if rest.count < missing.count { deadline = .now + Self.copyTimeout }
            missing = rest
        }
    }

    private func copyFiles(of storage: any ListedStorage, to folder: BackupFolder) async throws -> [BackupEntry] {
        var entries: [BackupEntry] = []
        try await storage.list { keys in
            for key in keys where key.segments[0] != ObjectKey.probeFolder {
                // A removal that began before the backup may still finish.
                guard let object = try await storage.open(key, range: nil) else { continue }
                entries.append(try await folder.add(object, at: key))
            }
        }
        return entries
    }
}

extension MemberIdentity {
    fileprivate var withoutDatabaseURL: MemberIdentity {
        MemberIdentity(
            stage: stage, cluster: cluster, node: node, name: name, authority: authority, certificate: certificate,
            databaseURL: nil)
    }
}
