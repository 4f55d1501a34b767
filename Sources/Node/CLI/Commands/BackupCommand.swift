import ArgumentParser
import FluxConfiguration
import FluxCore
import FluxData
import FluxFiles
import FluxStore
import Foundation

/// `flux backup`.
struct BackupCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup",
        abstract: "Copy database, files, identity and configuration into a new directory.",
        discussion: """
            The nodes may keep running. In a cluster, run it on any one node. The backup contains all of the server's keys: \
            keep it private, or encrypt it with a passphrase.
            """
    ).withExamples(["flux backup /var/backups/monday", "flux backup /var/backups/flux --keep 7"])

    @Argument(help: "The directory to create. Default: a new one in backup.directory.", completion: .directory)
    var directory: String?

    @Option(help: "Add a backup inside the directory, copy only new files, and keep this many backups.")
    var keep: Int?

    @Flag(help: "Succeed even if files are missing, or only other nodes have them.")
    var skipMissingFiles = false

    @Flag(help: "Give up the files that are missing now, so that backups and the doctor stop reporting them.")
    var loseFiles = false

    @Flag(help: "Print one JSON object.")
    var json = false

    @OptionGroup var consent: TerminalConsent
    @OptionGroup var passphrase: PassphraseOption
    @OptionGroup var options: ConfigurationOptions

    func validate() throws {
        guard let keep, !BackupSettings.keepRange.contains(keep) else { return }
        throw ValidationError("--keep: expected a number from 1 to \(BackupSettings.keepRange.upperBound)")
    }

    func run() async throws {
        var installation = try options.installation()
        if let keep { installation.configuration.backup.keep = keep }
        if let given = try passphrase.read() { installation.configuration.backup.passphrase = given }
        if let problem = installation.configuration.backup.problems.first {
            throw CommandFailure(.usage, problem.message)
        }
        guard let path = directory ?? installation.configuration.backup.directory else {
            throw CommandFailure(.usage, "specify a directory, or set backup.directory")
        }
        if loseFiles {
            try consent.ask("This permanently gives up all files that are missing now.")
            try await CommandFailure.explaining { try await giveUpMissingFiles(of: installation) }
        }
        let isSeries = directory == nil || keep != nil
        let terminal = TerminalProgress()
        installation.progress = terminal.steps
        let backup = Backup(installation: installation, skipsMissingFiles: skipMissingFiles)
        let made = try await CommandFailure.explaining {
            defer { terminal.end() }
            return try await isSeries ? BackupSeries(path, of: backup).add() : backup.write(to: path)
        }
        let manifest = made.manifest
        var report = manifest.json.objectValue ?? JSONObject([])
        report["path"] = .string(made.path)
        report["copied_files"] = JSON(made.copiedCount)
        let content = "contains the database as of \(manifest.begunAt.iso8601) and \(manifest.fileCount) files"
        let text = isSeries ? "\(made.path) \(content), \(made.copiedCount) of them new" : "\(path) \(content)"
        print(json ? String(decoding: JSON.object(report).encoded(), as: UTF8.self) : text)
        if let shortfall = made.shortfall, !skipMissingFiles {
            throw CommandFailure(
                .unavailable,
                "the backup was written, but is incomplete: \(shortfall) To accept that, add --skip-missing-files")
        }
        if let missing = manifest.missingFileCount, missing > 0 {
            AdminOptions.advise(["The backup is missing \(missing) files that the database refers to."])
        }
    }

    private func giveUpMissingFiles(of installation: Installation) async throws {
        guard let identity = try installation.identity() else { return }
        try await installation.withDatabase(of: identity) { database, _, _ in
            let missing = try await MissingFiles(database: database, node: identity.node.rawValue)
                .all(in: installation.storageToRead()).missing
            try await FilesInUse(database).giveUp(Array(missing))
            AdminOptions.advise(["Missing files that were given up: \(missing.count)."])
        }
    }
}
