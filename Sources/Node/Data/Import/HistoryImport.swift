import FluxCore
import FluxStore

/// Writes the messages of one channel, by growing ids.
protocol HistoryImport: AnyObject {
    /// An interrupted run has written the messages up to this one.
    var resumesAfter: MessageID { get }
    /// The newest of the written messages that an earlier import had brought.
    var newestFound: MessageID? { get }
    /// - Parameter checkpoint: with one, the messages are also listed in the manifest.
    func write(_ messages: [ExportedMessage], as checkpoint: MoveCheckpoint?) async throws
    /// The statements that pin stored messages, which are named by their ids at the source.
    func pinning(_ pins: [MessageID: Timestamp]) async throws -> [Statement]
    func finish() async throws
}

/// Into a guild that does not exist yet. The newest stored message is the checkpoint, so an interrupted import doubles nothing.
final class FirstHistory: HistoryImport {
    /// Messages and reactions that make a transaction full.
    private static let batchRows = 20_000

    let resumesAfter: MessageID
    private let channel: ChannelID
    private let job: GuildImport
    private var writer: HistoryWriter

    init(of channel: ChannelID, in job: GuildImport) async throws {
        (self.channel, self.job) = (channel, job)
        let stored = try await job.message(.newest, in: channel)
        (resumesAfter, writer) = (stored?.id ?? MessageID(0), HistoryWriter(of: channel, after: stored))
    }

    func write(_ messages: [ExportedMessage], as checkpoint: MoveCheckpoint?) async throws {
        var rest = messages[...]
        while !rest.isEmpty {
            var (batch, statements, rows) = ([ImportedMessage](), [Statement](), 0)
            var entries: [MoveManifest.Entry] = []
            while rows < Self.batchRows, let source = rest.popFirst() {
                let conversion = job.conversion(of: source, in: channel)
                let message = try await conversion.run()
                batch.append(message)
                statements += conversion.statements
                if let checkpoint { entries.append(checkpoint.entry(of: source, as: message)) }
                rows += message.reactions.reduce(1) { $0 + $1.userIDs.count }
            }
            statements += MoveManifest.add(entries, in: channel, replacing: true)
            if rest.isEmpty { statements += checkpoint?.statements ?? [] }
            try await job.run.write(writer.write(batch) + statements)
        }
    }

    var newestFound: MessageID? { nil }

    func pinning(_ pins: [MessageID: Timestamp]) -> [Statement] {
        pins.map { .pin($0.key, channelID: channel, at: $0.value) }
    }

    func finish() async throws {
        guard var channel = job.survey.layout.channels[self.channel] else { return }
        let newest = try await job.message(.newest, in: channel.id)
        let count = Int(newest?.seq ?? 0)
        (channel.lastMessageID, channel.lastSeq) = (newest?.id, SequenceNumber(count))
        if var thread = channel.thread {
            let first = try await job.message(.after(MessageID(0)), in: channel.id)
            let replies = thread.post != nil && first?.id == channel.id ? count - 1 : count
            (thread.messageCount, thread.totalSent) = (replies, replies)
            (channel.thread, channel.ownerID) = (thread, channel.ownerID ?? first?.authorID)
        }
        job.survey.layout.channels[channel.id] = channel
        job.counts.messages += count
    }
}

/// Into a channel that is served. Each message is looked up first, so any part may be repeated.
final class LaterHistory: HistoryImport {
    let resumesAfter = MessageID(0)
    private(set) var newestFound: MessageID?
    private let channel: ChannelID
    private let job: GuildImport
    private let later: LaterImport
    private let store: HistoryAdditions
    /// The newest message that is to come, as far as it is known.
    private let expected: MessageID
    private var reserved: MessageID
    /// The newest message that has changed past the actor.
    private var newestChange: MessageID?

    init(of channel: ChannelID, upTo expected: MessageID, in job: GuildImport, _ later: LaterImport) async throws {
        (self.channel, self.job, self.later) = (channel, job, later)
        self.expected = expected.timestamp <= job.now ? expected : MessageID(0)
        store = HistoryAdditions(in: channel, job.database)
        reserved = try await store.reserved()
        if later.wasInterrupted, reserved > MessageID(0) { newestChange = reserved }
    }

    func write(_ messages: [ExportedMessage], as checkpoint: MoveCheckpoint?) async throws {
        let wanted = messages.filter { !later.bridgeWebhooks.contains($0.authorID) }
        for start in stride(from: 0, to: wanted.count, by: Messages.pageLimit) {
            try await write(page: wanted[start...].prefix(Messages.pageLimit), checkpoint)
        }
        if let last = checkpoint?.statements, !last.isEmpty { try await job.run.write(last) }
    }

