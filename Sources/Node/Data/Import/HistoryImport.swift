import FluxCore
import FluxStore

/// Writes the messages of one channel, by growing ids.
protocol HistoryImport: AnyObject {
    /// An interrupted run has written the messages up to this one.
    var resumesAfter: MessageID { get }
    /// The newest of the written messages that an earlier import had brought.
    var newestFound: MessageID? { get }
    /// - Parameter checkpoint: with one, the messages are also listed in the manifest. Without, they may wait for `GuildImport.flush`.
    func write(_ messages: [ExportedMessage], as checkpoint: MoveCheckpoint?) async throws
    /// The statements that pin stored messages, which are named by their ids at the source.
    func pinning(_ pins: [MessageID: Timestamp]) async throws -> [Statement]
    func finish() async throws
}

/// Into a guild that does not exist yet. The newest stored message is the checkpoint, so an interrupted import doubles nothing.
final class FirstHistory: HistoryImport {
    let resumesAfter: MessageID
    private let channel: ChannelID
    private let job: GuildImport
    private var writer: HistoryWriter

    /// - Parameter writer: has counted what an interrupted run has stored.
    init(of channel: ChannelID, in job: GuildImport, writer: HistoryWriter) {
        (self.channel, self.job, self.writer) = (channel, job, writer)
        resumesAfter = writer.last?.id ?? MessageID(0)
    }

    func write(_ messages: [ExportedMessage], as checkpoint: MoveCheckpoint?) async throws {
        for source in messages {
            let seq = try writer.number(source.id, by: source.authorID)
            job.batch.entries.append(MessageBatch.Entry(source: source, channel: channel, seq: seq))
        }
        if let checkpoint { try await job.flush(as: checkpoint) }
    }

    var newestFound: MessageID? { nil }

    func pinning(_ pins: [MessageID: Timestamp]) -> [Statement] {
        pins.map { .pin($0.key, channelID: channel, at: $0.value) }
    }

    func finish() {
        guard var channel = job.survey.layout.channels[self.channel] else { return }
        let count = Int(writer.last?.seq ?? 0)
        (channel.lastMessageID, channel.lastSeq) = (writer.last?.id, SequenceNumber(count))
        if var thread = channel.thread {
            let replies = thread.post != nil && writer.first?.id == channel.id ? count - 1 : count
            (thread.messageCount, thread.totalSent) = (replies, replies)
            (channel.thread, channel.ownerID) = (thread, channel.ownerID ?? writer.first?.authorID)
        }
        job.survey.layout.channels[channel.id] = channel
        job.counts.messages += count
    }
}

/// Into a channel that is served. Each message is looked up first, so any part may be repeated.
final class LaterHistory: HistoryImport {
    let resumesAfter = MessageID(0)
    private(set) var newestFound: MessageID?
    let channel: ChannelID
    /// The newest message that has changed past the actor.
    private(set) var newestChange: MessageID?
    private let job: GuildImport
    private let later: LaterImport
    /// The newest message that is to come, as far as it is known.
    private let expected: MessageID
    /// The actor has reserved at least up to this one.
    private var reserved = MessageID(0)

    init(of channel: ChannelID, upTo expected: MessageID, in job: GuildImport, _ later: LaterImport) async throws {
        (self.channel, self.job, self.later) = (channel, job, later)
        self.expected = expected.timestamp <= job.now ? expected : MessageID(0)
        guard later.wasInterrupted else { return }
        reserved = try await HistoryAdditions(in: channel, job.database).reserved()
        if reserved > MessageID(0) { newestChange = reserved }
    }

    func write(_ messages: [ExportedMessage], as checkpoint: MoveCheckpoint?) async throws {
        job.additions.entries += messages.filter { !later.bridgeWebhooks.contains($0.authorID) }.map { (self, $0) }
        guard let checkpoint else { return }
        try await job.flush(as: checkpoint)
        if !checkpoint.statements.isEmpty { try await job.run.write(checkpoint.statements) }
    }

    func pinning(_ pins: [MessageID: Timestamp]) async throws -> [Statement] {
        let bridged = try await BridgedMessages(in: channel, job.database).find(remote: Array(pins.keys))
        let local = pins.map { (id: bridged[$0.key]?.local ?? $0.key, moment: $0.value) }
            .filter { $0.id.timestamp <= .now() }
        guard let newest = local.map(\.id).max() else { return [] }
        reserved = max(reserved, try await HistoryAdditions(in: channel, job.database).reserved())
        if let id = noteChange(upTo: newest) { try await later.actors.announceHistory(upTo: id, in: channel) }
        return local.map { .pin($0.id, channelID: channel, at: $0.moment) }
    }

    func note(_ known: KnownHistory) {
        reserved = max(reserved, known.reserved)
        if let id = known.stored.keys.max() { newestFound = max(id, newestFound ?? id) }
    }

    /// - Returns: the id that the actor has to reserve before the change is written; nil if it has.
    func noteChange(upTo newest: MessageID) -> MessageID? {
        newestChange = max(newest, newestChange ?? newest)
        guard newest > reserved else { return nil }
        reserved = max(newest, expected)
        return reserved
    }

    /// The actor learns of the changes with the `flush` that writes the last of them.
    func finish() async throws {
        job.additions.finished.append(self)
        if job.additions.entries.isEmpty { try await job.flush() }
    }
}
