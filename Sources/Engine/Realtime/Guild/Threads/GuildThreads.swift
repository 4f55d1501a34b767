import FluxCommands
import FluxCore
import FluxStore

/// Starting, changing and deleting threads, and changing their members. `ThreadTable` stays with the channels, because permissions need it.
enum GuildThreads {
    private static let keptThreads = GuildLookup<ChannelID, Channel>(each: { id, guild in
        try await DeletedItems(guild.services.database).threads(among: [id]).first
    })

    private static let policyChanges = GuildLookup<ChannelID, RetentionHistory>(each: { id, guild in
        try await KeptMessages(guild.services.database).retentionHistory(of: id, in: guild.home.guildID)
    })

    private static let deleters = GuildLookup<ChannelID, [UserID]>(each: { id, guild in
        try await KeptMessages(guild.services.database).deleters(in: id)
    })

    static func plan(
        _ operation: ThreadOperation, _ id: ChannelID, target: Snowflake?, _ request: GuildRequest,
        _ state: inout GuildState
    ) throws(APIError) -> GuildPlan {
        let userID = target ?? request.callerID
        switch operation {
        case .start: return try startThread(in: id, from: target, request, &state)
        case .addMember: return try add(userID, to: viewed(id, request, &state), request, &state)
        case .removeMember: return try remove(userID, from: viewed(id, request, &state), request, state)
        case .member: return try showThreadMember(userID, of: viewed(id, request, &state).channel, request, &state)
        case .listMembers:
            return try listThreadMembers(of: viewed(id, request, &state).channel, after: target, request, &state)
        case .listActive: return try listActiveThreads(request, &state)
        // The actor answers these from Postgres.
        case .listPublic, .listPrivate, .listJoined: throw .internalFailure
        case .reopen: return try reopen(id, request, &state)
        case .gather: return try gather(in: viewed(id, request, &state), request, &state)
        case .archiveIdle:
            return GuildPlan(changes: archive(state.threads.idle(at: request.now), at: request.now), reply: .nothing)
        case .setAnswer: return try setAnswer(target, of: id, request, &state)
        case .forgetAnswer: return forgetAnswer(target, of: id, state)
        case .expire: return try expire(thread: id, request, state)
        }
    }

    /// Each gets a time of its own, because lists of archived threads are paged by them.
    static func archive(_ threads: [Channel], at now: Timestamp) -> [GuildChange] {
        threads.enumerated().map { index, thread in
            var channel = thread
            channel.thread?.isArchived = true
            channel.thread?.changedAt = Timestamp(microseconds: now.microseconds - Int64(index) * 1_000)
            return .subject(ThreadChange.updated(channel))
        }
    }

    /// A thread with the caller's standing in it.
    struct Viewed {
        var channel: Channel
        var details: ThreadDetails
        let isModerator: Bool
        let isStarter: Bool
        let mayWrite: Bool

        var mayInvite: Bool { isModerator || mayWrite && (details.isInvitable || isStarter) }
        /// Most posts are archived only because they are old, so that forbids nothing in them.
        var isFrozen: Bool { details.isArchived && details.post == nil }
    }

    static func viewed(_ id: ChannelID, _ request: GuildRequest, _ state: inout GuildState) throws(APIError) -> Viewed {
        let held = try state.checkedPermissions(of: request.callerID, in: id, at: request.now)
        guard let channel = state.threads[id], let details = channel.thread else { throw .wrongChannelKind }
        let mayAct = !details.isLocked && state.silence(of: request.callerID, at: request.now) == nil
        let mayWrite = mayAct && held.contains(.sendMessages)
        var mayStart = mayWrite
        // A forum may allow posts and no replies.
        if mayAct, details.post != nil, let forumID = channel.parentID {
            mayStart =
                mayWrite
                || state.permissions(of: request.callerID, in: forumID, at: request.now).contains(.sendMessages)
        }
        return Viewed(
            channel: channel, details: details, isModerator: held.contains(.manageThreads),
            isStarter: mayStart && channel.ownerID == request.callerID, mayWrite: mayWrite)
    }

