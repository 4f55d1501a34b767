import FluxConfiguration
import FluxCore
import FluxStore
import Foundation

/// Imports the guilds of one export. What is left out is counted on standard output, and listed in a file.
package struct Importer {
    private let path: String
    private let folder: ExportFolder
    private let now = Timestamp.now()

    package init(_ path: String, mediaFolder: String?) throws {
        self.path = path
        folder = try ExportFolder(path, media: mediaFolder)
    }

    /// Only reads the messages and names the broken ones.
    package func check() throws {
        let report = MoveReport()
        for guild in try guilds(report) {
            report.say(
                """
                \(guild.layout.guild.name): \(guild.messageCount) messages, including duplicates, in \(guild.stretches.count) \
                channels, \(guild.people.count) authors
                """)
        }
    }

    package func run(into installation: Installation, owner: String) async throws {
        guard ServiceUser(owning: installation.dataDirectory) == nil else {
            throw CommandFailure(
                .usage, "the node could not use files owned by root; run this as its user, such as with `sudo -u flux`")
        }
        let details = FileManager.default.temporaryDirectory.appending(path: "flux-import-\(UUID()).log")
        let report = MoveReport(detailsPath: details.path)
        defer { report.summarize() }
        try await ServerData.use(installation) { server in
            guard let account = try await Users(server.database).person(named: owner),
                !account.username.contains(ExportedGuild.placeholderSign)
            else { throw CommandFailure(.usage, "--owner \(owner): no account has this username; register first") }
            let media = ImportedMedia(folder, report: report, server: server)
            for guild in try guilds(report) {
                do {
                    try await GuildImport(guild, owner: account, database: server.database, media: media, now: now)
                        .run()
                } catch StoreError.fenced {
                    throw CommandFailure(.failure, "another import of this guild has taken over")
                }
            }
        }
    }

    private func guilds(_ report: MoveReport) throws -> [ExportedGuild] {
        let names = folder.files.map(folder.name)
        guard !names.contains("channels.json") || !names.contains(where: ["users.json", "org_users.json"].contains)
        else {
            throw CommandFailure(.failure, "\(path): this is an export of Slack, which Flux cannot import")
        }
        var summary = ExportSummary(folder, report: report, now: now)
        let guilds = try summary.run()
        guard !guilds.isEmpty else {
            throw CommandFailure(
                .failure, "\(path): no guild found; export with DiscordChatExporter and --format Json")
        }
        return guilds
    }
}
