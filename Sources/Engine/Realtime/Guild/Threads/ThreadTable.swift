import FluxCore

/// A guild's threads, with their indexes. Of the archived ones it has only those in use (`ThreadUses`).
struct ThreadTable {
    private(set) var all: [ChannelID: Channel] = [:]
    private(set) var active: Set<ChannelID> = [] { didSet { places = nil } }
    private(set) var archived: Set<ChannelID> = []
    /// Those of `all` that are posts.
    private(set) var posts: Set<ChannelID> = []
    /// The threads of each member.
    private(set) var joined: [UserID: Set<ChannelID>] = [:]
    /// The threads that each person has started, without posts.
    private(set) var started: [UserID: Set<ChannelID>] = [:]
    /// The viewers of private threads, computed when first needed and dropped at each change of the guild.
    var viewers: [ChannelID: [UserID]] = [:]
    /// The holders of MANAGE_THREADS by channel, kept likewise.
    var moderators: [ChannelID: [UserID]] = [:]
    /// Caches for the sessions that open.
    private var places: [Place]?
    private var bodies: [ChannelID: [UInt8]] = [:]

    /// What decides who sees a thread. Only a move changes it.
    struct Place {
        let id: ChannelID
        let parentID: ChannelID
        let isPrivate: Bool
    }

    subscript(id: ChannelID) -> Channel? { all[id] }

    /// The active threads, newest first.
    var orderedActive: [Channel] { active.sorted(by: >).compactMap { all[$0] } }

    /// The places of `orderedActive`.
    mutating func activePlaces() -> [Place] {
        if places == nil {
            places = orderedActive.compactMap { thread in
                thread.parentID.map { Place(id: thread.id, parentID: $0, isPrivate: thread.kind == .privateThread) }
            }
        }
        return places ?? []
    }

    /// A thread's JSON for those who have not joined it.
    mutating func body(of id: ChannelID) -> [UInt8]? {
        if bodies[id] == nil, let thread = all[id] {
            bodies[id] = JSONWriter.encode { thread.write(to: &$0) }.fitted
        }
        return bodies[id]
    }

    var activePosts: [Channel] { posts.intersection(active).compactMap { all[$0] } }

    mutating func insert(_ channel: Channel) {
        guard let details = channel.thread else { return }
        all[channel.id] = channel
        bodies[channel.id] = nil
        if details.isArchived { archived.insert(channel.id) } else { active.insert(channel.id) }
        if details.post != nil {
            posts.insert(channel.id)
        } else if let starter = channel.ownerID {
            started[starter, default: []].insert(channel.id)
        }
        for userID in details.members.keys { joined[userID, default: []].insert(channel.id) }
    }

    /// Takes over a thread's settings. Its head, counts and last writer stay, because messages went on while the change was committed.
    mutating func update(_ changed: Channel) {
        guard var details = changed.thread, let old = all[changed.id]?.thread else { return }
        (details.messageCount, details.totalSent, details.members) = (old.messageCount, old.totalSent, old.members)
        (details.followers, details.leavers) = (old.followers, old.leavers)
        details.post?.awaitsAuthor = old.post?.awaitsAuthor ?? false
        modify(changed.id) {
            ($0.name, $0.slowmodeSeconds, $0.thread) = (changed.name, changed.slowmodeSeconds, details)
        }
        if details.isArchived { active.remove(changed.id) } else { active.insert(changed.id) }
        if details.isArchived { archived.insert(changed.id) } else { archived.remove(changed.id) }
    }

    /// Takes over a thread's parent and kind, and whether it is a post.
    mutating func move(_ moved: Channel) {
        guard var thread = all[moved.id] else { return }
        remove(moved.id)
        let awaitsAuthor = thread.post?.awaitsAuthor ?? false
        (thread.parentID, thread.kind, thread.post) = (moved.parentID, moved.kind, moved.post)
        thread.post?.awaitsAuthor = awaitsAuthor
        insert(thread)
    }

    mutating func remove(_ id: ChannelID) {
        for userID in all[id]?.thread?.members.keys ?? [:].keys { leave(id, userID) }
        if let starter = all.removeValue(forKey: id)?.ownerID {
            started[starter]?.remove(id)
            if started[starter]?.isEmpty == true { started[starter] = nil }
        }
        active.remove(id)
        archived.remove(id)
        viewers[id] = nil
        bodies[id] = nil
        posts.remove(id)
    }

    mutating func join(_ id: ChannelID, _ userID: UserID, at moment: Timestamp, onlyFollows: Bool) {
        modify(id) {
            if onlyFollows { $0.thread?.followers.insert(userID) } else { $0.thread?.followers.remove(userID) }
        }
        guard joined[userID, default: []].insert(id).inserted else { return }
        modify(id) { $0.thread?.members[userID] = moment }
    }

    mutating func leave(_ id: ChannelID, _ userID: UserID) {
        guard joined[userID]?.remove(id) != nil else { return }
        if joined[userID]?.isEmpty == true { joined[userID] = nil }
        modify(id) {
            $0.thread?.members[userID] = nil
            $0.thread?.followers.remove(userID)
        }
    }

    /// Changes fields that no index depends on.
    mutating func modify(_ id: ChannelID, _ change: (inout Channel) -> Void) {
        if let index = all.index(forKey: id) { change(&all.values[index]) }
        bodies[id] = nil
    }

    mutating func forgetViewers() { (viewers, moderators) = ([:], [:]) }

    /// How many of the active threads a person has started or unarchived.
    func activeCount(of userID: UserID) -> Int {
        active.count { !posts.contains($0) && (all[$0]?.thread?.unarchivedBy ?? all[$0]?.ownerID) == userID }
    }

    /// The channels in which these people have started threads.
    func parents(startedBy userIDs: Set<UserID>) -> Set<ChannelID> {
        Set(userIDs.flatMap { started[$0] ?? [] }.compactMap { all[$0]?.parentID })
    }

    /// When a person last started a thread in a channel.
    func lastStart(by userID: UserID, in parentID: ChannelID) -> Timestamp? {
        started[userID]?.compactMap { all[$0]?.parentID == parentID ? all[$0]?.thread?.createdAt : nil }.max()
    }

    /// The active threads whose time without a message is up.
    func idle(at now: Timestamp) -> [Channel] {
        orderedActive.filter { channel in
            guard let details = channel.thread, details.post?.isPinned != true else { return false }
            return channel.lastActivity.adding(seconds: Int64(details.idleMinutes) * 60) <= now
        }
    }
}

extension Channel {
    /// When a thread had its last message, or was unarchived.
    var lastActivity: Timestamp {
        let changedAt = thread?.changedAt ?? id.timestamp
        return max(changedAt, lastMessageID?.timestamp ?? changedAt)
    }
}