    private static func startThread(
        in parentID: ChannelID, from messageID: MessageID?, _ request: GuildRequest, _ state: inout GuildState
    ) throws(APIError) -> GuildPlan {
        let (userID, now) = (request.callerID, request.now)
        let held = try state.checkedPermissions(of: userID, in: parentID, at: now)
        guard let parent = state.channels[parentID], parent.kind == .text || parent.kind == .news else {
            throw .wrongChannelKind
        }
        var reader = request.reader
        var kind: ChannelKind = parent.kind == .news ? .newsThread : .publicThread
        if messageID == nil {
            let wanted = reader.choice("type", of: parent.kind == .news ? [10, 11] : [11, 12]).value
            if parent.kind == .text, wanted != kind.rawValue { kind = .privateThread }
        }
        guard held.contains(kind == .privateThread ? .createPrivateThreads : .createPublicThreads) else {
            throw .missingPermissions
        }
        // The event of the starter's new flag shows that message.
        guard messageID == nil || held.contains(.readMessageHistory) else { throw .missingPermissions }
        if let refusal = state.silence(of: userID, at: now) { throw refusal }
        if state.isLimited(userID, at: now) { throw .blocked("New members cannot start threads yet.") }

        var channel = Channel(id: ChannelID(0), kind: kind, guildID: state.id, parentID: parentID, ownerID: userID)
        var details = ThreadDetails(createdAt: now)
        channel.name = reader.require("name", reader.name("name", GuildLimits.channelName)) ?? ""
        (details.idleMinutes, channel.slowmodeSeconds) = (
            parent.threadDefaults.idleMinutes, parent.threadDefaults.slowmodeSeconds
        )
        readFields(of: &channel, &details, &reader, defaults: parent.threadDefaults)
        keepDefaultSlowmode(of: parent, in: &channel, held: held)
        try reader.finish()
        try state.autoMod.screen(title: channel.name, by: userID, in: parentID, at: now, &state)
        if let messageID {
            // A restorable thread still has the message's id.
            guard state.channel(messageID) == nil, try request.lookups.find(keptThreads, messageID) == nil else {
                throw .threadExists
            }
        }
        try requireRoomForActiveThread(of: userID, under: parentID, &state)
        if state.authorKind(of: userID).isSubject(to: .slowmode), !held.contains(.bypassSlowmode) {
            try checkSlowmode(of: parent, for: userID, at: now, state)
        }

        details.members[userID] = now
        channel.thread = details
        if let messageID { channel.id = messageID } else { channel.id = try request.mint() }
        var plan = GuildPlan(
            changes: [.subject(ThreadChange.created(channel))],
            reply: .created { channel.write(to: &$0, reader: userID) })
        if let messageID { plan.errands = [parentID: .markStarter(messageID)] }
        return plan
    }

    static func readFields(
        of channel: inout Channel, _ details: inout ThreadDetails, _ reader: inout BodyReader,
        defaults: ThreadDefaults = ThreadDefaults()
    ) {
        reader.integer("rate_limit_per_user", in: GuildLimits.slowmode)
            .apply(to: &channel.slowmodeSeconds, default: defaults.slowmodeSeconds)
        reader.choice("auto_archive_duration", of: ThreadDetails.idleChoices)
            .apply(to: &details.idleMinutes, default: defaults.idleMinutes)
        if channel.kind == .privateThread { reader.bool("invitable").apply(to: &details.isInvitable, default: true) }
    }

    /// Only moderators start a thread with a shorter slow mode. Others are not refused, because some libraries send 0 for "not set".
    static func keepDefaultSlowmode(of parent: Channel, in thread: inout Channel, held: Permissions) {
        guard !held.contains(.manageThreads) else { return }
        thread.slowmodeSeconds = max(thread.slowmodeSeconds, parent.threadDefaults.slowmodeSeconds)
    }

