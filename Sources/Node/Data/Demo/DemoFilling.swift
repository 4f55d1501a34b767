import FluxAPI
import FluxConfiguration
import FluxCore
import FluxSecurity
import FluxStore
import Foundation
import Logging
import NIOPosix

/// Fills a new server with ``DemoCommunity`` or ``LargeDemo``, before a node serves it.
///
/// Everything but the large demo's import is written in one transaction: after an interruption nobody is there, and it can be done again.
package enum DemoFilling {
    /// - Parameter password: everybody's.
    package static func fill(
        _ database: Database, configuration: NodeConfiguration, in directory: DataDirectory, password: String,
        plugins: DemoPlugins.Setup
    ) async throws {
        try await requireNew(database)
        let storage = try configuration.storage.open(
            dataDirectory: directory.path, group: MultiThreadedEventLoopGroup.singleton)
        let files = StoredFiles(database)
        var writer = DemoWriter(
            images: ImageStore(storage: storage, files: files),
            attachments: AttachmentStore(storage: storage, files: files),
            directMessages: DirectMessages(database), passwordHash: try await PasswordHasher().hash(password))
        try await writer.write(setup: plugins)
        try await database.transaction(writer.statements, timeout: .seconds(60))
    }

    package static func fillLarge(
        _ database: Database, configuration: NodeConfiguration, in directory: DataDirectory, isTenth: Bool,
        isYoung: Bool, seed: UInt64, password: String, logger: Logger,
        plugins: DemoPlugins.Setup
    ) async throws {
        try await requireNew(database)
        var demo = LargeDemo(
            scale: isTenth ? 1 : 10, halfYears: isYoung ? 1 : 10, seed: seed,
            passwordHash: try await PasswordHasher().hash(password), now: .now())
        try demo.addPlugins(plugins)
        let storage = try configuration.storage.open(
            dataDirectory: directory.path, group: MultiThreadedEventLoopGroup.singleton)
        logger.info("writing files")
        try await demo.addFiles(to: AttachmentStore(storage: storage, files: StoredFiles(database)))
        try await demo.history.write(to: database) { logger.info("writing \($0)") }

        logger.info("importing a guild")
        let export = try ScratchFolder()
        defer { withExtendedLifetime(export) {} }
        try demo.writeExport(to: export)
        try await Importer(export.path, mediaFolder: nil).run(
            on: ServerData(database: database, storage: storage), owner: demo.history.users[LargeDemo.Login.owner.rank],
            actors: nil, report: MoveReport(isSilent: true), http: configuration.outgoingHTTP())
        logger.info("writing statistics")
        try await GeneratedHistory.gatherStatistics(of: database)
    }

    private static func requireNew(_ database: Database) async throws {
        guard try await !Accounts(database).isAnybodyHere() else {
            throw CommandFailure(
                .failure,
                """
                people have accounts on this server, and the demo needs a new one. To see an existing demo, run the node; \
                for another demo, choose an empty --data-dir
                """)
        }
    }
}
