import ArgumentParser
import FluxCore
import FluxStore

/// `flux import`.
struct ImportCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import", abstract: "Bring a guild in from Discord or from another Flux.",
        subcommands: [Discord.self])

    /// `flux import discord`.
    struct Discord: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Import the JSON files of DiscordChatExporter or of `flux export guild`.",
            discussion: """
                Run it on a node's machine, with the node's configuration. The node may be running. The guild appears when all \
                of it is written. After an interruption, run the same command again. Everything that is left out is named on \
                standard output, with its file and line.
                """)

        @Argument(help: "A JSON file, or a folder with such files at any depth.", completion: .file())
        var path: String

        @Option(help: ArgumentHelp("The account that will own the guild.", valueName: "username"))
        var owner: String?

        @Option(help: "The folder of the media, if the exporter was given one.", completion: .directory)
        var mediaDir: String?

        @Flag(help: "Only read the messages and name the broken ones. Needs no server.")
        var dryRun = false

        @OptionGroup var options: ConfigurationOptions

        func run() async throws {
            let (folder, report, now) = (try ExportFolder(path, media: mediaDir), MoveReport(), Timestamp.now())
            if dryRun {
                for guild in try survey(folder, report, now) {
                    report.say(
                        """
                        \(guild.layout.guild.name): \(guild.messageCount) messages, repeats included, in \(guild.stretches.count) \
                        channels, \(guild.people.count) authors
                        """)
                }
                return
            }
            guard let owner else {
                throw CommandFailure(.usage, "--owner is missing: name the account that will own the guild")
            }
            let installation = try options.installation()
            guard ServiceUser(owning: installation.dataDirectory) == nil else {
                throw CommandFailure(
                    .usage, "the node could not use files of root; run this as its user, such as with `sudo -u flux`")
            }
            try await ServerData.use(installation) { server in
                guard let account = try await Users(server.database).person(named: owner),
                    !account.username.contains(ExportedGuild.placeholderSign)
                else { throw CommandFailure(.usage, "--owner \(owner): nobody has this username; register first") }
                let media = ImportedMedia(folder, report: report, server: server)
                for guild in try survey(folder, report, now) {
                    do {
                        try await GuildImport(guild, owner: account, database: server.database, media: media, now: now)
                            .run()
                    } catch StoreError.fenced {
                        throw CommandFailure(.failure, "another import of this guild has taken over")
                    }
                }
            }
            if report.problemCount > 0 { report.say("Left out or changed, as named above: \(report.problemCount)") }
        }

        private func survey(_ folder: ExportFolder, _ report: MoveReport, _ now: Timestamp) throws -> [ExportedGuild] {
            var survey = ExportSummary(folder, report: report, now: now)
            let guilds = try survey.run()
            guard !guilds.isEmpty else {
                throw CommandFailure(
                    .failure, "\(path): no guild found; export with DiscordChatExporter and --format Json")
            }
            return guilds
        }
    }
}
