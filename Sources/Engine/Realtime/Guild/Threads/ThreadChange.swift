import FluxCommands
import FluxCore
import FluxStore

/// One change of a thread or a post.
enum ThreadChange: SubjectChange {
    case created(Channel)
    /// A new post, with its first message.
    case posted(Channel, Message)
    /// A thread or a post of a later import, still without messages.
    case imported(Channel)
    case updated(Channel)
    /// If its author takes it back, the audit log loses its titles too.
    case deleted(ChannelID, isTakenBack: Bool = false)
    case joined(ChannelID, [UserID], at: Timestamp, onlyFollows: Bool = false)
    case left(ChannelID, UserID)
    case leaversChanged(ChannelID, Set<UserID>)

    func statements(_ state: GuildState) -> [Statement] {
        switch self {
        case .created(let thread):
            [.insertChannel(thread), .putThread(thread)]
                + (thread.thread?.members ?? [:]).map {
                    Statement.insertThreadMember($0.key, of: thread.id, at: $0.value)
                }
        case .posted(let post, let message):
            Self.created(post).statements(state) + [
                .putPost(post), LaneStatements.insertMessages([MessageRow(message)]),
                .setNewestPost(post.id, in: post.parentID ?? post.id),
            ]
        case .imported(let thread):
            Self.created(thread).statements(state)
                + (thread.post == nil
                    ? [] : [.putPost(thread), .setNewestPost(thread.id, in: thread.parentID ?? thread.id)])
        case .updated(let thread):
            [.updateChannel(thread), .putThread(thread)] + (thread.post == nil ? [] : [Statement.putPost(thread)])
        case .joined(let id, let users, let moment, let onlyFollows):
            users.map { .insertThreadMember($0, of: id, at: moment, onlyFollows: onlyFollows) }
        case .leaversChanged(let id, let users): [.setThreadLeavers(users, of: id)]
        case .left(let id, let userID): [.deleteThreadMember(userID, of: [id])]
        case .deleted(let id, let isTakenBack):
            Self.deletion(of: id, isTakenBack: isTakenBack, state)
        }
    }

    private static func deletion(of id: ChannelID, isTakenBack: Bool, _ state: GuildState) -> [Statement] {
        let deletion: Statement =
            state.threads[id]?.post == nil ? .deleteChannel(id, guildID: state.id) : .deletePost(id)
        return isTakenBack
            ? [deletion, .replaceAuditedTitles(of: id, with: GuildThreads.deletedTitle, guildID: state.id)] : [deletion]
    }

    func deeds(of operation: GuildOperation, _ state: GuildState) -> [Deed] {
        switch self {
        case .created(let new): return Deed.diff(.threadCreate, new.id, nil, new)
        // It is archived to make room for another.
        case .updated(let new) where new.post != nil && operation.channelID != new.id: return []
        case .updated(let new): return Deed.diff(.threadUpdate, new.id, state.threads[new.id], new)
        case .deleted(let id, let isTakenBack):
            var thread = state.threads[id]
            if isTakenBack { thread?.name = GuildThreads.deletedTitle }
            return Deed.diff(.threadDelete, id, thread, nil)
        case .posted, .imported, .joined, .left, .leaversChanged: return []
        }
    }

    func auditScope(named: [ChannelID], _ state: GuildState) -> AuditScope? {
        switch self {
        case .created(let thread), .updated(let thread): thread.auditScope
        case .deleted(let id, _): state.threads[id]?.auditScope
        default: nil
        }
    }

    func apply(at now: Timestamp, listens: (UserID) -> Bool, _ state: inout GuildState) -> [GuildEvent] {
        switch self {
        case .created(let thread): GuildThreads.create(thread: thread, &state)
        case .posted(let post, _): GuildThreads.create(post: post, &state)
        case .imported(let thread): GuildThreads.insert(imported: thread, &state)
        case .updated(let thread): GuildThreads.update(thread: thread, &state)
        case .deleted(let id, _): GuildThreads.delete(thread: id, &state)
        case .joined(let id, let users, let moment, let onlyFollows):
            GuildThreads.join(thread: id, users, at: moment, onlyFollows: onlyFollows, &state)
        case .leaversChanged(let id, let users): GuildThreads.set(leavers: users, of: id, &state)
        case .left(let id, let userID): GuildThreads.leave(thread: id, userID, &state)
        }
    }
}

/// Applies durable changes of threads and returns their events.
extension GuildThreads {
    static func create(thread: Channel, _ state: inout GuildState) -> [GuildEvent] {
        state.threads.insert(thread)
        let created = GuildEvent(.threadCreate, audience: state.audience(of: thread.id)) {
            thread.write(to: &$0, isNew: true)
        }
        return [created, membersEvent(of: thread, added: state.presentMembers(of: thread), &state)]
    }

