import ArgumentParser
import FluxConfiguration
import FluxCore
import FluxData
import FluxStore
import Foundation

/// `flux restore`.
struct RestoreCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Restore a server from a backup, while its nodes are stopped.",
        discussion: """
            A wrong passphrase, a damaged or newer backup (status 78), or one from another server (13), changes nothing. \
            If the configuration file is missing, it is created from the backup and the options, \
            with a private Postgres and a directory for files unless the options say otherwise.
            """
    ).withExamples(["flux restore /var/backups/monday --check", "flux restore /var/backups/monday --replace"])

    @Argument(
        help:
            "A directory that `flux backup` created, the backup.target of a continuous backup, or what a restore has replaced.",
        completion: .directory)
    var directory: String

    @Option(
        help: ArgumentHelp(
            "For a continuous backup: the moment to restore, such as 2030-01-31T14:05:00Z. Default: the latest.",
            valueName: "time"))
    var to: String?

    @Flag(help: "For a continuous backup: succeed even if files are missing or damaged.")
    var skipMissingFiles = false

    @Flag(help: "Replace the data in the private Postgres, which is kept as long as backups are.")
    var replace = false

    @Flag(help: "Restore a copy to try, which never takes the original's place by itself.")
    var copy = false

    @Flag(help: "Also undo the bans, deletions and other revocations since the backup, as after an intruder.")
    var undoRevocations = false

    @Option(
        help: ArgumentHelp(
            "The database from before the restore, whose revocations carry over. Default: the one that this node last used, "
                + "if it is on the same server.", valueName: "url"))
    var replacedDatabaseUrl: String?

    @Flag(help: "Only load the backup into a temporary Postgres. It fails if files are missing.")
    var check = false

    @Flag(help: "Print one JSON object.")
    var json = false

    @OptionGroup var passphrase: PassphraseOption
    @OptionGroup var options: ConfigurationOptions

    func run() async throws {
        let terminal = TerminalProgress()
        let report = try await CommandFailure.explaining {
            defer { terminal.end() }
            if let location = try continuousLocation() { return try await restore(continuous: location, terminal) }
            guard to == nil else { throw CommandFailure(.usage, "--to: \(directory) is not a continuous backup") }
            let name = URL(fileURLWithPath: directory).lastPathComponent
            return try await name.hasPrefix("replaced-") && access(directory + "/backup.json", F_OK) != 0
                ? goBack(to: name, terminal) : restoreDump(terminal)
        }
        if !check { AdminOptions.advise(["Any retention policies of the backup apply again in a day."]) }
        print(json ? String(decoding: report.json.encoded(), as: UTF8.self) : report.text)
    }

    typealias Report = (json: JSON, text: String)

    /// The end of the sentence that reports success.
    var outcome: String { check ? "is intact" : "is restored; start the node" }

    /// Missing files fail a check, but no restore.
    func complain(ofMissingFiles count: Int, _ terminal: TerminalProgress) throws {
        guard count > 0 else { return }
        let complaint = "is missing \(count) files that its database refers to"
        guard !check else {
            throw CommandFailure(.configuration, "the backup is incomplete: it \(complaint). The rest can be restored")
        }
        terminal.advise(["The backup \(complaint)."])
    }

    /// It writes the configuration file, if that is missing.
    func restore(into installation: Installation, _ terminal: TerminalProgress) -> Restore {
        var installation = installation
        installation.progress = terminal.steps
        var restore = Restore(installation, advise: terminal.advise)
        restore.replaces = replace
        restore.undoesRevocations = undoRevocations
        restore.replacedURL = replacedDatabaseUrl
        if let newFile {
            restore.willCommit = { [installation] in
                terminal.end()
                try writeConfiguration(of: installation, to: newFile)
            }
        }
        return restore
    }

    /// The configuration file, if it has yet to be written.
    var newFile: String? {
        options.installedFile().flatMap { FileManager.default.fileExists(atPath: $0) ? nil : $0 }
    }

    /// The options over the configuration file, if that exists.
    func currentConfiguration() throws -> NodeConfiguration {
        try newFile == nil ? options.installation().configuration : options.load(file: nil).configuration
    }

    private func restoreDump(_ terminal: TerminalProgress) async throws -> Report {
        let folder = try BackupFolder(directory).unlocked {
            try passphrase.read() ?? currentConfiguration().backup.passphrase
        }
        let backup = try folder.verify(progress: terminal.steps)
        var missing: Int?
        if check {
            // Whoever only checks may be unable to read the node's configuration.
            var installation = Installation(configuration: (try? currentConfiguration()) ?? NodeConfiguration())
            installation.progress = terminal.steps
            missing = try await installation.check(backup, in: folder, advise: terminal.advise)
        } else {
            let (installation, marker) = try await folder.withPlainFile(.configuration) { saved in
                let installation =
                    try newFile.map { try options.installation(toBeWrittenTo: $0, from: saved) }
                    ?? options.installation()
                return (installation, original(backup.identity.cluster, savedIn: saved, for: installation))
            }
            missing = try await asCopy(marker, in: installation) {
                defer { terminal.end() }
                return try await restore(into: installation, terminal).run(backup, in: folder)
            }
        }
        let manifest = backup.manifest
        try complain(ofMissingFiles: missing ?? manifest.missingFileCount ?? 0, terminal)
        var report = manifest.json.objectValue ?? JSONObject([])
        report["loaded"] = .bool(missing != nil)
        let result = missing == nil ? "has the right checksums, but no Postgres is installed to load it into" : outcome
        return (.object(report), "the backup of \(manifest.begunAt.iso8601) with \(manifest.fileCount) files \(result)")
    }

    private func goBack(to name: String, _ terminal: TerminalProgress) async throws -> Report {
        let installation = try options.installation()
        let server = try ServerDirectory(below: installation.dataDirectory)
        guard !check, !copy, let kept = ReplacedData(named: name, of: server), kept.exists else {
            throw CommandFailure(.usage, "\(directory) can only be restored into the node that has it, with --replace")
        }
        try await restore(into: installation, terminal).run(kept)
        return (["time": .string(kept.time.iso8601)], "the data from before \(kept.time.iso8601) \(outcome)")
    }
}