    private func write(page: ArraySlice<ExportedMessage>, _ checkpoint: MoveCheckpoint?) async throws {
        let known = try await store.known(page.map(\.id), guild: job.guildID)
        if let id = known.stored.keys.max() { newestFound = max(id, newestFound ?? id) }
        let given = try await MessageReactions(job.database).counts(
            of: Array(known.stored.keys), in: channel, viewer: UserID(0))
        let retention = try await Retentions(job.database).inForce(in: channel, of: job.guildID) ?? Retention()
        var (new, reacted, statements) = ([ImportedMessage](), [ImportedMessage](), [Statement]())
        var changed: [(message: Message, editedAt: Timestamp?)] = []
        // Of the messages that this page writes, and of those that it finds here.
        var (written, found) = ([MoveManifest.Entry](), [MoveManifest.Entry]())
        var (pinned, expired) = ([MessageID](), [MessageID]())
        // By the ids of their notices. A notice is new only once, so what is unpinned here stays so.
        var noticedPins: [MessageID: Timestamp] = [:]
        for source in page where !known.excludes(source.id, isDamaged: checkpoint?.damaged[source.id] != nil) {
            let conversion = job.conversion(of: source, in: channel)
            if let stored = known.stored[source.id], let checkpoint, let damage = checkpoint.damaged[source.id] {
                if damage.lacksPin {
                    let moment = source.own?.moment("pinnedAt") ?? stored.createdAt
                    statements.append(.pin(source.id, channelID: channel, at: moment))
                    pinned.append(source.id)
                }
                guard damage.lacksFiles else { continue }
                let (repair, isWhole) = (damage.repair(of: stored, by: source), checkpoint.unfetched[source.id] == nil)
                let message = repair.applying(try await conversion.run().message, isWhole: isWhole)
                if let message { changed.append((message, stored.editedAt)) }
                guard message != nil || repair.isChanged else { continue }
                written.append(
                    checkpoint.entry(
                        of: source, as: message ?? stored, isPinned: damage.isPinned, isChanged: repair.isChanged))
                if repair.isChanged { continue }
            } else if let stored = known.stored[source.id] {
                var refreshed = try await conversion.refresh(stored)
                let repair = FileRepair(stored: stored, isChanged: true)
                if checkpoint != nil, let fresh = refreshed, repair.mayRestoreRemoved(fresh) {
                    refreshed = repair.applying(fresh, isWhole: false)
                }
                if let refreshed { changed.append((refreshed, stored.editedAt)) }
                if let checkpoint { found.append(checkpoint.entry(of: source, found: refreshed ?? stored)) }
                let missing = conversion.reactions().filter { set in
                    given[source.id]?.contains { $0.emoji.key == set.emoji.key } != true
                }
                if !missing.isEmpty { reacted.append(ImportedMessage(stored, reactions: missing)) }
            } else if hasExpired(source, under: retention) {
                if checkpoint?.damaged[source.id] != nil { expired.append(source.id) }
            } else {
                let message = try await conversion.run()
                new.append(message)
                if source.kind == .pinned { noticedPins[source.id] = source.own?.moment("pinnedAt") }
                if let checkpoint { written.append(checkpoint.entry(of: source, as: message)) }
            }
            statements += conversion.statements
        }
        let manifest =
            MoveManifest.add(written, in: channel, replacing: true)
            + MoveManifest.add(found, in: channel, replacing: false) + MoveManifest.remove(expired, in: channel)
        let bridged = try await BridgedMessages(in: channel, job.database).find(
            remote: new.compactMap(\.message.reference?.messageID))
        for index in new.indices {
            if let target = new[index].message.reference.flatMap({ bridged[$0.messageID] }) {
                new[index].message.reference?.messageID = target.local
            }
            if let moment = noticedPins[new[index].message.id], let target = new[index].message.reference?.messageID {
                statements.append(.pin(target, channelID: channel, at: moment))
                pinned.append(target)
            }
        }
        let touched: [MessageID] = (new + reacted).map(\.message.id) + changed.map(\.message.id)
        guard let newest = (touched + pinned).max() else {
            if !manifest.isEmpty { try await job.run.write(manifest) }
            return
        }
        try await prepareChange(upTo: newest)
        try await job.run.write(
            store.write(new: new, changed: changed, reactions: reacted, guild: job.guildID) + statements + manifest)
        job.counts.messages += new.count
        job.counts.changed += Set(changed.map(\.message.id) + reacted.map(\.message.id)).count
    }

    func pinning(_ pins: [MessageID: Timestamp]) async throws -> [Statement] {
        let bridged = try await BridgedMessages(in: channel, job.database).find(remote: Array(pins.keys))
        let local = pins.map { (id: bridged[$0.key]?.local ?? $0.key, moment: $0.value) }
            .filter { $0.id.timestamp <= .now() }
        if let newest = local.map(\.id).max() { try await prepareChange(upTo: newest) }
        return local.map { .pin($0.id, channelID: channel, at: $0.moment) }
    }

    private func prepareChange(upTo newest: MessageID) async throws {
        if newest > reserved {
            reserved = max(newest, expected)
            try await later.actors.announceHistory(upTo: reserved, in: channel)
        }
        newestChange = max(newest, newestChange ?? newest)
    }

    private func hasExpired(_ source: ExportedMessage, under retention: Retention) -> Bool {
        let startsPinnedPost = source.id == channel && job.survey.layout.channels[channel]?.post?.isPinned == true
        if retention.keepsPinned, source.json["isPinned"] == true || startsPinnedPost { return false }
        return source.id < retention.messageCutoff(at: job.now)
    }

    func finish() async throws {
        if let newestChange { try await later.actors.announceHistory(upTo: newestChange, in: channel) }
    }
}