    static func update(thread changed: Channel, _ state: inout GuildState) -> [GuildEvent] {
        let wasActive = state.threads.active.contains(changed.id)
        state.threads.update(changed)
        guard let thread = state.threads[changed.id] else { return [] }
        let updated = GuildEvent(.threadUpdate, audience: state.audience(of: thread.id)) { thread.write(to: &$0) }
        guard !wasActive, state.threads.active.contains(thread.id) else { return [updated] }
        // Clients forget archived threads, and with them who had joined.
        return [updated] + state.presentMembers(of: thread).map { memberEvent(of: thread, for: $0, state) }
    }

    private static func memberEvent(of thread: Channel, for userID: UserID, _ state: GuildState) -> GuildEvent {
        GuildEvent.object(.threadMemberUpdate, audience: .users([userID])) { writer in
            thread.writeThreadMember(userID, to: &writer)
            writer.field("guild_id", state.id)
        }
    }

    static func delete(thread id: ChannelID, _ state: inout GuildState) -> [GuildEvent] {
        guard let thread = state.threads[id] else { return [] }
        let audience = state.audience(of: id)
        if thread.post != nil, let forumID = thread.parentID { state.noteTail(.messageDelete, of: id, in: forumID) }
        state.noteHead(ofDeleted: thread)
        state.forget(thread: id)
        return [goneEvent(thread, for: audience, state)]
    }

    static func join(
        thread id: ChannelID, _ users: [UserID], at moment: Timestamp, onlyFollows: Bool, _ state: inout GuildState
    ) -> [GuildEvent] {
        for userID in users { state.threads.join(id, userID, at: moment, onlyFollows: onlyFollows) }
        guard let thread = state.threads[id] else { return [] }
        let welcomes = users.compactMap { userID -> GuildEvent? in
            if state.threads.active.contains(id) {
                return GuildEvent(.threadCreate, audience: .users([userID])) { thread.write(to: &$0, reader: userID) }
            }
            // A client holds an archived thread only while it is unread, which this event makes its session check.
            let isTold = !state.botIDs.contains(userID) && state.sees(userID, thread)
            return isTold ? memberEvent(of: thread, for: userID, state) : nil
        }
        return welcomes + [membersEvent(of: thread, added: users, &state)]
    }

    /// No client sees them.
    static func set(leavers: Set<UserID>, of id: ChannelID, _ state: inout GuildState) -> [GuildEvent] {
        state.threads.modify(id) { $0.thread?.leavers = leavers }
        return []
    }

    static func leave(thread id: ChannelID, _ userID: UserID, _ state: inout GuildState) -> [GuildEvent] {
        let hasSeen = state.threads[id].map { state.sees(userID, $0) } ?? false
        state.threads.leave(id, userID)
        guard let thread = state.threads[id] else { return [] }
        let left = membersEvent(of: thread, removed: [userID], alsoFor: hasSeen ? [userID] : [], &state)
        // A bot's library would report that the thread was deleted.
        guard !state.botIDs.contains(userID), hasSeen, !state.sees(userID, thread) else { return [left] }
        return [left, goneEvent(thread, for: .users([userID]), state)]
    }

    /// One event for all who have left the guild together.
    static func remove(
        formerMembers userIDs: [UserID], fromThread id: ChannelID, _ state: inout GuildState
    ) -> [GuildEvent] {
        for userID in userIDs { state.threads.leave(id, userID) }
        guard let thread = state.threads[id], state.threads.active.contains(id) else { return [] }
        return [membersEvent(of: thread, removed: userIDs, &state)]
    }

    /// For the thread's members and for bots only, so that a join costs a large channel nothing.
    private static func membersEvent(
        of thread: Channel, added: [UserID] = [], removed: [UserID] = [], alsoFor others: [UserID] = [],
        _ state: inout GuildState
    ) -> GuildEvent {
        var readers = state.botIDs.filter { state.sees($0, thread) }
        readers.formUnion(state.presentMembers(of: thread))
        readers.formUnion(others)
        return GuildEvent.object(.threadMembersUpdate, audience: .users(readers.sorted())) { writer in
            writer.field("id", thread.id)
            writer.field("guild_id", state.id)
            writer.field("member_count", thread.thread?.members.count)
            writer.list("added_members", of: added) { write($0, of: thread, withMember: true, to: &$1, &state) }
            writer.field("removed_member_ids", removed)
        }
    }

    static func goneEvent(_ thread: Channel, for audience: Audience, _ state: GuildState) -> GuildEvent {
        GuildEvent.object(.threadDelete, audience: audience) { writer in
            writer.field("id", thread.id)
            writer.field("guild_id", state.id)
            writer.field("parent_id", thread.parentID)
            writer.field("type", thread.kind.rawValue)
        }
    }

    /// Clients hold active threads only. It is not `newly_created`, because bots answer those.
    static func insert(imported thread: Channel, _ state: inout GuildState) -> [GuildEvent] {
        if thread.post != nil, let forumID = thread.parentID {
            state.withChannel(forumID) { $0.lastMessageID = max($0.lastMessageID ?? thread.id, thread.id) }
        }
        state.threads.insert(thread)
        guard state.threads.active.contains(thread.id) else { return [] }
        return [GuildEvent(.threadCreate, audience: state.audience(of: thread.id)) { thread.write(to: &$0) }]
    }
}
