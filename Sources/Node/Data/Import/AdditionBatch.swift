import FluxAPI
import FluxCore
import FluxStore

/// Messages of a later import that are looked up and written together, whatever their channels.
struct AdditionBatch {
    typealias Entry = (history: LaterHistory, source: ExportedMessage)

    /// The actors that are called side by side, so that their lanes commit for many at once.
    private static let concurrency = 16

    var entries: [Entry] = []
    /// Those whose last messages are among the entries.
    var finished: [LaterHistory] = []

    /// - Parameters:
    ///   - checkpoint: with one, all are of one channel.
    ///   - progress: gets the number of those that are written.
    func write(
        for job: GuildImport, to actors: any ImportActors, as checkpoint: MoveCheckpoint?, progress: (Int) -> Void
    )
        async throws
    {
        for start in stride(from: 0, to: entries.count, by: Messages.pageLimit) {
            let page = entries[start...].prefix(Messages.pageLimit)
            try await write(page, for: job, to: actors, as: checkpoint)
            progress(page.endIndex)
        }
        try await announce(finished.compactMap { one in one.newestChange.map { (one.channel, $0) } }, to: actors)
    }

    private func write(
        _ entries: ArraySlice<Entry>, for job: GuildImport, to actors: any ImportActors, as checkpoint: MoveCheckpoint?
    ) async throws {
        let places = entries.map { Mentions.Place(channelID: $0.history.channel, messageID: $0.source.id) }
        let known = try await KnownHistory.read(at: places, of: job.guildID, in: job.database)
        let histories = Dictionary(entries.map { ($0.history.channel, $0.history) }) { first, _ in first }
        for (channel, known) in known { histories[channel]?.note(known) }

        var page = AdditionPage(for: job, known: known, as: checkpoint)
        try await page.convert(entries.map { ($0.history.channel, $0.source) })
        let reservations = page.newestChanges.compactMap { channel, newest in
            histories[channel]?.noteChange(upTo: newest).map { (channel, $0) }
        }
        let statements = page.statements
        guard !statements.isEmpty else { return }
        try await job.media.flush()
        try await announce(reservations, to: actors)
        try await job.run.write(statements)
        job.counts.messages += page.changes.new.count
        job.counts.changed += Set(page.changes.changed.map(\.message.id) + page.changes.reacted.map(\.message.id)).count
    }

    private func announce(_ ids: [(channel: ChannelID, id: MessageID)], to actors: any ImportActors) async throws {
        _ = try await boundedMap(ids, concurrency: Self.concurrency) {
            try await actors.announceHistory(upTo: $0.id, in: $0.channel)
        }
    }
}
