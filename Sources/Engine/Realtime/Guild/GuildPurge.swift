import FluxCore
import FluxStore

/// Decides what a ban's purge removes from the guild itself, as opposed to its channels. Every decision may be repeated.
///
/// Threads' names, voice statuses and stages' topics have no author, so the audit log says who wrote them.
struct GuildPurge: Sendable {
    static let actions: [AuditEntry.Action] = [
        .threadCreate, .threadUpdate, .voiceStatusCreate, .stageCreate, .stageUpdate,
    ]
    private static let textKeys: [JSON] = ["name", "topic"]

    private let authorIDs: Set<UserID>
    private let purge: MessagePurge
    /// The authors' last text for each target, and what stood there before them.
    private var texts: [Snowflake: (former: String?, written: String, by: UserID?)] = [:]
    /// The threads that they have started or renamed.
    private(set) var threadIDs: Set<ChannelID> = []

    init(_ purge: MessagePurge) {
        self.purge = purge
        authorIDs = Set(purge.authorIDs)
    }

    /// Takes the authors' audit entries of the period, oldest first.
    mutating func read(_ entries: [AuditEntry]) {
        for entry in entries {
            let change = entry.changes.first { Self.textKeys.contains($0["key"] ?? JSON.null) }
            guard let id = entry.targetID,
                let written = change?["new_value"]?.stringValue ?? entry.options["status"]?.stringValue
            else { continue }
            let old = change?["old_value"]?.stringValue
            let former: String? = texts[id]?.written == old ? texts[id]?.former : old
            texts[id] = (former, written, entry.userID)
            if entry.action == .threadCreate || entry.action == .threadUpdate { threadIDs.insert(id) }
        }
    }

    /// Removes their voice statuses, stages' topics, events and expressions.
    func changes(_ state: GuildState) -> [GuildChange] {
        var changes: [GuildChange] = []
        for (id, status) in state.voice.statuses where texts[id]?.written == status.text {
            changes.append(.subject(VoiceStatusChange(channelID: id, status: nil)))
        }
        for var stage in state.stages.all.values {
            guard let topic = replacement(for: stage.topic, of: stage.id) else { continue }
            stage.topic = topic
            changes.append(.subject(StageChange(stage: stage)))
        }
        for event in state.schedule.all.values where covers(event.creatorID, at: event.id.timestamp) {
            changes += state.schedule.deletion(of: event, state)
        }
        changes += deletions(of: GuildEmoji.self, state)
        changes += deletions(of: Sticker.self, state)
        return changes + deletions(of: SoundboardSound.self, state)
    }

    /// Deletes their thread, once its messages are purged. If others have written there, it only loses their name.
    /// - Parameter kept: the thread, if it is restorable.
    func changes(toThread id: ChannelID, kept: Channel? = nil, _ state: GuildState) -> [GuildChange] {
        guard var thread = state.threads[id] ?? kept, let details = thread.thread else { return [] }
        let isKept = state.threads[id] == nil
        // An earlier ban has left it standing for the replies that have gone now.
        let isLeftOver = thread.name == GuildThreads.deletedTitle && thread.ownerID.flatMap { state.bans[$0] } != nil
        // A post is as old as its first message, which has its id. A moved message is older than that.
        let start = details.post == nil ? details.createdAt : min(id.timestamp, details.createdAt)
        if details.messageCount == 0, isLeftOver || covers(thread.ownerID, at: start) {
            // An undo has an item for each thread that is no post.
            guard !purge.keeping.isUndo || details.post != nil else { return [] }
            // The last reply that it has lost may be anybody's, so it goes with the purge's first item.
            let owner = isLeftOver ? purge.authorIDs.first : thread.ownerID
            guard let deletion = deletion(of: id, by: owner, state) else {
                return [isKept ? .subject(KeepingChange.threadPurged(id)) : .subject(ThreadChange.deleted(id))]
            }
            // One that is deleted already belongs to that deletion, so it only loses its name.
            if !isKept {
                return deletion.keeping(thread: thread, by: purge.keeping.deletedBy)
                    + [.subject(ThreadChange.deleted(id))]
            }
        }
        guard let name = replacement(for: thread.name, of: id) else { return [] }
        let title = deletion(of: id, by: texts[id]?.by, state)?.keeping(title: thread.name, replacedBy: name, of: id)
        thread.name = name
        return [
            .subject(MessageKeeping.parts(title ?? [])),
            isKept ? .subject(KeepingChange.threadRenamed(id, name)) : .subject(ThreadChange.updated(thread)),
        ]
    }

    private func deletion(of threadID: ChannelID, by authorID: UserID?, _ state: GuildState) -> KeptDeletion? {
        authorID.flatMap { purge.keeping.deletion(of: [threadID: $0], in: threadID, of: state.id) }
    }

    private func deletions(of kind: (some GuildExpression).Type, _ state: GuildState) -> [GuildChange] {
        state.expressions.ordered(kind).filter { covers($0.creatorID, at: $0.id.timestamp) }
            .map { GuildChange.subject($0.change(to: nil)) }
    }

    /// Nil if the text is not theirs.
    private func replacement(for text: String, of id: Snowflake) -> String? {
        guard let known = texts[id], known.written == text else { return nil }
        return known.former ?? GuildThreads.deletedTitle
    }

    private func covers(_ authorID: UserID?, at time: Timestamp) -> Bool {
        authorID.map(authorIDs.contains) == true && time >= purge.since && time <= purge.until
    }
}
