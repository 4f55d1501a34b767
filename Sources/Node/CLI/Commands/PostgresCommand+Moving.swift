import ArgumentParser
import FluxConfiguration
import FluxData
import FluxStore
import Foundation
import Logging

extension PostgresCommand {
    /// `flux postgres restore`.
    struct Restore: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Put a backup into the private Postgres, while no node runs on it.",
            discussion: """
                The file is one that `pg_dump --format=custom` wrote, also that of another Postgres. What the private \
                Postgres holds is replaced; it stays in the database \(PrivatePostgres.replacedDatabase) until the next \
                restore. Every epoch is raised, as `flux postgres restored` does it for a Postgres of your own.
                """)

        @Argument(help: "The backup.", completion: .file())
        var file: String

        @OptionGroup var options: ConfigurationOptions

        func run() async throws {
            let path = URL(fileURLWithPath: file).path
            guard FileManager.default.isReadableFile(atPath: path) else {
                throw CommandFailure(.usage, "\(file): cannot be read")
            }
            try await PrivateServer.use(options) { configuration, logger in
                let server = try await PrivatePostgres.start(configuration, logger: logger)
                try await withCleanup({ try await server.restore(path) }, cleanup: { try await server.stop() })
            }
            print("the backup is in its place; start the node")
        }
    }

    /// `flux postgres upgrade`.
    struct Upgrade: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Move the private Postgres to the newest version that is installed, while no node runs on it.",
            discussion: """
                Postgres reads the data of its own major version alone, so both have to be installed: the one that the \
                data is of, and the new one. The former data stays beside the new; where something fails, it is in its \
                place again.
                """)

        @OptionGroup var options: ConfigurationOptions

        func run() async throws {
            let outcome = try await PrivateServer.use(options) { configuration, logger in
                try await PrivatePostgres.upgrade(configuration, logger: logger)
            }
            switch outcome {
            case .isNewest(let version): print("nothing to do: no Postgres newer than version \(version) is installed")
            case .moved(let from, let to, let kept):
                print("moved from Postgres \(from) to \(to); start the node")
                AdminOptions.advise(["The former data is in \(kept): remove it when all is well."])
            }
        }
    }
}

/// The private Postgres of a data directory in which no node runs.
private enum PrivateServer {
    static func use<Value: Sendable>(
        _ options: ConfigurationOptions,
        _ work: (PrivatePostgres.Configuration, Logger) async throws -> Value
    ) async throws -> Value {
        let configuration = try options.load().configuration
        let logger = configuration.logging.logger("flux.postgres")
        let directory = try DataDirectory(configuration.dataDirectory)
        defer { withExtendedLifetime(directory) {} }
        let known = try IdentityFile(in: directory, logger: logger).read()
        guard configuration.database.url == nil, known?.databaseURL == nil else {
            throw CommandFailure(
                .usage, "the node uses a Postgres of your own; the manual says under \"Postgres\" what to do there")
        }
        return try await CommandFailure.explaining {
            try await work(PrivatePostgres.Configuration(dataDirectory: directory.path, adoptsOrphans: true), logger)
        }
    }
}
