import FluxCore
import FluxStore

/// Decides what one transaction of a later import adds and changes, by comparing its messages with those that are here.
struct AdditionPage {
    private let job: GuildImport
    private let known: [ChannelID: KnownHistory]
    /// With one, all messages are of one channel.
    private let checkpoint: MoveCheckpoint?

    private(set) var changes = HistoryAdditions.Changes()
    private var pins: [(id: MessageID, channel: ChannelID, moment: Timestamp)] = []
    /// By the ids of their notices. A notice is new only once, so what is unpinned here stays so.
    private var noticedPins: [MessageID: Timestamp] = [:]
    /// They follow the messages.
    private var others: [Statement] = []
    /// For the manifest: the messages that this page writes, those that it finds here, and those that have expired.
    private var (written, found, expired) = ([MoveManifest.Entry](), [MoveManifest.Entry](), [MessageID]())

    init(for job: GuildImport, known: [ChannelID: KnownHistory], as checkpoint: MoveCheckpoint?) {
        (self.job, self.known, self.checkpoint) = (job, known, checkpoint)
    }

    /// The newest message that it changes in each channel.
    var newestChanges: [ChannelID: MessageID] {
        Dictionary(
            changes.messages.map { ($0.channelID, $0.id) } + pins.map { ($0.channel, $0.id) }, uniquingKeysWith: max)
    }

    var statements: [Statement] {
        var statements = HistoryAdditions.write(changes, guild: job.guildID)
        if !newestChanges.isEmpty {
            statements += pins.map { .pin($0.id, channelID: $0.channel, at: $0.moment) } + others
        }
        guard checkpoint != nil, let channel = known.keys.first else { return statements }
        return statements + MoveManifest.add(written, in: channel, replacing: true)
            + MoveManifest.add(found, in: channel, replacing: false) + MoveManifest.remove(expired, in: channel)
    }

    mutating func convert(_ messages: [(channel: ChannelID, source: ExportedMessage)]) async throws {
        let wanted = messages.filter {
            known[$0.channel]?.excludes($0.source.id, isDamaged: checkpoint?.damaged[$0.source.id] != nil) == false
        }
        let unknown = wanted.filter {
            known[$0.channel]?.stored[$0.source.id] == nil && !hasExpired($0.source, in: $0.channel)
        }
        job.media.expect(unknown.flatMap { job.conversion(of: $0.source, in: $0.channel).listedFiles })
        for (channel, source) in wanted { try await convert(source, in: channel) }
        try await followReferences()
    }

    private mutating func convert(_ source: ExportedMessage, in channel: ChannelID) async throws {
        let (conversion, stored) = (job.conversion(of: source, in: channel), known[channel]?.stored[source.id])
        if let stored, let checkpoint, let damage = checkpoint.damaged[source.id] {
            if damage.lacksPin { pins.append((source.id, channel, source.own?.moment("pinnedAt") ?? stored.createdAt)) }
            guard damage.lacksFiles else { return }
            let (repair, isWhole) = (damage.repair(of: stored, by: source), checkpoint.unfetched[source.id] == nil)
            let message = repair.applying(try await conversion.run().message, isWhole: isWhole)
            if let message { changes.changed.append((message, stored.editedAt)) }
            guard message != nil || repair.isChanged else { return }
            written.append(
                checkpoint.entry(
                    of: source, as: message ?? stored, isPinned: damage.isPinned, isChanged: repair.isChanged))
            if repair.isChanged { return }
        } else if let stored {
            var refreshed = try await conversion.refresh(stored)
            let repair = FileRepair(stored: stored, isChanged: true)
            if checkpoint != nil, let fresh = refreshed, repair.mayRestoreRemoved(fresh) {
                refreshed = repair.applying(fresh, isWhole: false)
            }
            if let refreshed { changes.changed.append((refreshed, stored.editedAt)) }
            if let checkpoint { found.append(checkpoint.entry(of: source, found: refreshed ?? stored)) }
            let given = known[channel]?.emojis[source.id] ?? []
            let missing = conversion.reactions().filter { !given.contains($0.emoji.key) }
            if !missing.isEmpty { changes.reacted.append(ImportedMessage(stored, reactions: missing)) }
        } else if hasExpired(source, in: channel) {
            if checkpoint?.damaged[source.id] != nil { expired.append(source.id) }
        } else {
            let message = try await conversion.run()
            changes.new.append(message)
            if source.kind == .pinned { noticedPins[source.id] = source.own?.moment("pinnedAt") }
            if let checkpoint { written.append(checkpoint.entry(of: source, as: message)) }
        }
        others += conversion.statements
    }

    /// Points replies and notices at the bridge's copies, and pins what the notices name.
    private mutating func followReferences() async throws {
        let referring = changes.new.map(\.message).enumerated().compactMap { index, message in
            message.reference.map { (index, Mentions.Place(channelID: message.channelID, messageID: $0.messageID)) }
        }
        let targets = try await KnownHistory.localIDs(of: referring.map(\.1), in: job.database)
        for ((index, place), target) in zip(referring, targets) {
            changes.new[index].message.reference?.messageID = target
            if let moment = noticedPins[changes.new[index].message.id] {
                pins.append((target, place.channelID, moment))
            }
        }
    }

    private func hasExpired(_ source: ExportedMessage, in channel: ChannelID) -> Bool {
        guard let retention = known[channel]?.retention else { return false }
        let startsPinnedPost = source.id == channel && job.survey.layout.channels[channel]?.post?.isPinned == true
        if retention.keepsPinned, source.json["isPinned"] == true || startsPinnedPost { return false }
        return source.id < retention.messageCutoff(at: job.now)
    }
}
