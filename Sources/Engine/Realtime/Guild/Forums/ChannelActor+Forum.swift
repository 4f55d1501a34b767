import Distributed
import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// The actor of a forum. It checks a post's first message like any send, and has its guild commit the post.
extension ChannelActor {
    /// Answers with the post and its `message`, also to a repeat (I4).
    func createPost(
        _ id: ChannelID, _ command: ChannelCommand, attachments: [Attachment], as admitted: AdmittedSender? = nil
    ) async throws -> CommandReply {
        guard await postTurns.enter() else { throw APIError.notCommitted }
        defer { postTurns.leave() }
        let (caller, body) = (command.caller, command.body["message"] ?? .null)
        var send = PendingSend(
            caller: caller, body: body, attachments: attachments, enforcesNonce: false, countsAgainstLimit: false,
            admitted: admitted, answer: { _ in })
        send.postID = id
        let earlier = try await earlierTry(of: send, id)
        // The same request again has been carried out, whatever has changed since.
        if earlier == id { return try await storedReply(id, for: caller) }
        let permissions = try admitted.map { self.permissions(of: $0.sender, caller) } ?? permissions(of: caller)
        _ = try requireForum()
        guard permissions.contains(.sendMessages) else { throw APIError.missingPermissions }
        if let earlier { return try await storedReply(earlier, for: caller) }
        try checkAuthor(of: send)
        if admitted != nil { try takeBudget(.messageCreate, of: caller.userID) }
        let composed = try await composeFirstMessage(send, in: command.body, permissions)
        let pause = slowmodeSeconds(for: composed.message, permissions)
        try slowmode.check(caller.userID, seconds: pause, at: services.clock.milliseconds)
        guard let author = conversation.participant(caller.userID) ?? admitted.map({ ChatPerson(stranger: $0.author) })
        else { throw APIError.missingAccess }
        var message = composed.message
        (message.id, message.seq) = (id, 1)
        message.date(at: .now())
        let new = NewPost(
            forumID: channelID, command: command, message: message, author: author, mentions: composed.mentions,
            permissions: admitted == nil ? permissions : nil)
        guard !isOver, let guild = home?.actor,
            let post = try await guild.whenLocal({ (guild: isolated GuildActor) in try await guild.create(new) })
        else { throw SlotLoss.notBegun }
        slowmode.began(caller.userID, seconds: pause, at: services.clock.milliseconds)
        services.measurements.messageAccepted()
        // The guild has moved the author's mark.
        writer.host.committed(message, movesMark: false)
        var written = JSONWriter()
        message.write(to: &written, author: author.user, mentions: new.mentions, mediaBase: services.settings.mediaBase)
        return try Self.reply(post, message: written.bytes, for: caller)
    }

    /// Reads from Postgres, so that a list loads no post and shows nothing that may be retracted.
    func posts(_ ids: [ChannelID], _ command: ChannelCommand) async throws -> CommandReply {
        try require(.readMessageHistory, of: command.caller)
        let (stored, messages) = try await read(Array(ids.prefix(Messages.pageLimit)), for: command.caller)
        // POST_STATE_UPDATE runs ahead of the commit, and the list must not be older than that event.
        let posts = stored.map { thread in
            var thread = thread
            if let loaded = home?.state?.threads[thread.id]?.post { thread.post?.awaitsAuthor = loaded.awaitsAuthor }
            return thread
        }
        // The reader may have lost the forum meanwhile, and this node the slot (I7).
        guard !isOver, posts.allSatisfy({ $0.epoch <= state.epoch }) else { throw SlotLoss.notBegun }
        try require(.readMessageHistory, of: command.caller)
        return .object { writer in
            GuildThreads.writeList(posts, for: command.caller.userID, withOwnMembers: true, to: &writer)
            writer.list("first_messages", of: messages) { $1.raw($0) }
        }
    }

    private func requireForum() throws(APIError) -> ForumSettings {
        guard let channel = conversation.channel(channelID) else { throw .unknownChannel }
        guard let forum = channel.forum else { throw .wrongChannelKind }
        return forum
    }

    private func earlierTry(of send: PendingSend, _ id: ChannelID) async throws(APIError) -> ChannelID? {
        let first = Snowflake.lowest(atMilliseconds: services.clock.wallMilliseconds - NonceTable.lifetimeMilliseconds)
        do {
            return try await Posts(services.database).earlierTry(
                id, nonce: send.body["enforce_nonce"] == true ? send.body["nonce"] : .none, by: send.caller.userID,
                in: channelID, from: first)
        } catch { throw .notCommitted }
    }

    private func composeFirstMessage(_ send: PendingSend, in body: JSON, _ permissions: Permissions) async throws
        -> Composed
    {
        var reader = BodyReader(body)
        _ = reader.require("message", reader.object("message"))
        try reader.finish()
        do {
            var draft = try MessageDraft(json: send.body, contentLimit: services.settings.rules().messageLength)
            draft.reference = nil
            guard draft.poll == nil else {
                throw APIError.form(["poll"], code: "BASE_TYPE_INVALID", message: "A post cannot begin with a poll.")
            }
            guard let composed = try await compose(draft, lookingUp(draft, for: send), permissions, nil) else {
                throw APIError.internalFailure
            }
            return composed
        } catch var error as APIError {
            // A webhook's body is the message itself.
            if send.admitted == nil, let entries = error.form?.entries {
                error.form = FormErrors(
                    entries.map { .init(path: ["message"] + $0.path, code: $0.code, message: $0.message) })
            }
            throw error
        } catch { throw APIError.notCommitted }
    }

    /// The first messages stop at `Messages.pageBytes`.
    private func read(_ ids: [ChannelID], for caller: Caller) async throws(APIError) -> ([Channel], messages: [[UInt8]])
    {
        let (store, forum) = (Posts(services.database), try requireForum())
        do {
            let posts = try await Threads(services.database).batch(ids).filter { $0.parentID == channelID }.map {
                $0.keepingTags(of: forum)
            }
            var room = Messages.pageBytes
            let messages = try await store.firstMessages(of: posts.map(\.id), guildID: state.guildID).prefix {
                message in
                defer { room -= Messages.size(of: message) }
                return room > 0
            }
            let people = try await services.users.users(Array(messages).accounts)
            let counts = try await services.reactions.counts(ofPosts: messages.map(\.id), viewer: caller.userID)
            let mediaBase = services.settings.mediaBase
            return (
                posts, messages.map { $0.encoded(with: people, reactions: counts[$0.id] ?? [], mediaBase: mediaBase) }
            )
        } catch { throw .notCommitted }
    }

    private func storedReply(_ id: ChannelID, for caller: Caller) async throws -> CommandReply {
        let (posts, messages) = try await read([id], for: caller)
        guard let post = posts.first, let message = messages.first else { throw APIError.unknownMessage }
        return try Self.reply(post, message: message, for: caller)
    }

    private static func reply(_ post: Channel, message: [UInt8], for caller: Caller) throws -> CommandReply {
        let thread = JSON.written { post.write(to: &$0, reader: caller.userID) }
        return CommandReply(status: 201, body: thread.overlaid(with: ["message": try JSON.parse(message)]).encoded())
    }
}
