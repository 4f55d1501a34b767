import FluxAPI
import FluxConfiguration
import FluxCore
import FluxStore

/// Moves a guild by a bot token, in a node or in `flux import`. Each channel's cursor is stored with its messages, so a second run goes on.
struct DiscordMove {
    /// As `GET /moves` shows it.
    struct Progress {
        enum Step: String { case structure, members, messages, finishing }

        var step = Step.structure
        var messages = 0
        var share = 0.0
        var secondsLeft: Int?
    }

    /// Discord allows a bot 50 requests a second, and one a second in each channel.
    private static let concurrency = 50

    let client: DiscordClient
    let server: ServerData
    let spool: UploadSpool
    let actors: (any ImportActors)?
    let report: MoveReport
    let owner: User
    var readsReactors = false
    /// Only these channels' messages.
    var channels: [ChannelID]?
    /// Messages that interrupted runs have read.
    var earlierCount = 0

    /// - Parameter show: is called at each step, and about once a second.
    func run(_ preview: DiscordPreview, show: (Progress) async throws -> Void) async throws {
        guard let found = preview.guild else {
            throw CommandFailure(.failure, "The bot is not in this guild. Invite it: \(preview.inviteURL)")
        }
        if channels == nil { for problem in preview.problems { report.problem("Discord", problem) } }
        if channels == nil, try await Bridges(of: found.id, in: server.database).load() != nil {
            report.problem(
                "Discord", "new messages of bridged channels are left to the bridge; move again after ending it")
        }
        var progress = Progress(messages: earlierCount)
        try await show(progress)
        let survey = DiscordSurvey(found, client: client, report: report)
        try await survey.readStructure(only: channels)
        progress.step = .members
        try await show(progress)
        if channels == nil { try await survey.readPeople(withMembers: preview.readsMembers) }
        survey.guild.clientID = preview.applicationID
        let downloads = DiscordDownloads(client: client, format: survey.format, spool: spool)
        let source = DiscordMedia(downloads)
        let media = ImportedMedia(source, report: report, server: server)
        let job = GuildImport(
            survey.guild, owner: owner, database: server.database, media: media, actors: actors, now: .now())
        try await job.begin(addsParts: channels == nil)
        // Without the intent they would come empty, and no later run would read them again.
        let sources = preview.readsContent ? survey.sources : []
        progress.messages = try await copy(sources, job, downloads, source, show)
        // An interrupted run may have written to a channel that the bot no longer reads.
        for id in Set(survey.guild.layout.channels.keys).subtracting(sources.map(\.id)) {
            try await job.history(of: id, upTo: MessageID(0))?.finish()
        }
        (progress.step, progress.share) = (.finishing, 1)
        if !job.isAdding || earlierCount == 0 { progress.messages = job.counts.messages }
        try await show(progress)
        try await job.finish()
    }

    /// Channels are read side by side, and written one piece at a time. Returns the number of messages.
    private func copy(
        _ sources: [DiscordSurvey.Source], _ job: GuildImport, _ downloads: DiscordDownloads, _ media: DiscordMedia,
        _ show: (Progress) async throws -> Void
    ) async throws -> Int {
        let (cursors, began) = (try await job.run.cursors(), ContinuousClock.now)
        var estimate = MoveEstimate(counts: sources.map(\.count), earlier: earlierCount)
        var (waiting, histories, shownAt) = (sources[...], [ChannelID: any HistoryImport](), -1.0)
        var now: Double { (.now - began) / .seconds(1) }
        try await withThrowingTaskGroup(of: (ChannelReader, ChannelReader.Piece?).self) { group in
            func read(_ reader: ChannelReader) {
                group.addTask {
                    var reader = reader
                    let piece = try await reader.next()
                    return (reader, piece)
                }
            }
            while true {
                while histories.count < Self.concurrency, let source = waiting.popFirst() {
                    estimate.begin(source.id, count: source.count, newest: source.newest, at: now)
                    guard let history = try await job.history(of: source.id, upTo: source.newest ?? MessageID(0)) else {
                        estimate.end(source.id)
                        continue
                    }
                    histories[source.id] = history
                    read(
                        ChannelReader(
                            source.id, after: max(history.resumesAfter, cursors[source.id] ?? MessageID(0)),
                            newest: source.newest,
                            downloads: downloads, readsReactors: readsReactors,
                            stored: job.isAdding ? (job.database, job.guildID) : nil))
                }
                if now - shownAt >= 1 {
                    shownAt = now
                    try await show(
                        Progress(
                            step: .messages, messages: estimate.read, share: estimate.share,
                            secondsLeft: estimate.secondsLeft(at: now)))
                }
                guard let (reader, piece) = try await group.next(), let history = histories[reader.channel] else {
                    return
                }
                let name = "#" + (job.survey.layout.channels[reader.channel]?.name ?? "")
                guard let piece else {
                    if let problem = reader.problem { report.problem(name, problem) }
                    try await history.finish()
                    histories[reader.channel] = nil
                    estimate.end(reader.channel)
                    continue
                }
                read(reader)
                let messages = job.survey.meet(piece.messages, in: name, report: report)
                try await job.placeholders.write()
                media.files = piece.files
                try await history.write(messages, cursor: job.run.advance(reader.channel, to: piece.last))
                media.files = [:]
                estimate.note(messages.map(\.id), in: reader.channel)
            }
        }
        return estimate.read
    }
}

extension ExportedGuild {
    /// Checks messages that come from Discord, and notes the people whom they name.
    func meet(_ messages: [JSON], in place: String, report: MoveReport) -> [ExportedMessage] {
        let now = Timestamp.now()
        return messages.compactMap { json in
            do throws(APIError) {
                let message = try ExportedMessage(json, file: place, line: 0, now: now)
                addPeople(of: message)
                return message
            } catch {
                report.problem(
                    "\(place), message \(json.label("id") ?? "")", "message skipped: \(error.fieldsAndReasons)")
                return nil
            }
        }
    }
}
