import Distributed
import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// The move of a message from its channel into a forum.
struct MessageMove: Sendable {
    let original: Message
    /// The post's first message.
    let first: Message
    let command: ChannelCommand
}

extension GuildState {
    /// The moderator answers for the move and the title, and the author for the text.
    mutating func plan(_ move: MessageMove, _ planning: GuildPlanning) throws(APIError) -> (Channel, GuildPlan) {
        let (first, source, now) = (move.first, move.original.channelID, planning.now)
        var command = move.command
        command.body = command.body.keeping(["parent_id", "name", "applied_tags"])
        let request = GuildRequest(
            GuildCommand(
                caller: command.caller, reason: command.reason, operation: .updateChannel(first.id), body: command.body),
            planning)
        let checked = try ThreadMove(ofMessageIn: source, as: first.id, request, &self)
        guard let forumID = checked.moved.parentID else { throw .unknownChannel }
        // A thread that has just been started has not flagged its message yet.
        guard move.original.flags & ThreadDetails.starterFlag == 0, threads[move.original.id] == nil else {
            throw .threadExists
        }
        var needed = first.permissionsToBorrow()
        if !first.attachments.isEmpty { needed.insert(.attachFiles) }
        if first.embeds != [] { needed.insert(.embedLinks) }
        guard permissions(of: request.callerID, in: forumID, at: now).isSuperset(of: needed) else {
            throw .missingPermissions
        }
        let author = try requireAuthor(of: first, in: forumID, at: now)

        let new = NewPost(
            forumID: forumID, command: command, message: first, author: ChatPerson(stranger: author), mentions: [],
            permissions: [], isMoved: true)
        let (post, changes) = try plan(new, at: now)
        try autoMod.screen(title: post.name, by: request.callerID, in: forumID, at: now, &self)
        var plan = GuildPlan(changes: changes + [.subject(MovedMessage(move.original, post: post))], reply: .nothing)
        plan.errands = [source: .messageMoved(to: post.id, author: author.id, by: request.callerID)]
        try finish(&plan, request)
        return (post, plan)
    }

    /// The author must be able to read their message in the forum, and so to edit and delete it. AutoMod only refuses, and takes
    /// no action against them, because they have not chosen the place.
    private mutating func requireAuthor(of first: Message, in forumID: ChannelID, at now: Timestamp) throws(APIError)
        -> User
    {
        var screened = first.withoutPreviews
        screened.channelID = forumID
        guard let author = members[first.authorID]?.user else { throw .authorCannotPost }
        guard !author.isBot else { throw .cannotBeMoved }
        guard permissions(of: author.id, in: forumID, at: now).contains([.viewChannel, .readMessageHistory]),
            silence(of: author.id, at: now) == nil, screen(screened, isNew: false, at: now).refusal == nil
        else { throw .authorCannotPost }
        return author
    }
}

/// The audit entry of a moved message. It reads like the move of a thread, so an undo takes the post to the message's channel,
/// with all that has been written in it.
private struct MovedMessage: SubjectChange {
    /// What an undo makes of the moderator's title. The author's words would outlive an edit in the audit log.
    private static let formerTitle: JSON = "Moved message"

    let original: Message
    let post: Channel

    init(_ original: Message, post: Channel) { (self.original, self.post) = (original, post) }

    func statements(_ state: GuildState) -> [Statement] { [] }

    func deeds(of operation: GuildOperation, _ state: GuildState) -> [Deed] {
        let former: JSON = ["name": Self.formerTitle, "parent_id": JSON(original.channelID)]
        let changes = AuditEntry.changes(from: former, to: post.auditedObject, keys: ["name", "parent_id"])
        let options: JSON = ["channel_id": JSON(original.channelID), "message_id": JSON(original.id)]
        return [Deed(action: .threadUpdate, target: post.id, changes: changes, options: options)]
    }

    func auditScope(named: [ChannelID], _ state: GuildState) -> AuditScope? {
        var scope = post.auditScope
        scope?.channelIDs.append(original.channelID)
        return scope
    }

    func apply(at now: Timestamp, listens: (UserID) -> Bool, _ state: inout GuildState) -> [GuildEvent] { [] }
}

extension GuildActor {
    /// The post gets THREAD_CREATE, but no MESSAGE_CREATE. Bots would take that for something that the author says now.
    func move(_ move: MessageMove, from channel: ChannelActor) async throws -> Channel {
        let (post, notices) = try await commitInTurn(move, from: channel)
        await channel.whenLocal { (channel: isolated ChannelActor) in
            await channel.pinsMayHaveGone(with: [move.original])
        }
        for notice in notices { await startCleanup(notice).value }
        return post
    }

    private func commitInTurn(_ move: MessageMove, from channel: ChannelActor) async throws -> (Channel, [OutboxEntry])
    {
        try await services.advanceIdentifiers(past: move.first.id)
        home.newestMessageID = max(home.newestMessageID ?? move.first.id, move.first.id)
        guard await turns.enter() else { throw APIError.notCommitted }
        defer { turns.leave() }
        let planning = planning(Lookups(loads: false))
        guard let (post, plan) = try home.state?.plan(move, planning) else { throw APIError.unknownChannel }
        let notices = try notices(for: plan)
        let arrival = home.statements(for: plan) + [.insertOutbox(notices)]
        let removed: Void? = try await channel.whenLocal { (channel: isolated ChannelActor) in
            try await channel.removeOriginal(of: move, with: arrival)
        }
        guard removed != nil else { throw SlotLoss.notBegun }
        services.channels.learn(post.id, ChannelLocation(guildID: home.guildID))
        home.apply(plan)
        return (post, notices)
    }
}
