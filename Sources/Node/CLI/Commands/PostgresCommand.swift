import ArgumentParser
import FluxConfiguration
import FluxData
import FluxRuntime
import FluxStore
import Foundation
import Logging

/// `flux postgres`: the private Postgres as a process of its own, and what a restored backup needs.
struct PostgresCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "postgres",
        abstract:
            "Restore, upgrade and run a private Postgres, mark an external database as restored, or repair a schema.",
        subcommands: [Restore.self, Upgrade.self, Run.self, Restored.self, Repair.self])

    /// `flux postgres run`.
    struct Run: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Run a private Postgres until SIGTERM.",
            discussion: """
                For several nodes on one machine; a single node starts one by itself. Prints its postgres:// URL on standard \
                output once it accepts connections. It listens on 127.0.0.1 and requires a password, which is generated at \
                the first start and is part of the URL.
                """)

        @Option(help: "Its data directory; created if missing.", completion: .directory)
        var dataDir: String

        @Option(help: "Its port on 127.0.0.1.")
        var port = 7432

        @Option(help: "The connections that it allows. The default has room for the largest node and seven usual ones.")
        var maxConnections = NodeConfiguration.largest.serverConnections

        mutating func validate() throws {
            guard (1...65_535).contains(port) else { throw ValidationError("--port \(port): expected 1 to 65535") }
            guard (20...10_000).contains(maxConnections) else {
                throw ValidationError("--max-connections \(maxConnections): expected 20 to 10000")
            }
        }

        func run() async throws {
            let logger = NodeConfiguration.LogSettings().logger("flux.postgres")
            let directory = try DataDirectory(dataDir)
            let stop = StopRequest()
            let signals = ProcessSignals(stop: stop.make, reload: {})
            defer { withExtendedLifetime((signals, directory)) {} }
            do throws(StoreError) {
                var configuration = PrivatePostgres.Configuration(
                    dataDirectory: directory.path, port: port, adoptsOrphans: true)
                configuration.maximumConnections = maxConnections
                let server = try await PrivatePostgres.start(configuration, logger: logger)
                // Not by print(): its buffer would keep the line from a reader of the pipe.
                FileHandle.standardOutput.write(Data(((server.networkURL ?? server.url) + "\n").utf8))
                await stop.wait()
                try await server.stop()
            } catch {
                throw CommandFailure(error)
            }
        }
    }

    /// `flux postgres restored`.
    struct Restored: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Mark the database as restored on purpose, and raise every epoch.",
            discussion: """
                Clients and nodes may remember epochs that are newer than the backup. Raising them makes every channel's \
                numbers continue above those, and tells clients what was rolled back. Nodes then prefer this server to every \
                other, and those that still run restart.
                """)

        @OptionGroup var options: ConfigurationOptions

        func run() async throws {
            // Whoever gives a URL may be unable to read the node's file, and needs nothing from it.
            let configuration =
                try options.databaseUrl != nil && options.foundFile() != nil
                ? options.load(file: nil).configuration : options.installation().configuration
            guard let url = configuration.database.url?.exposed else {
                throw CommandFailure(
                    .usage, "no database.url is set; for the private Postgres use `flux postgres restore FILE`")
            }
            let logger = configuration.logging.logger("flux.postgres")
            try await CommandFailure.explaining {
                let database = try Database(
                    configuration: DatabaseConfiguration(url: url, applicationName: "flux/restored", connections: 1),
                    logger: logger)
                try await withCleanup({ try await LeaseStore(database).raiseEveryEpoch() }, cleanup: database.close)
            }
            print("every epoch was raised; start the nodes")
        }

    }
}