    private static func requireRoomForActiveThread(
        of userID: UserID, under parentID: ChannelID?, _ state: inout GuildState
    ) throws(APIError) {
        let isModerator = state.sight(of: userID, under: parentID) == .all
        try Quota.activeThreads.requireRoom(
            used: state.threads.active.subtracting(state.threads.posts).count,
            own: state.threads.activeCount(of: userID),
            isModerator: isModerator)
    }

    /// Slow mode allows one new thread in each interval, beside the one message that the channel counts.
    private static func checkSlowmode(
        of parent: Channel, for userID: UserID, at now: Timestamp, _ state: GuildState
    ) throws(APIError) {
        guard parent.slowmodeSeconds > 0, let last = state.threads.lastStart(by: userID, in: parent.id) else { return }
        let wait = last.adding(seconds: Int64(parent.slowmodeSeconds)).microseconds - now.microseconds
        if wait > 0 { throw .rateLimited(retryAfter: Double(wait) / 1e6) }
    }

    /// Whether a thread still keeps its starter from starting another. It stays in memory for so long, also if it is archived.
    static func countsForSlowmode(_ thread: Channel, at now: Timestamp, _ state: GuildState) -> Bool {
        guard let parent = thread.parentID.flatMap({ state.channels[$0] }), parent.slowmodeSeconds > 0,
            let starter = thread.ownerID, let start = thread.thread?.createdAt
        else { return false }
        return start.adding(seconds: Int64(parent.slowmodeSeconds)) > now
            && state.threads.lastStart(by: starter, in: parent.id) == start
    }

    /// Edits a thread, and with `parent_id` moves it. The other fields then apply in the new channel.
    static func updateThread(
        _ id: ChannelID, _ request: GuildRequest, _ state: inout GuildState
    ) throws(APIError) -> GuildPlan {
        var old = try viewed(id, request, &state)
        guard old.isModerator || old.mayWrite || old.isStarter else {
            throw old.details.isLocked ? .threadLocked : .missingPermissions
        }
        let move = try ThreadMove.requested(of: id, request, &state)
        if let move { (old.channel, old.details.post) = (move.moved, move.moved.post) }
        var (channel, details, reader) = (old.channel, old.details, request.reader)
        channel.name = reader.name("name", GuildLimits.channelName).value ?? channel.name
        let (archives, closes) = (
            reader.bool("archived").value, details.post == nil ? nil : reader.bool("closed").value
        )
        details.isArchived = archives ?? (closes == true || details.isArchived)
        details.isLocked = reader.bool("locked").value ?? details.isLocked
        readFields(of: &channel, &details, &reader)
        details.post?.read(&reader)
        try reader.finish()
        if details.post?.isPinned == true, old.details.post?.isPinned == false { details.isArchived = false }
        if details.isArchived { details.post?.isPinned = false }

        let isRenamed = channel.name != old.channel.name
        let isRetimed = details.idleMinutes != old.details.idleMinutes
        let needsModerator =
            details.isLocked != old.details.isLocked || channel.slowmodeSeconds != old.channel.slowmodeSeconds
        let isEdited =
            isRenamed || isRetimed || details.isInvitable != old.details.isInvitable || details.post != old.details.post
        if !old.isModerator {
            guard !needsModerator, old.isStarter || !(isEdited || details.isArchived) else { throw .missingPermissions }
        }
        // Archiving is how Discord's clients and bots close a post.
        let isClosed = details.isArchived && (closes ?? archives ?? old.details.post?.isClosed ?? false)
        details.post?.isClosed = isClosed
        if let original = details.post?.duplicateOf, original != old.details.post?.duplicateOf {
            try check(original: original, of: id, request, &state)
        }
        var others: [GuildChange] = []
        // Threads and posts have separate limits.
        let changesLimit = move.map { ($0.original.post == nil) != ($0.moved.post == nil) } ?? false
        if !details.isArchived, old.details.isArchived || changesLimit {
            others = try makeRoom(toReopen: channel, request, &state)
            details.unarchivedBy = request.callerID
        }
        if old.isFrozen, details.isArchived, isEdited { throw .threadArchived }
        if isRenamed {
            try state.autoMod.screen(title: channel.name, by: request.callerID, in: id, at: request.now, &state)
        }
        if isRetimed || details.isArchived != old.details.isArchived { details.changedAt = request.now }
        channel.thread = details
        try check(post: channel, was: old.channel, isModerator: old.isModerator, state)
        let change: any SubjectChange =
            move.map { MovedThread(old: $0.original, new: channel) } ?? ThreadChange.updated(channel)
        return GuildPlan(
            changes: channel == state.threads[id] ? [] : others + [.subject(change)],
            reply: .ok { channel.write(to: &$0, reader: request.callerID) })
    }

