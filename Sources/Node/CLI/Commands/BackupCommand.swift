import ArgumentParser
import FluxConfiguration
import FluxCore
import FluxData
import Foundation

/// `flux backup`.
struct BackupCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup",
        abstract: "Copy database, files, identity and configuration into a new directory.",
        discussion: """
            The nodes may keep running. In a cluster, run it on any one node. The backup contains all of the server's keys: \
            keep it private. \(ConfigurationOptions.installedHelp)
            """)

    @Argument(help: "The directory to create.", completion: .directory)
    var directory: String

    @Flag(help: "Succeed even if files are missing, or only other nodes have them.")
    var skipMissingFiles = false

    @Flag(help: "Print one JSON object.")
    var json = false

    @OptionGroup var options: ConfigurationOptions

    func run() async throws {
        let backup = Backup(installation: try options.installation(), skipsMissingFiles: skipMissingFiles)
        let manifest = try await CommandFailure.explaining { try await backup.write(to: BackupFolder(directory)) }
        print(
            json
                ? String(decoding: manifest.json.encoded(), as: UTF8.self)
                : "\(directory) contains the database as of \(manifest.begunAt.iso8601) and \(manifest.fileCount) files"
        )
        if let missing = manifest.missingFileCount, missing > 0 {
            AdminOptions.advise(["The backup is missing \(missing) files that the database refers to."])
        }
    }
}
