import FluxAPI
import FluxConfiguration
import FluxCore
import FluxFiles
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
        /// Why files are being retried.
        var outage: String?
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
    /// - Returns: the check, unless only some channels were wanted.
    func run(_ preview: DiscordPreview, show: (Progress) async throws -> Void) async throws -> MoveCheck? {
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
        try await survey.readStructure(only: channels, after: channels == nil ? earlierChannels(of: found) : .init())
        progress.step = .members
        try await show(progress)
        if channels == nil { try await survey.readPeople(withMembers: preview.readsMembers) }
        survey.guild.clientID = preview.applicationID
        let downloads = DiscordDownloads(client: client, format: survey.format, spool: spool)
        let source = DiscordMedia(downloads, waitsOutOutages: true)
        let media = ImportedMedia(source, report: report, server: server, storesInBatches: true)
        let job = GuildImport(
            survey.guild, owner: owner, database: server.database, media: media, actors: actors, now: .now())
        // Without the intent they would come empty, and no later run would read them again.
        let sources = preview.readsContent ? survey.sources : []
        if channels == nil {
            try await begin(job, reading: sources, mayMissChannels: preview.mayMissChannels)
            if !survey.partlyListed.isEmpty {
                try await job.run.write(survey.partlyListed.map(MoveManifest.markUnread))
            }
        } else {
            try await job.begin(addsParts: false)
        }
        progress.messages = try await copy(sources, job, downloads, source, show)
        // An interrupted run may have written to a channel that the bot no longer reads.
        for id in Set(survey.guild.layout.channels.keys).subtracting(sources.map(\.id)) {
            try await job.history(of: id, upTo: MessageID(0))?.finish()
        }
        (progress.step, progress.share) = (.finishing, 1)
        if !job.isAdding || earlierCount == 0 { progress.messages = job.counts.messages }
        try await show(progress)
        try await job.finish()
        guard channels == nil else { return nil }
        try await list(skipped: survey.surplusChannels + job.skippedChannels, job)
        return try await MoveCheck(of: job.guildID, in: server)
    }

    /// Channels that are gone without having been deleted are released first, so that they come again.
    private func earlierChannels(of found: DiscordPreview.Found) async throws -> DiscordLayout.Earlier {
        try await MoveManifest(of: found.id, in: server.database).releaseMissingChannels()
        let run = ImportRun(of: found.id, in: server.database)
        let ids = found.channels.compactMap { $0["id"]?.snowflakeValue }
        let here = try await run.existing(channels: ids).own
        let brought = try await run.known(.part).intersection(ids)
        return DiscordLayout.Earlier(here: here, deleted: brought.subtracting(here))
    }

    /// Lists the channels that found no room in the manifest, so that every later check misses them.
    private func list(skipped: [Channel], _ job: GuildImport) async throws {
        let manifest = MoveManifest(of: job.guildID, in: server.database)
        for start in stride(from: 0, to: skipped.count, by: MoveManifest.pageSize) {
            let page = skipped[start...].prefix(MoveManifest.pageSize)
            let (own, taken) = try await job.run.existing(channels: page.map(\.id))
            let missing = page.filter { !own.contains($0.id) && !taken.contains($0.id) }
            try await job.run.write(
                manifest.add(missing, areStored: false, isUnread: { _ in false }, isNew: { _ in false }))
        }
    }

    /// Begins the import, and lists its channels in the manifest. Those that a guild which is here does not take are left out.
    private func begin(_ job: GuildImport, reading sources: [DiscordSurvey.Source], mayMissChannels: Bool) async throws
    {
        let manifest = MoveManifest(of: job.guildID, in: server.database)
        let here = try await job.run.existing(channels: Array(job.survey.layout.channels.keys)).own
        let earlier = try await job.run.known(.part).union(here)
        try await job.begin()
        let (added, readable) = (try await job.run.known(.part).subtracting(earlier), Set(sources.map(\.id)))
        func isNew(_ id: ChannelID) -> Bool { !job.isAdding || added.contains(id) }
        let ids = job.survey.layout.channels.keys.filter { isNew($0) || here.contains($0) }
        try await job.run.write([manifest.begin(mayMissChannels: mayMissChannels)])
        for start in stride(from: 0, to: ids.count, by: MoveManifest.pageSize) {
            try await job.run.write(
                manifest.add(
                    ids[start...].prefix(MoveManifest.pageSize).compactMap { job.survey.layout.channels[$0] },
                    areStored: job.isAdding,
                    isUnread: { $0.kind.holdsMessages && !readable.contains($0.id) }, isNew: { isNew($0.id) }))
        }
    }

    /// Channels are read side by side, and written one piece at a time. Returns the number of messages.
    private func copy(
        _ sources: [DiscordSurvey.Source], _ job: GuildImport, _ downloads: DiscordDownloads, _ media: DiscordMedia,
        _ show: (Progress) async throws -> Void
    ) async throws -> Int {
        let (cursors, began) = (try await job.run.cursors(), ContinuousClock.now)
        var estimate = MoveEstimate(counts: sources.map(\.count), earlier: earlierCount)
        var (waiting, histories, shownAt) = (sources[...], [ChannelID: any HistoryImport](), -1.0)
        let budget = FileBudget()
        var (outage, hasLeftFilesOut) = (String?.none, false)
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
                    let (newest, cursor) = (source.newest ?? MessageID(0), cursors[source.id] ?? MessageID(0))
                    let found = try await job.history(of: source.id, upTo: newest)
                    // It has become private at the source, or its stored manifest does not list the messages that have arrived.
                    let isUnread = found.map { $0.resumesAfter > cursor && cursor == MessageID(0) } ?? (newest > cursor)
                    if isUnread { try await job.run.write([MoveManifest.markUnread(source.id)]) }
                    guard let history = found else {
                        estimate.end(source.id)
                        continue
                    }
                    histories[source.id] = history
                    read(
                        ChannelReader(
                            source.id, after: max(history.resumesAfter, cursor),
                            newest: source.newest, hasPins: source.hasPins, downloads: downloads, budget: budget,
                            readsReactors: readsReactors,
                            stored: job.isAdding ? (job.database, job.guildID) : nil,
                            check: job.isAdding && channels == nil
                                ? ChannelCheck(source.id, of: job.guildID, in: server) : nil))
                }
                if now - shownAt >= 1 {
                    shownAt = now
                    try await show(
                        Progress(
                            step: .messages, messages: estimate.read, share: estimate.share,
                            secondsLeft: estimate.secondsLeft(at: now, secondsPerPage: client.secondsPerPage),
                            outage: outage))
                }
                guard let (reader, piece) = try await group.next(), let history = histories[reader.channel] else {
                    return
                }
                let name = "#" + (job.survey.layout.channels[reader.channel]?.name ?? "")
                guard let piece else {
                    if let problem = reader.problem {
                        report.problem(name, problem)
                        try await job.run.write([MoveManifest.markUnread(reader.channel)])
                    }
                    try await writePins(of: reader, isFirstRead: cursors[reader.channel] == nil, to: history, job)
                    try await history.finish()
                    histories[reader.channel] = nil
                    estimate.end(reader.channel)
                    continue
                }
                if !piece.files.isEmpty {
                    // One piece may go without its files, so that a file which always fails stops no move. A second in a row is an
                    // outage. Messages that are read again have nothing to lose.
                    if let reason = piece.outage, hasLeftFilesOut, piece.last != nil {
                        throw DiscordError.unreachable(reason)
                    }
                    (outage, hasLeftFilesOut) = (nil, piece.outage != nil && piece.last != nil)
                } else if let reason = piece.outage {
                    outage = "\(reason) The move tries again."
                }
                read(reader)
                let ids = try await write(piece, of: reader.channel, named: name, to: history, job, media)
                if piece.last != nil { estimate.note(ids, in: reader.channel) }
            }
        }
        return estimate.read
    }

    /// Adds the pins that are new since the last move. Each is new only once, so what is unpinned here stays so.
    /// - Parameter isFirstRead: whether this run has read the channel from its beginning, and so each new message with its pin.
    ///   A file that was imported before had the pins up to its last message.
    private func writePins(
        of reader: ChannelReader, isFirstRead: Bool, to history: any HistoryImport, _ job: GuildImport
    ) async throws {
        let pins = reader.pinTimes
        guard let newest = pins.values.max() else { return }
        let cursor =
            try await job.run.pinCursor(of: reader.channel)
            ?? (isFirstRead ? history.newestFound?.timestamp ?? newest : Timestamp(microseconds: 0))
        let statements = try await history.pinning(pins.filter { $0.value > cursor })
        try await job.run.write(statements + [job.run.advancePins(of: reader.channel, to: newest)])
    }

    /// Returns the ids of the messages that Flux can take.
    private func write(
        _ piece: ChannelReader.Piece, of channel: ChannelID, named name: String, to history: any HistoryImport,
        _ job: GuildImport, _ media: DiscordMedia
    ) async throws -> [MessageID] {
        for id in piece.gone {
            report.problem("\(name), message \(id)", "not restored: it has been deleted on Discord")
        }
        let messages = job.survey.meet(piece.messages, in: name, report: report)
        try await job.placeholders.write()
        media.files = piece.files
        defer { media.files = [:] }
        var statements = MoveManifest.remove(piece.gone, in: channel)
        if let last = piece.last { statements.append(job.run.advance(channel, to: last)) }
        try await history.write(
            messages, as: MoveCheckpoint(statements: statements, unfetched: piece.unfetched, damaged: piece.damaged))
        return messages.map(\.id)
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
