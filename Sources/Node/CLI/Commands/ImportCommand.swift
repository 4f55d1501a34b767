import ArgumentParser
import FluxAPI
import FluxConfiguration
import FluxCore
import FluxData
import FluxRuntime
import Foundation

/// `flux import`.
struct ImportCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import", abstract: "Import a guild from Discord, from Slack or from another Flux server.",
        subcommands: [Discord.self, Slack.self])

    private static let discussion = """
        Run it on a node's machine, with the node's configuration. A new guild appears when the import is complete. To resume \
        after an interruption, or to add what is new, run the same command again; adding needs the node to run. Standard output \
        counts what is skipped, and names a file that lists it.
        """

    /// The options that both sources have.
    struct Common: ParsableArguments {
        @Option(help: ArgumentHelp("The account that will own the guild.", valueName: "username"))
        var owner: String?

        @Flag(help: "Only read the source and list what is wrong with it. Needs no server.")
        var dryRun = false

        @OptionGroup var options: ConfigurationOptions

        func requireOwner() throws(CommandFailure) -> String {
            guard let owner else {
                throw CommandFailure(.usage, "--owner is missing: specify the account that will own the guild")
            }
            return owner
        }

        func run(_ importer: Importer) async throws {
            if dryRun { return try importer.check() }
            let (owner, installation) = (try requireOwner(), try options.installation())
            try await importer.run(into: installation, owner: owner, actors: AdminClient(of: installation))
        }
    }

    /// `flux import discord`.
    struct Discord: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract:
                "Move a guild by a bot token, or import the files of DiscordChatExporter or of `flux export guild`.",
            discussion: ImportCommand.discussion
        ).withExamples(["flux import discord chess --dry-run", "flux import discord chess --owner ada"])

        @Argument(help: "A JSON file, a folder with such files at any depth, or a ZIP file.", completion: .file())
        var path: String?

        @Option(help: "The media folder, if the exporter was given one.", completion: .directory)
        var mediaDir: String?

        @Option(
            help: ArgumentHelp("Instead of a path: a file with a bot's token, or - to type it.", valueName: "file"),
            completion: .file())
        var tokenFile: String?

        @Option(help: ArgumentHelp("The guild to move, if the bot is in several.", valueName: "id"))
        var guild: String?

        @Flag(help: "With a token: also read who reacted, which takes a request for each reaction.")
        var reactions = false

        @OptionGroup var common: Common

        func run() async throws {
            if let path, tokenFile == nil { return try await common.run(Importer(path, mediaFolder: mediaDir)) }
            guard let tokenFile, path == nil else {
                throw CommandFailure(.usage, "specify either the path of an export or --token-file")
            }
            let id = guild.flatMap(GuildID.init)
            guard guild == nil || id != nil else {
                throw CommandFailure(.usage, "--guild: expected the guild's id, a number")
            }
            let (owner, installation) = (
                common.dryRun ? nil : try common.requireOwner(), try common.options.installation()
            )
            let importer = try await TokenImporter(
                token: ImportCommand.token(in: tokenFile), guild: id, installation: installation)
            guard let owner else { return importer.showProblems() }
            try await importer.run(owner: owner, readsReactors: reactions, actors: AdminClient(of: installation))
        }
    }

    /// `flux import slack`.
    struct Slack: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Import a workspace's export.", discussion: ImportCommand.discussion)

        @Argument(help: "The ZIP file, or the folder that it unpacks to.", completion: .file())
        var path: String

        @Option(
            help: ArgumentHelp(
                "A file with a token for downloading files, if the export's links have none, or - to type it.",
                valueName: "file"),
            completion: .file())
        var tokenFile: String?

        @OptionGroup var common: Common

        func run() async throws {
            let token = try tokenFile.map { file in
                guard let token = DiscordClient.token(try ImportCommand.token(in: file)) else {
                    throw CommandFailure(.usage, "\(file): expected one token and nothing else")
                }
                return token
            }
            try await common.run(Importer(path, mediaFolder: nil, slackToken: token))
        }
    }

    /// A token is no option's value, because other users can read those.
    private static func token(in file: String) throws -> String {
        do {
            return try file == "-" ? Dialogue(isInteractive: true).read("Token", isSecret: true) : TextFile.read(file)
        } catch {
            throw CommandFailure(.usage, "--token-file: cannot be read; it takes the path of a file, or -")
        }
    }
}

extension AdminClient: ImportActors {
    /// Nil while the node does not run.
    fileprivate init?(of installation: Installation) {
        guard let admin = installation.card?.admin, let client = try? AdminClient(admin, near: installation) else {
            return nil
        }
        self = client
    }

    func add(_ additions: JSON, to guild: GuildID) async throws -> JSON {
        try await call(.POST, "\(AdminServer.root)/imports/guilds/\(guild)", body: additions, within: .seconds(90))
    }

    func announceHistory(upTo id: MessageID, in channel: ChannelID) async throws {
        _ = try await call(.POST, "\(AdminServer.root)/imports/channels/\(channel)/\(id)", within: .seconds(90))
    }
}
