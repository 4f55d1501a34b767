import FluxCore
import FluxStore

/// Messages of a first import that are written together, whatever their channels.
struct MessageBatch {
    struct Entry {
        let source: ExportedMessage
        let channel: ChannelID
        let seq: SequenceNumber
    }

    /// Messages and reactions that make a transaction full.
    private static let transactionRows = 20_000

    var entries: [Entry] = []

    /// Writes them in their order, each after its files.
    /// - Parameters:
    ///   - checkpoint: with one, all are of one channel.
    ///   - progress: gets the number of those that are converted.
    func write(for job: GuildImport, as checkpoint: MoveCheckpoint?, progress: (Int) -> Void) async throws {
        let conversions = entries.map { job.conversion(of: $0.source, in: $0.channel) }
        job.media.expect(conversions.flatMap(\.listedFiles))
        var (messages, statements, rows) = ([ImportedMessage](), [Statement](), 0)
        var listed: [MoveManifest.Entry] = []
        for (index, entry) in entries.enumerated() {
            var message = try await conversions[index].run()
            statements += conversions[index].statements
            if let checkpoint { listed.append(checkpoint.entry(of: entry.source, as: message)) }
            message.message.seq = entry.seq
            messages.append(message)
            rows += message.reactions.reduce(1) { $0 + $1.userIDs.count }
            progress(index + 1)
            let isLast = index == entries.count - 1
            guard isLast || rows >= Self.transactionRows else { continue }
            statements += MoveManifest.add(listed, in: entry.channel, replacing: true)
            if isLast { statements += checkpoint?.statements ?? [] }
            try await job.media.flush()
            try await job.run.write(HistoryWriter.insert(messages) + statements)
            (messages, statements, listed, rows) = ([], [], [], 0)
        }
    }
}