    static func deleteThread(
        _ id: ChannelID, _ request: GuildRequest, _ state: inout GuildState
    ) throws(APIError) -> GuildPlan {
        let thread = try viewed(id, request, &state)
        let isOwnPostWithoutReplies = thread.isStarter && thread.details.post != nil && thread.details.messageCount == 0
        guard thread.isModerator || isOwnPostWithoutReplies else { throw .missingPermissions }
        // Somebody who takes back their own words must be able to rely on that, as with a message.
        var isTakenBack = thread.channel.ownerID == request.callerID && thread.details.messageCount == 0
        // Its purge would take along the replies that they have deleted first.
        if isTakenBack, thread.details.totalSent > 0, request.planning.messageRestoreSeconds != nil {
            let userIDs: [UserID] = try request.lookups.find(deleters, id) ?? []
            isTakenBack = !userIDs.contains(request.callerID)
        }
        let kept = isTakenBack ? [] : request.keeping { .channel(thread.channel, by: request.callerID, seconds: $0) }
        return GuildPlan(
            changes: kept + [.subject(ThreadChange.deleted(id, isTakenBack: isTakenBack))],
            reply: .ok { thread.channel.write(to: &$0) })
    }

    private static func reopen(
        _ id: ChannelID, _ request: GuildRequest, _ state: inout GuildState
    ) throws(APIError) -> GuildPlan {
        guard var channel = state.threads[id] else { throw .unknownChannel }
        guard channel.thread?.isArchived == true else { return GuildPlan(reply: .nothing) }
        try state.checkLock(of: id, for: request.callerID)
        let others = try makeRoom(toReopen: channel, request, &state)
        channel.thread?.unarchivedBy = request.callerID
        channel.thread?.isArchived = false
        channel.post?.isClosed = false
        channel.thread?.changedAt = request.now
        return GuildPlan(changes: others + [.subject(ThreadChange.updated(channel))], reply: .nothing)
    }

    /// A post gets its room from others. A thread is refused if there is none.
    private static func makeRoom(
        toReopen thread: Channel, _ request: GuildRequest, _ state: inout GuildState
    ) throws(APIError) -> [GuildChange] {
        if thread.post != nil { return roomForActivePost(at: request.now, state) }
        try requireRoomForActiveThread(of: request.callerID, under: thread.parentID, &state)
        return []
    }

    /// Only an archived thread goes: a message for it waits for the guild's turn, so none is acknowledged and then lost (I3).
    static func expire(thread id: ChannelID, _ request: GuildRequest, _ state: GuildState) throws(APIError) -> GuildPlan
    {
        let none = GuildPlan(reply: DeletedCount(count: 0).reply)
        guard let thread = state.threads[id], let details = thread.thread, details.isArchived else { return none }
        func expires(by policy: Retention?) -> Bool {
            guard let cutoff = policy?.messageCutoff(at: request.purgeCutoff) else { return false }
            return (thread.lastMessageID ?? id) < cutoff && details.createdAt < cutoff.timestamp
        }
        guard !state.isRetentionPaused, expires(by: state.retention(in: id)) else { return none }
        let item = try request.lookups.find(policyChanges, id)?.item { !expires(by: $0) }
        let kept = item.map {
            KeptDeletion([id: $0.id], in: id, of: state.id).keeping(thread: thread, by: $0.userID)
        }
        return GuildPlan(
            changes: (kept ?? []) + [.subject(ThreadChange.deleted(id))], reply: DeletedCount(count: 1).reply)
    }
}
