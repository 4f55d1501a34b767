import FluxCommands
import FluxCore
import FluxStore

/// A post whose first message its forum has composed.
struct NewPost: Sendable {
    let forumID: ChannelID
    let command: ChannelCommand
    /// Has the post's id, as its own and as its channel's.
    let message: Message
    let author: ChatPerson
    let mentions: [User]
    /// What the message was composed with. Nil for a webhook, which is no member.
    let permissions: Permissions?
    /// Whether a moderator makes it of an earlier message.
    var isMoved = false
}

/// Making and changing posts, beyond what holds for all threads.
extension GuildThreads {
    private static let storedThreads = GuildLookup<ChannelID, Channel>(each: { id, guild in
        try await Threads(guild.services.database).batch([id]).first
    })

    static func plan(
        _ new: NewPost, at now: Timestamp, _ state: inout GuildState
    ) throws(APIError) -> (post: Channel, changes: [GuildChange]) {
        guard !state.isDeleted, let parent = state.channels[new.forumID], let forum = parent.forum else {
            throw .unknownChannel
        }
        let (authorID, kind) = (new.message.authorID, state.authorKind(of: new.message))
        if let used = new.permissions {
            // It has waited for its turn (I7).
            guard try state.checkedPermissions(of: authorID, in: parent.id, at: now).isSuperset(of: used) else {
                throw .missingPermissions
            }
        }
        if let refusal = state.silence(of: authorID, as: kind, at: now) { throw refusal }
        var post = Channel(
            id: new.message.id, kind: .publicThread, guildID: state.id, parentID: parent.id,
            slowmodeSeconds: parent.threadDefaults.slowmodeSeconds, ownerID: authorID, lastMessageID: new.message.id,
            lastSeq: new.message.seq, epoch: new.message.epoch)
        var (details, reader) = (ThreadDetails(createdAt: now), BodyReader(new.command.body))
        details.idleMinutes = parent.threadDefaults.idleMinutes
        post.name = reader.require("name", reader.name("name", GuildLimits.channelName)) ?? ""
        readFields(of: &post, &details, &reader, defaults: parent.threadDefaults)
        keepDefaultSlowmode(of: parent, in: &post, held: new.permissions ?? [])
        let tags = reader.snowflakes("applied_tags", count: 0...PostDetails.tagLimit).value ?? []
        try reader.finish()
        try check(
            tags: tags, was: [], in: forum,
            isModerator: new.isMoved || new.permissions?.contains(.manageThreads) == true)
        try state.autoMod.screen(title: post.name, by: authorID, as: kind, in: parent.id, at: now, &state)
        details.post = PostDetails(tags: tags)
        if new.permissions != nil { details.members[authorID] = now }
        if new.isMoved { details.createdAt = new.message.createdAt }
        post.thread = details
        return (post, roomForActivePost(at: now, state) + [.subject(ThreadChange.posted(post, new.message))])
    }

    /// Refuses a change of a post's tags or pin that its forum does not allow.
    static func check(post: Channel, was old: Channel, isModerator: Bool, _ state: GuildState) throws(APIError) {
        guard let new = post.post, let old = old.post, let forum = post.parentID.flatMap({ state.channels[$0]?.forum })
        else { return }
        if new.tags != old.tags || post.parentID != state.threads[post.id]?.parentID {
            try check(tags: new.tags, was: old.tags, in: forum, isModerator: isModerator)
        }
        guard new.isPinned != old.isPinned else { return }
        guard isModerator else { throw .missingPermissions }
        let pinned = state.threads.activePosts.count { $0.parentID == post.parentID && $0.post?.isPinned == true }
        if new.isPinned, pinned >= GuildLimits.pinnedPosts {
            throw .tooMany("pinned threads in a forum channel", GuildLimits.pinnedPosts, code: 30047)
        }
    }

