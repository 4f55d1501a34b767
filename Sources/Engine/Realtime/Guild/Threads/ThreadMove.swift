import FluxCommands
import FluxCore

/// The move of a thread or post to another channel or forum, checked against the mover's permissions. It keeps its id and its messages.
struct ThreadMove {
    /// What a move does besides changing the readers. The raw values are those of the preview.
    enum Warning: String {
        case published
        case ageRestrictionLifted = "age_restriction_lifted"
        case shorterRetention = "shorter_retention"
        /// The thread is older than the new channel's retention allows.
        case deletesHistory = "deletes_history"
    }

    let original: Channel
    /// The thread in its new channel. A post has the tags that both forums have by name, and is not pinned.
    private(set) var moved: Channel
    private(set) var warnings: [Warning] = []

    init(_ id: ChannelID, to parentID: ChannelID, _ request: GuildRequest, _ state: inout GuildState) throws(APIError) {
        let inOld = try state.checkedPermissions(of: request.callerID, in: id, at: request.now)
        guard let thread = state.threads[id], let old = thread.parentID.flatMap({ state.channels[$0] }) else {
            throw .wrongChannelKind
        }
        // Without the history, a moderator could read a thread by moving it.
        guard inOld.contains([.manageThreads, .readMessageHistory]) else { throw .missingPermissions }
        try self.init(thread, from: old, holding: inOld, to: parentID, request, &state)
    }

    /// The move of a message into a forum, which has the effects of moving a new thread out of the message's channel.
    /// - Parameter postID: the id that the post gets.
    init(
        ofMessageIn channelID: ChannelID, as postID: ChannelID, _ request: GuildRequest, _ state: inout GuildState
    ) throws(APIError) {
        let inOld = try state.checkedPermissions(of: request.callerID, in: channelID, at: request.now)
        // An undo makes the post a thread of this channel.
        guard let old = state.channels[channelID], old.kind == .text || old.kind == .news else {
            throw .wrongChannelKind
        }
        guard inOld.contains([.manageMessages, .readMessageHistory]) else { throw .missingPermissions }
        var reader = request.reader
        let wanted = reader.require("parent_id", reader.snowflake("parent_id"))
        try reader.finish()
        guard let forumID = wanted, state.channels[forumID]?.forum != nil else {
            throw Self.invalidParent("Not a forum of this guild.")
        }
        var thread = Channel(id: postID, kind: .publicThread, guildID: state.id, parentID: channelID)
        thread.thread = ThreadDetails(createdAt: request.now)
        try self.init(thread, from: old, holding: inOld, to: forumID, request, &state)
    }

    /// A warning's effect needs the permission that it would need without a move.
    private init(
        _ thread: Channel, from old: Channel, holding inOld: Permissions, to parentID: ChannelID,
        _ request: GuildRequest, _ state: inout GuildState
    ) throws(APIError) {
        (original, moved) = (thread, thread)
        guard let new = state.channels[parentID] else { throw Self.invalidParent("Not a channel of this guild.") }
        let inNew = try state.checkedPermissions(of: request.callerID, in: parentID, at: request.now)
        (moved.parentID, moved.kind) = (parentID, try Self.kind(of: thread, in: new))
        let toStart: Permissions =
            new.forum != nil
            ? .sendMessages : moved.kind == .privateThread ? .createPrivateThreads : .createPublicThreads
        guard inNew.contains([.manageThreads, toStart]) else { throw .missingPermissions }
        moved.post = new.forum.map { forum in
            let names = (thread.post?.tags ?? []).compactMap { old.forum?.tag($0)?.name }
            let tags = names.compactMap { name in forum.tags.first { $0.name == name }?.id }
            var post = thread.post ?? PostDetails()
            (post.tags, post.isPinned) = (tags, false)
            return post
        }

        if Self.mayBePublic(moved, in: new), !Self.isPublic(thread, in: old) {
            guard inNew.contains(.publishChannels) else { throw .moveWouldPublish }
            warnings.append(.published)
        }
        if old.nsfw, !new.nsfw {
            guard inOld.contains(.manageChannels) else { throw .moveWouldLiftAgeRestriction }
            warnings.append(.ageRestrictionLifted)
        }
        if let retention = state.retention(in: parentID),
            retention.deletesSooner(than: state.retention(in: old.id), unpins: thread.post?.isPinned == true)
        {
            // No message of a thread is older than its id.
            let deletesNow = thread.id < retention.fileCutoff(at: request.now)
            guard !deletesNow || inNew.contains(.administrator) else { throw .moveWouldDeleteHistory }
            warnings.append(deletesNow ? .deletesHistory : .shorterRetention)
        }
    }

    /// The move that a PATCH asks for. Some libraries send the present `parent_id` with every change, and others null or 0.
    static func requested(
        of id: ChannelID, _ request: GuildRequest, _ state: inout GuildState
    ) throws(APIError) -> ThreadMove? {
        var reader = request.reader
        let parentID = reader.idOrZero("parent_id")
        try reader.finish()
        guard let parentID, parentID != state.threads[id]?.parentID else { return nil }
        return try ThreadMove(id, to: parentID, request, &state)
    }

    private static func kind(of thread: Channel, in parent: Channel) throws(APIError) -> ChannelKind {
        guard thread.kind != .privateThread else {
            guard parent.kind == .text else { throw invalidParent("A private thread can only move to a text channel.") }
            return .privateThread
        }
        guard parent.kind == .text || parent.kind == .news || parent.forum != nil else {
            throw invalidParent("Not a text, announcement or forum channel.")
        }
        return parent.kind == .news ? .newsThread : .publicThread
    }

    /// Without `includesPast` it depends on the forum's last post before publishing, which only Postgres knows.
    private static func mayBePublic(_ thread: Channel, in parent: Channel) -> Bool {
        thread.post != nil && parent.publication != nil
    }

    static func isPublic(_ thread: Channel, in parent: Channel) -> Bool {
        guard thread.post != nil, let publication = parent.publication else { return false }
        return publication.includesPast || thread.id.timestamp > publication.publishedAt
    }

    private static func invalidParent(_ message: String) -> APIError {
        .form(["parent_id"], code: "CHANNEL_PARENT_INVALID", message: message)
    }
}

extension Retention {
    /// Whether it would delete something earlier than another policy. - Parameter unpins: whether a post loses its pin.
    func deletesSooner(than other: Retention?, unpins: Bool = false) -> Bool {
        guard let files = fileSeconds ?? messageSeconds else { return false }
        guard let other else { return true }
        return messageSeconds ?? .max < other.messageSeconds ?? .max
            || files < other.fileSeconds ?? other.messageSeconds ?? .max
            || other.keepsPinned && (unpins || !keepsPinned)
    }
}

extension APIError {
    fileprivate static let moveWouldPublish = APIError(
        status: 403, code: 910_180,
        message: "Moving a thread or a message into a published forum needs PUBLISH_CHANNELS there.")
    fileprivate static let moveWouldLiftAgeRestriction = APIError(
        status: 403, code: 910_181,
        message: "A move to a channel without its age restriction needs MANAGE_CHANNELS in the old channel.")
    fileprivate static let moveWouldDeleteHistory = APIError(
        status: 403, code: 910_182,
        message: "The new channel's retention would delete messages or files at once, so this needs ADMINISTRATOR.")
}
