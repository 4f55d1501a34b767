import FluxCore
import FluxStore

/// A person's read states as of their guilds' snapshots (docs/internals/sessions.md).
///
/// Its sources must be read after the snapshots. They then lack only `GuildMentions.recent`, however long the opening has taken.
package struct OpeningBadges {
    package private(set) var states: [GuildID?: [StoredReadState]] = [:]
    /// What is left for Postgres. Pass its answer to `complete`.
    private(set) var request: ReadStateRequest
    /// The archived threads that the person follows, may view and has not read, by guild.
    private(set) var unreadThreads: [GuildID: [StoredReadState]] = [:]
    /// The threads that became active after their guild's snapshot, and the unread ones that only a moderator may view.
    private(set) var outdated: [GuildID: [ChannelID]] = [:]
    /// As in `WatchOpening`.
    private(set) var countedUpTo: [GuildID: MessageID] = [:]
    private var uncounted: [ChannelID: StoredReadState] = [:]
    /// The unread threads that Postgres has named and no snapshot has.
    private var unread: Set<ChannelID> = []

    /// - Parameter isWanted: whether to look up a mark whose channel is in no snapshot.
    package init(
        _ person: BadgeSources, lists: [Snowflake: MentionList], guilds: [GuildID: GuildOpening],
        isWanted: (ChannelID) -> Bool
    ) {
        request = ReadStateRequest(userID: person.userID)
        var marks = person.marks
        for (guildID, guild) in guilds {
            let counter = MentionCounter(for: person, in: guildID, lists: lists)
            countedUpTo[guildID] = counter.newest
            let joined = Set(guild.mentions.channels)
            unread.formUnion(person.unreadThreads[guildID] ?? [])
            for head in guild.heads?.channels ?? [] {
                if !unread.isEmpty { unread.remove(head.id) }
                let (id, last) = (head.id, head.log.lastMessageID ?? MessageID(0))
                let mark = marks.removeValue(forKey: id)
                guard mark != nil || head.viewedWith == id || joined.contains(id),
                    guild.showsReadState(of: head.viewedWith ?? id)
                else { continue }
                var entry = StoredReadState(of: person.userID, in: id, mark: mark ?? MessageID(0), guildID: guildID)
                if mark != nil {
                    entry.head = LogHead(seq: head.log.lastSequence, epoch: head.log.epoch)
                    (entry.hasHead, entry.lastPinAt) = (true, head.lastPinAt)
                    entry.hasDeletedTail = head.hasDeletedTail && last > entry.state.lastMessageID
                }
                guard let count = counter.count(in: id, after: entry.state.lastMessageID, upTo: last) else {
                    (request.channels[id], uncounted[id]) = (last, entry)
                    continue
                }
                entry.state.mentionCount = count
                if mark != nil || count > 0 { states[guildID, default: []].append(entry) }
            }
        }
        for id in marks.keys where isWanted(id) { request.channels[id] = MessageID(0) }
        for id in unread { request.channels[id] = ReadStateRequest.unbounded }
    }

    mutating func complete(with found: [StoredReadState], guilds: [GuildID: GuildOpening]) {
        for stored in found where stored.hasMarkOrCount || unread.contains(stored.state.channelID) {
            var (entry, id) = (stored, stored.state.channelID)
            // Only a snapshot says that the person may know a count or a head (I7).
            let onlyMark = StoredReadState(
                of: request.userID, in: id, mark: stored.state.lastMessageID, guildID: stored.guildID)
            if let guildID = stored.guildID, let guild = guilds[guildID] {
                guard guild.showsReadState(of: stored.isClosed ? id : stored.parentID ?? id) else {
                    // A recount asks the guild whether the person moderates it.
                    if unread.contains(id), guild.showsReadState(of: stored.parentID ?? id) {
                        outdated[guildID, default: []].append(id)
                    }
                    continue
                }
                countedUpTo[guildID] = [countedUpTo[guildID], stored.head.lastMessageID].compactMap(\.self).max()
                if let known = uncounted[id] {
                    entry = known
                    entry.state = stored.state
                } else if !stored.isArchived {
                    entry = onlyMark
                    outdated[guildID, default: []].append(id)
                } else if unread.contains(id) {
                    unreadThreads[guildID, default: []].append(stored)
                }
            } else if stored.guildID != nil {
                entry = onlyMark
            }
            if stored.hasMarkOrCount { states[stored.guildID, default: []].append(entry) }
        }
    }
}

extension RealtimeServices {
    nonisolated(nonsending) func badges(
        of userID: UserID, in guilds: [GuildID: GuildOpening], isWanted: (ChannelID) -> Bool
    ) async throws(StoreError) -> OpeningBadges {
        guard let person = try await badgeSources.value(of: userID) else { throw .corrupt("no row of read marks") }
        let keys = guilds.flatMap { person.keys(in: $0.key, at: $0.value.heads?.version) }
        var (lists, missing) = mentionCache.find(keys)
        if !missing.isEmpty { lists = try await mentionLists.value(of: keys) ?? [:] }
        var badges = OpeningBadges(person, lists: lists, guilds: guilds, isWanted: isWanted)
        if !badges.request.channels.isEmpty {
            badges.complete(with: try await storedReadStates.value(of: badges.request) ?? [], guilds: guilds)
        }
        return badges
    }

    /// READY's `unread_threads`; nil if there are none.
    nonisolated(nonsending) func unreadThreads(in badges: OpeningBadges) async throws(StoreError) -> [UInt8]? {
        let states = Dictionary(badges.unreadThreads.values.joined().map { ($0.state.channelID, $0) }) { first, _ in
            first
        }
        guard !states.isEmpty else { return nil }
        let stored = try await storedThreads.value(of: states.keys.sorted()) ?? []
        var writer = JSONWriter()
        writer.beginArray()
        // Access was checked for its former channel. A move or an unarchiving since then has an event of its own (I7).
        for thread in stored where thread.thread?.isArchived == true && thread.parentID == states[thread.id]?.parentID {
            thread.write(to: &writer, reader: badges.request.userID)
        }
        writer.endArray()
        return writer.bytes
    }
}
