import FluxAPI
import FluxConfiguration
import FluxCore
import FluxFiles

/// `flux import discord` with a bot token. The token is kept in memory only.
package struct TokenImporter {
    private let client: DiscordClient
    private let installation: Installation
    private let preview: DiscordPreview

    /// Asks Discord what the token reaches, and prints it.
    package init(token pasted: String, guild: GuildID?, installation: Installation) async throws {
        guard let token = DiscordClient.token(pasted) else {
            throw CommandFailure(.usage, DiscordError.wrongToken.description)
        }
        let (addresses, http) = (
            try installation.configuration.discord.addresses(), installation.configuration.outgoingHTTP()
        )
        self.installation = installation
        client = DiscordClient(
            addresses, http: http, authorization: "Bot \(token)", patience: .long, parse: JSONRepair.parse)
        preview = try await Self.explaining {
            try await DiscordPreview(
                DiscordClient(addresses, http: http, authorization: "Bot \(token)", patience: .short), guild: guild)
        }
        let report = MoveReport()
        guard let found = preview.guild else {
            for (id, name) in preview.guilds { report.say("\(id)  \(name)") }
            let isChoice = guild == nil && !preview.guilds.isEmpty
            throw CommandFailure(
                .usage,
                isChoice
                    ? "the bot is in these guilds; choose one with --guild ID"
                    : "the bot is not in the guild; invite it: \(preview.inviteURL)")
        }
        let counts = preview.counts.map { plural, count in counted(count, String(plural.dropLast())) }
        report.say("Found \(found.name) (\(found.id)): " + counts.joined(separator: ", "))
    }

    package func showProblems() { preview.problems.forEach(MoveReport().say) }

    /// - Parameter actors: nil if no node runs.
    package func run(owner: String, readsReactors: Bool, actors: (any ImportActors)?) async throws {
        try await ServerData.importing(into: installation, owner: owner) { server, account, report in
            let scratch = try ScratchFolder()
            defer { withExtendedLifetime(scratch) {} }
            let move = DiscordMove(
                client: client, server: server, spool: try .forImports(in: scratch.path), actors: actors,
                report: report, owner: account,
                readsReactors: readsReactors)
            let check = try await Self.explaining {
                try await move.run(preview) { progress in
                    guard progress.step == .messages else { return }
                    if let outage = progress.outage { return report.progress(outage) }
                    let left = ImportProgress.timeLeft(progress.secondsLeft)
                    report.progress("writing: \(progress.messages) messages, \(Int(progress.share * 100)) %\(left)")
                }
            }
            check?.lines.forEach(report.say)
        }
    }

    private static func explaining<Value>(_ work: () async throws -> Value) async throws -> Value {
        do { return try await work() } catch let error as DiscordError {
            guard error != .wrongToken else { throw CommandFailure(.usage, error.description) }
            throw CommandFailure(.unavailable, "\(error) Run the same command again to go on.")
        }
    }
}

extension UploadSpool {
    /// Room for the files of all moves and bridges, of which few bytes stay in memory.
    package static func forImports(in directory: String, reserve: DiskReserve = DiskReserve()) throws -> UploadSpool {
        try UploadSpool(directory: directory, memoryBytes: 64 << 10, uploads: 8_192, reserve: reserve)
    }
}
