import FluxAPI
import FluxConfiguration
import FluxCore
import FluxOutgoing
import FluxStore
import Foundation

/// Imports the guilds of one export: a file, a folder or a ZIP archive. What is left out is counted on standard output, and listed in a file.
package struct Importer {
    /// An export in the exporter's format.
    private struct Opened {
        let folder: ExportFolder
        var media: any MediaSource
        /// They hold its files.
        let scratch: [ScratchFolder]
    }

    /// The messages that fill a batch, or their bytes in the export.
    private static let batch = (count: 500, bytes: 2 << 20)

    private let path: String
    private let mediaFolder: String?
    private let slackToken: String?
    private let now = Timestamp.now()

    package init(_ path: String, mediaFolder: String?, slackToken: String? = nil) {
        (self.path, self.mediaFolder, self.slackToken) = (path, mediaFolder, slackToken)
    }

    /// Only reads the messages and names the broken ones.
    package func check() throws {
        let report = MoveReport()
        let export = try open(report, http: OutgoingHTTP())
        for guild in try guilds(in: export, report) {
            report.say(
                """
                \(guild.layout.guild.name): \(counted(guild.messageCount, "message")), including duplicates, in \
                \(counted(guild.stretches.count, "channel")), \(counted(guild.people.count, "author"))
                """)
        }
    }

    /// - Parameter actors: nil if no node runs.
    package func run(into installation: Installation, owner: String, actors: (any ImportActors)?) async throws {
        try await ServerData.importing(into: installation, owner: owner) { server, account, report in
            try await run(
                on: server, owner: account, actors: actors, report: report,
                http: installation.configuration.outgoingHTTP())
        }
    }

    func run(on server: ServerData, owner: User, actors: (any ImportActors)?, report: MoveReport, http: OutgoingHTTP)
        async throws
    {
        let export = try open(report, http: http)
        defer { withExtendedLifetime(export) {} }
        let media = ImportedMedia(export.media, report: report, server: server, storesInBatches: true)
        for guild in try guilds(in: export, report) {
            let job = GuildImport(
                guild, owner: owner, database: server.database, media: media, actors: actors, now: now)
            try await job.begin()
            try await writeMessages(job, from: export.folder)
            try await job.finish()
        }
    }

    private func open(_ report: MoveReport, http: OutgoingHTTP) throws -> Opened {
        var scratch: [ScratchFolder] = []
        if ZipArchive.isArchive(path) {
            scratch = [try ScratchFolder()]
            try ZipArchive.unpack(path, into: scratch[0], report: report)
        }
        let folder = try ExportFolder(scratch.first?.path ?? path, media: mediaFolder)
        guard let slack = SlackExport(folder, named: path, report: report) else {
            return Opened(folder: folder, media: folder, scratch: scratch)
        }
        report.say("\(path): an export of Slack")
        let out = try ScratchFolder()
        let files = try slack.convert(into: out)
        let converted = try ExportFolder(out.path, media: nil)
        let media = try SlackMedia(files, export: folder, converted: converted, http: http, token: slackToken)
        return Opened(folder: converted, media: media, scratch: scratch + [out])
    }

    private func guilds(in export: Opened, _ report: MoveReport) throws -> [ExportedGuild] {
        defer { withExtendedLifetime(export) {} }
        var summary = ExportSummary(export.folder, report: report, now: now)
        let guilds = try summary.run()
        guard !guilds.isEmpty else {
            throw CommandFailure(
                .failure, "\(path): no guild found; export with DiscordChatExporter and --format Json")
        }
        return guilds
    }

    private func writeMessages(_ job: GuildImport, from folder: ExportFolder) async throws {
        var started = try await startedThreads(job)
        var (progress, began) = (ImportProgress(total: job.survey.messageCount), ContinuousClock.now)
        var waiting = (count: 0, bytes: 0)
        func flush() async throws {
            func show(_ converted: Int) { job.report.progress(progress.text(adding: converted, after: .now - began)) }
            try await job.flush(progress: show)
            progress.written += waiting.count
            waiting = (0, 0)
            show(0)
        }
        for (id, stretches) in job.survey.stretches.sorted(by: { $0.key < $1.key }) {
            let newest = stretches.map(\.ids.upperBound).max() ?? MessageID(0)
            guard let history = try await job.history(of: id, upTo: newest) else {
                progress.skipped += stretches.reduce(0) { $0 + $1.count }
                continue
            }
            let skipped = started.contains(id) ? id : MessageID(0)
            var merge = ChannelMerge(stretches, after: max(history.resumesAfter, skipped), in: folder, now: now)
            while let (messages, count, bytes) = try merge.next() {
                try await history.write(messages, as: nil)
                for message in messages where Self.starterParent(of: message.id, job) == id {
                    started.insert(message.id)
                }
                if bytes == 0 { progress.skipped += count } else { waiting.count += count }
                waiting.bytes += bytes
                if waiting.count >= Self.batch.count || waiting.bytes >= Self.batch.bytes { try await flush() }
            }
            try await history.finish()
        }
        try await flush()
    }

    /// A thread's file begins with a copy of its starter, which is left out if the parent has it. The parent is older, so it comes first.
    private static func starterParent(of id: ChannelID, _ job: GuildImport) -> ChannelID? {
        job.survey.layout.channels[id].flatMap { $0.kind.isThread && $0.post == nil ? $0.parentID : nil }
    }

    /// The threads whose starters an earlier run has stored in their parents.
    private func startedThreads(_ job: GuildImport) async throws -> Set<ChannelID> {
        guard job.hasEarlierMessages else { return [] }
        let threads = job.survey.stretches.keys.compactMap { id in
            Self.starterParent(of: id, job).map { (id: id, parentID: $0) }
        }
        return try await StoredHistory(job.database).started(among: threads)
    }
}

extension ServerData {
    /// Opens the data for a command that imports, and ends with the summary of its problems.
    static func importing(
        into installation: Installation, owner: String, _ work: (ServerData, User, MoveReport) async throws -> Void
    ) async throws {
        guard ServiceUser(owning: installation.dataDirectory) == nil else {
            throw CommandFailure(
                .usage, "the node could not use files owned by root; run this as its user, such as with `sudo -u flux`")
        }
        let details = FileManager.default.temporaryDirectory.appending(path: "flux-import-\(UUID()).log")
        let report = MoveReport(detailsPath: details.path)
        defer { report.summarize() }
        try await use(installation) { server in
            guard let account = try await Users(server.database).person(named: owner), !account.isPlaceholder else {
                throw CommandFailure(.usage, "--owner \(owner): no account has this username; register first")
            }
            do { try await work(server, account, report) } catch StoreError.fenced {
                throw CommandFailure(.failure, "another import of this guild has taken over")
            }
        }
    }
}
