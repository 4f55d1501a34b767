import FluxCore
import FluxFiles
import FluxStore
import Foundation
import Logging
import NIOPosix

/// A node's configuration and data, as commands beside the node see them. The node may be running.
package struct Installation {
    /// The places that the package and the systemd unit use.
    package static let systemFile = "/etc/flux/node.yaml"
    package static let systemData = "/var/lib/flux"

    /// For a joined node that the database refuses.
    package static let joinedURLRemedy =
        "This node uses the database URL from its join. If that has changed, set database.url on every node."

    package var configuration: NodeConfiguration
    /// Hears of the steps of a backup or a restore.
    package var progress = StepProgress()

    package init(configuration: NodeConfiguration) {
        self.configuration = configuration
    }

    package var logger: Logger {
        var settings = configuration.logging
        settings.level = .warning
        return settings.logger("flux")
    }

    /// An absolute path.
    package var dataDirectory: String { URL(fileURLWithPath: configuration.dataDirectory).path }

    /// The running node's process and addresses (`NodeInfoFile`); nil if no node serves.
    package var card: (process: pid_t, url: String, listen: Endpoint?, admin: String, voice: [Endpoint])? {
        guard let text = try? TextFile.read(dataDirectory + "/node.json"), let card = try? JSON.parse(Array(text.utf8)),
            let process = card["pid"]?.intValue.flatMap(pid_t.init(exactly:)), SystemProgram.isNode(process),
            let url = card["url"]?.stringValue, let admin = card["admin"]?.stringValue
        else { return nil }
        return (
            process, url, card["listen"]?.stringValue.flatMap(Endpoint.init), admin,
            card["voice"]?.arrayValue?.compactMap { $0.stringValue.flatMap(Endpoint.init) } ?? []
        )
    }

    /// Nil before the node's first start.
    package func identity() throws(CommandFailure) -> MemberIdentity? {
        let file = PrivateFile(path: dataDirectory + "/identity.json")
        guard let bytes = try file.read() else { return nil }
        do {
            return try MemberIdentity(parsing: bytes)
        } catch {
            throw CommandFailure(.configuration, "\(file.path): cannot be used: \(error)")
        }
    }

    package func requireIdentity() throws(CommandFailure) -> MemberIdentity {
        if let identity = try identity() { return identity }
        throw CommandFailure(
            .configuration, "no node has run in \(dataDirectory); specify the node's --config or --data-dir")
    }

    package func storage() throws(CommandFailure) -> any ObjectStorage {
        try configuration.storage.open(dataDirectory: dataDirectory, group: .singletonMultiThreadedEventLoopGroup)
    }

    /// The storage, for commands that only read it. A directory that does not exist is empty.
    package func storageToRead() throws(CommandFailure) -> any ListedStorage {
        if configuration.storage.kind == .directory { return DirectoryStorage(reading: storagePlace) }
        guard let listed = try storage() as? any ListedStorage else {
            throw CommandFailure(.failure, "the storage cannot list its files")
        }
        return listed
    }

    /// The path of the storage's directory, or the address of its bucket.
    package var storagePlace: String { configuration.storage.place(dataDirectory: dataDirectory) }

    /// Nil if the node uses a private Postgres that does not run.
    package func runningDatabaseURL(_ identity: MemberIdentity?) throws(StoreError) -> String? {
        if let url = configuration.database.url ?? identity?.databaseURL { return url.exposed }
        guard identity != nil else { return nil }
        return try PrivatePostgres.runningURL(.init(dataDirectory: dataDirectory), logger: logger)
    }

    /// Runs the private Postgres for the time of `work`.
    package func withPrivatePostgres<Value>(
        in directory: DataDirectory, _ work: (PrivatePostgres) async throws -> Value
    ) async throws -> Value {
        try await PrivatePostgres.start(configuration.privatePostgres(in: directory), logger: logger).whileRunning(work)
    }

    /// Opens one connection for the time of `work`. The schema stays as it is.
    package func withDatabase<Value>(at url: String, _ work: (Database) async throws -> Value) async throws -> Value {
        try await DatabaseInspection(url: url, logger: logger).run()
        let database = try Database(configuration: .command(url: url), logger: logger)
        return try await withCleanup({ try await work(database) }, cleanup: { await database.close() })
    }

    /// Opens the node's own database for the time of `work`, and runs a private Postgres if no node does.
    package func withDatabase<Value>(
        of identity: MemberIdentity, _ work: (Database, _ url: String, DatabaseInfo) async throws -> Value
    ) async throws -> Value {
        func open(_ url: String) async throws -> Value {
            try await withDatabase(at: url) { database in
                let info = try await DatabaseInfo(database)
                guard info.cluster == identity.cluster.bytes else {
                    throw CommandFailure(.wrongCluster, "the database is not this node's: check database.url")
                }
                if try await HistoryFile(in: dataDirectory, of: identity).supersedes(database) {
                    throw CommandFailure(.unavailable, HistoryGuard.supersededReason)
                }
                try await MasterKeys(configuration, identity: identity).unlock(database)
                return try await work(database, url, info)
            }
        }
        if let url = try runningDatabaseURL(identity) { return try await open(url) }
        return try await withPrivatePostgres(in: DataDirectory(dataDirectory)) { try await open($0.url) }
    }

    /// The log of a node that setup has started without systemd.
    package var backgroundLog: String { dataDirectory + "/node.log" }

    /// Writes the configuration, with its secrets, for this user and the service's user alone.
    package func writeConfiguration(to path: String) throws {
        let heading = "# `flux config print --reference` explains every key.\n"
        try PrivateFile(path: path).write(Array((heading + ConfigurationPrinter.file(configuration)).utf8))
        try ServiceUser(owning: dataDirectory)?.allowReading(path)
    }
}

extension CommandFailure {
    /// Gives any error its sentence and its exit status.
    package init(explaining error: any Error) {
        switch error {
        case let failure as CommandFailure: self = failure
        case let error as StoreError: self.init(error)
        case let problems as ConfigurationProblems: self.init(.configuration, problems.description)
        case StorageError.refused(let reason): self.init(.cannotCreate, "the storage rejected the request: \(reason)")
        case StorageError.unavailable(let reason): self.init(.unavailable, "storage error: \(reason)")
        case let error as CocoaError:
            self.init(.cannotCreate, "\(error.filePath ?? "a file"): \(error.localizedDescription)")
        default: self.init(.failure, "\(error)")
        }
    }

    package static func explaining<Value>(_ work: () async throws -> Value) async throws(CommandFailure) -> Value {
        do { return try await work() } catch { throw CommandFailure(explaining: error) }
    }
}