    /// Refuses an original that the caller cannot read, in the same words as one that does not exist. A duplicate is no original,
    /// so posts form no circle.
    static func check(original: ChannelID, of id: ChannelID, _ request: GuildRequest, _ state: inout GuildState)
        throws(APIError)
    {
        var thread = state.threads[original]
        if thread == nil { thread = try request.lookups.find(storedThreads, original) }
        guard original != id, let post = thread?.post, post.duplicateOf == nil, let forumID = thread?.parentID,
            state.permissions(of: request.callerID, in: forumID, at: request.now)
                .contains([.viewChannel, .readMessageHistory])
        else {
            throw .form(
                ["duplicate_of"], code: "BASE_TYPE_INVALID",
                message: "Must be another post of this guild that is no duplicate itself.")
        }
    }

    private static func check(tags: [Snowflake], was old: [Snowflake], in forum: ForumSettings, isModerator: Bool)
        throws(APIError)
    {
        if let index = tags.firstIndex(where: { forum.tag($0) == nil }) {
            throw .form(["applied_tags", String(index)], code: "TAG_INVALID", message: "Not a tag of this forum.")
        }
        guard isModerator || !Set(tags).symmetricDifference(old).contains(where: { forum.tag($0)?.isModerated == true })
        else { throw .missingPermissions }
        if tags.isEmpty, forum.requiresTag {
            throw APIError(
                status: 400, code: 40067, message: "A tag is required to create a forum post in this channel")
        }
    }

    /// Archives the posts that have been quiet for longest, so that one more may be active. A full forum thus refuses nobody.
    static func roomForActivePost(at now: Timestamp, _ state: GuildState) -> [GuildChange] {
        let unpinned = state.threads.activePosts.filter { $0.post?.isPinned == false }
        guard unpinned.count >= GuildLimits.activePosts else { return [] }
        let quietest = unpinned.map { ($0.lastActivity, $0.id) }.sorted { $0 < $1 }.dropLast(
            GuildLimits.activePosts - 1)
        return archive(quietest.compactMap { state.threads[$0.1] }, at: now)
    }

    static func setAnswer(
        _ messageID: MessageID?, of id: ChannelID, _ request: GuildRequest, _ state: inout GuildState
    ) throws(APIError) -> GuildPlan {
        let old = try viewed(id, request, &state)
        guard old.details.post != nil else { throw .wrongChannelKind }
        guard old.isModerator || old.isStarter else { throw old.details.isLocked ? .threadLocked : .missingPermissions }
        var post = old.channel
        post.post?.answerID = messageID
        return GuildPlan(
            changes: post == old.channel ? [] : [.subject(ThreadChange.updated(post))],
            reply: .ok { post.write(to: &$0, reader: request.callerID) })
    }

    static func forgetAnswer(_ messageID: MessageID?, of id: ChannelID, _ state: GuildState) -> GuildPlan {
        guard var post = state.threads[id], let answerID = post.post?.answerID, answerID == messageID else {
            return GuildPlan(reply: .nothing)
        }
        post.post?.answerID = nil
        return GuildPlan(changes: [.subject(ThreadChange.updated(post))], reply: .nothing)
    }

    static func create(post: Channel, _ state: inout GuildState) -> [GuildEvent] {
        let events = create(thread: post, &state)
        guard let forumID = post.parentID else { return events }
        // Another post has overtaken it. Bots' libraries take each new one for the forum's last.
        if let last = state.channels[forumID]?.lastMessageID, last > post.id {
            return events + [state.channelEvent(forumID)]
        }
        state.withChannel(forumID) { $0.lastMessageID = post.id }
        return events
    }

    /// Takes the tags that a forum no longer has from its posts. Clients hold only the active ones.
    static func removeDeletedTags(of channel: Channel, _ state: inout GuildState) -> [GuildEvent] {
        guard let forum = channel.forum else { return [] }
        var events: [GuildEvent] = []
        for id in state.threads.posts.sorted() {
            guard let old = state.threads[id], old.parentID == channel.id else { continue }
            let post = old.keepingTags(of: forum)
            guard post.post?.tags != old.post?.tags else { continue }
            state.threads.modify(id) { $0 = post }
            guard state.threads.active.contains(id) else { continue }
            events.append(GuildEvent(.threadUpdate, audience: .viewers(of: channel.id)) { post.write(to: &$0) })
        }
        return events
    }
}
