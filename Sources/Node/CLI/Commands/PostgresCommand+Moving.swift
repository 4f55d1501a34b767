import ArgumentParser
import FluxConfiguration
import FluxData
import FluxStore
import Foundation

extension PostgresCommand {
    /// `flux postgres restore`.
    struct Restore: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Restore a dump into the private Postgres, while its nodes are stopped.",
            discussion: """
                The file must come from `pg_dump --format=custom`, of this or another Postgres. It replaces the current \
                data as `flux restore --replace` does.
                """)

        @Argument(help: "The dump file.", completion: .file())
        var file: String

        @Flag(help: "Also undo the bans, deletions and other revocations since the dump, as after an intruder.")
        var undoRevocations = false

        @OptionGroup var options: ConfigurationOptions

        func run() async throws {
            let path = URL(fileURLWithPath: file).path
            guard FileManager.default.isReadableFile(atPath: path) else {
                throw CommandFailure(.usage, "\(file): cannot be read")
            }
            try await PrivateServer.use(options) { installation, terminal in
                var restore = FluxData.Restore(installation, advise: terminal.advise)
                restore.replaces = true
                restore.undoesRevocations = undoRevocations
                try await restore.run(dump: path)
            }
            print("the backup is restored; start the node")
        }
    }

    /// `flux postgres upgrade`.
    struct Upgrade: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Upgrade the private Postgres to the newest installed version, while its nodes are stopped.",
            discussion: """
                Postgres reads only data of its own major version, so both the old and the new version must be installed. \
                The old data stays in use until the new is whole, and is then kept as long as backups are.
                """)

        @OptionGroup var options: ConfigurationOptions

        func run() async throws {
            try await PrivateServer.use(options) { installation, terminal in
                let directory = try DataDirectory(installation.dataDirectory)
                defer { withExtendedLifetime(directory) {} }
                let outcome = try await PrivatePostgres.upgrade(
                    installation.configuration.privatePostgres(in: directory), progress: installation.progress,
                    logger: installation.logger)
                terminal.end()
                switch outcome {
                case .isNewest(let version):
                    print("nothing to do: no Postgres newer than version \(version) is installed")
                case .moved(let from, let to, let kept):
                    print("upgraded from Postgres \(from) to \(to); start the node")
                    AdminOptions.advise([
                        "Roles, grants, other databases, ALTER SYSTEM settings, pg_hba.conf and pg_ident.conf were carried "
                            + "over. Edits of postgresql.conf and replication slots were not.",
                        installation.keepingAdvice(for: kept),
                    ])
                }
            }
        }
    }

    /// `flux postgres repair`.
    struct Repair: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Add the keys, indexes and triggers that the database lacks.",
            discussion: """
                Each blocks writes to its table while it is built. What was written without a trigger is not corrected, so \
                prefer a backup from before the damage.
                """)

        @OptionGroup var options: ConfigurationOptions

        func run() async throws {
            let installation = try options.installation()
            try await CommandFailure.explaining {
                try await installation.withDatabase(of: installation.requireIdentity()) { database, _, _ in
                    for gap in try await SchemaCheck(database).gaps() {
                        AdminOptions.advise(["Adding \(gap.name)…"])
                        try await SchemaCheck(database).repair(gap)
                    }
                }
            }
            print("the database has all of its keys, indexes and triggers")
        }
    }
}

/// A node with a private Postgres.
private enum PrivateServer {
    static func use(_ options: ConfigurationOptions, _ work: (Installation, TerminalProgress) async throws -> Void)
        async throws
    {
        let terminal = TerminalProgress()
        defer { terminal.end() }
        var installation = try options.installation()
        installation.progress = terminal.steps
        guard installation.configuration.database.url == nil, try installation.identity()?.databaseURL == nil else {
            throw CommandFailure(.usage, "the node uses an external Postgres; see \"Postgres\" in the manual")
        }
        try await CommandFailure.explaining { try await work(installation, terminal) }
    }
}
