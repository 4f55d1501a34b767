import ArgumentParser
import FluxData

/// `flux export`.
struct ExportCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "export", abstract: "Export a guild to files.", subcommands: [OfGuild.self])

    /// `flux export guild`.
    struct OfGuild: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "guild", abstract: "Export a guild in the JSON format of DiscordChatExporter, with its files.",
            discussion: """
                Run it on a node's machine, with the node's configuration. The node may be running. Private channels are \
                included. `flux import discord` reads the folder on another server.
                """
        ).withExamples(["flux export guild \"Chess Club\" --out chess"])

        @Argument(help: "The guild's id or name.")
        var guild: String

        @Option(help: "A new folder for the export; guild-ID if omitted.", completion: .directory)
        var out: String?

        @OptionGroup var options: ConfigurationOptions

        func run() async throws {
            try await Exporter.export(guild, of: options.installation(), to: out)
        }
    }
}
