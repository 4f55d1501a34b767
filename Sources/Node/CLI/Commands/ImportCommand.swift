import ArgumentParser
import FluxConfiguration
import FluxData

/// `flux import`.
struct ImportCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import", abstract: "Import a guild from Discord or from another Flux server.",
        subcommands: [Discord.self])

    /// `flux import discord`.
    struct Discord: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Import the JSON files of DiscordChatExporter or of `flux export guild`.",
            discussion: """
                Run it on a node's machine, with the node's configuration. The node may be running. The guild appears when \
                the import is complete. To resume after an interruption, run the same command again. Standard output counts \
                what is skipped, and names a file that lists each with its file and line.
                """)

        @Argument(help: "A JSON file, or a folder with such files at any depth.", completion: .file())
        var path: String

        @Option(help: ArgumentHelp("The account that will own the guild.", valueName: "username"))
        var owner: String?

        @Option(help: "The media folder, if the exporter was given one.", completion: .directory)
        var mediaDir: String?

        @Flag(help: "Only validate the messages and list the invalid ones. Needs no server.")
        var dryRun = false

        @OptionGroup var options: ConfigurationOptions

        func run() async throws {
            let importer = try Importer(path, mediaFolder: mediaDir)
            if dryRun { return try importer.check() }
            guard let owner else {
                throw CommandFailure(.usage, "--owner is missing: specify the account that will own the guild")
            }
            try await importer.run(into: options.installation(), owner: owner)
        }
    }
}
