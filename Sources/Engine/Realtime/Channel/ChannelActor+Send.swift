import Distributed
import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// One send on its way through the channel.
struct PendingSend: Sendable {
    let caller: Caller
    let body: JSON
    let attachments: [Attachment]
    /// The edge's own name for the request, under which it may send it again; nil where the nonce is that (op 100).
    var idempotencyKey: UInt64?
    /// Whether a repeat of the nonce is the same message even if the body does not ask for it (op 100).
    let enforcesNonce: Bool
    /// Whether it still has to be counted; a send over REST was counted at the edge, where its headers are made. The edge counts
    /// a webhook by address only, so the channel counts it too.
    let countsAgainstLimit: Bool
    /// It was counted before it had to wait, for what it refers to or for room in the lane.
    var hasBeenCounted = false
    /// The guild was asked to add those whom it mentions to its private thread.
    var hasAddedMentioned = false
    /// The webhook or interaction that sends; nil for a member.
    var admitted: AdmittedSender?
    /// Its stickers, if they had to be looked up.
    var stickers: [Sticker.Item]?
    /// The emoji in its text that the author may not use, if they had to be looked up.
    var deniedEmoji: Set<EmojiID>?
    /// The files behind its unsigned links that the author may read, if they had to be looked up.
    var readableFiles: Set<FileID>?
    /// The scheduled message that it is.
    var scheduled: ScheduledMessage.Attempt?
    /// In a forum: the post that it begins, which is its channel.
    var postID: ChannelID?
    /// The request that it is, for when it goes on after a wait.
    let trace = RequestTrace.current
    /// Gets the message when it is durable; or an `APIError`, or `SlotLoss` where the new owner has to be asked.
    let answer: @Sendable (Result<Message, any Error>) -> Void

    /// Whose emoji and files it may use. A bot's webhook has those of the bot.
    var emojiUserID: UserID { admitted?.sender.applicationID ?? caller.userID }
}

extension PendingSend {
    /// A send over REST.
    init(
        _ command: ChannelCommand, attachments: [Attachment], as admitted: AdmittedSender? = nil,
        answer: @escaping @Sendable (Result<Message, any Error>) -> Void
    ) {
        self.init(
            caller: command.caller, body: command.body, attachments: attachments,
            idempotencyKey: command.idempotencyKey == 0 ? nil : command.idempotencyKey, enforcesNonce: false,
            countsAgainstLimit: admitted?.sender.face != nil, admitted: admitted, answer: answer)
    }
}

extension ChannelActor {
    /// REST: sends and answers with the message once it is durable.
    func send(_ command: ChannelCommand, attachments: [Attachment], as admitted: AdmittedSender? = nil) async throws
        -> CommandReply
    {
        let message = try await withCheckedThrowingContinuation {
            (continuation: CheckedContinuation<Message, any Error>) in
            enqueue(PendingSend(command, attachments: attachments, as: admitted) { continuation.resume(with: $0) })
        }
        return CommandReply(status: 200, body: try await render(message, for: command.caller.userID))
    }

    /// Takes in one send. The answer comes when the message is durable, or at once if it is refused.
    ///
    /// Nothing here waits, except a send that refers to something which is not at hand, whose author's later ones stay behind it,
    /// and all of them while the lane is full. A send to a DM also waits for its admission.
    /// - Parameter admission: what has just been read for this send. It is not kept, so a send that waits again is checked again (I7).
    func accept(_ send: PendingSend, admission: Result<Void, APIError>? = nil) {
        RequestTrace.with(send.trace) { acceptAsCurrentRequest(send, admission: admission) }
    }

    private func acceptAsCurrentRequest(_ send: PendingSend, admission: Result<Void, APIError>?) {
        guard !isOver else { return send.answer(.failure(SlotLoss.notBegun)) }
        guard !loop.isLaneFull(of: slot) else { return waitForRoom(send) }
        if waitingSends[send.caller.userID] != nil {
            waitingSends[send.caller.userID]?.append(send)
            return
        }
        if admission == nil && waitForAdmission(send) || waitForThread(send) { return }
        do {
            try decide(send, reference: nil, admission: admission)
        } catch {
            send.answer(.failure(error))
        }
    }

    /// The message that a send refers to, once it has been looked up.
    enum ResolvedReference {
        /// A message of this channel, to which the new one is a reply.
        case found(Message, author: User)
        /// The snapshot that a forward shows, and its source.
        case forwarded(JSON, MessageReference)
        case missing
    }

    /// Keeps a send until the lane has room. It is refused if that takes too long.
    private func waitForRoom(_ send: PendingSend) {
        send.trace?.begin(.postgres)
        let refuse = {
            send.trace?.end(.postgres)
            send.answer(.failure(APIError.notCommitted))
        }
        let isWaiting = loop.waitForLane(of: slot) { [weak self] in
            send.trace?.end(.postgres)
            guard let self else { return send.answer(.failure(SlotLoss.notBegun)) }
            self.assumeIsolated { $0.accept(send) }
        } giveUp: {
            refuse()
        }
        if !isWaiting { refuse() }
    }

    private func decide(_ send: PendingSend, reference: ResolvedReference?, admission: Result<Void, APIError>?) throws {
        // It may have waited for what it refers to.
        guard !isOver else { throw SlotLoss.notBegun }
        let caller = send.caller
        let now = services.clock.wallMilliseconds
        let key = send.idempotencyKey.map { NonceTable.Key(authorID: caller.userID, idempotencyKey: $0) }
        // The same request again, whose answer was lost: whatever has changed since, it has been carried out.
        if let key, writer.answerRepeat(of: key, at: now, send.answer) { return }
        let permissions = try send.admitted.map { self.permissions(of: $0.sender, caller) } ?? permissions(of: caller)
        try requireMessages()
        guard permissions.contains(.sendMessages) else { throw APIError.missingPermissions }
        try admission?.get()
        try checkAuthor(of: send)
        let draft = try MessageDraft(json: send.body, contentLimit: services.settings.rules().messageLength)
        let nonce = draft.nonceText.map { NonceTable.Key(authorID: caller.userID, nonce: $0) }
        if let nonce, send.enforcesNonce || draft.enforceNonce, writer.answerRepeat(of: nonce, at: now, send.answer) {
            return
        }
        if nonce != nil || key != nil, let wait = state.timeUntilRoomForNonce(at: now) {
            throw APIError.rateLimited(retryAfter: Double(wait) / 1000)
        }
        // Behind the check for a repeat, because the refusal says that nothing is stored.
        try loop.load.admitSend(in: state.guildID ?? channelID, slot: slot)
        var counted = send
        if send.countsAgainstLimit, !send.hasBeenCounted { try takeBudget(.messageCreate, of: caller.userID) }
        counted.hasBeenCounted = true
        guard
            let author = conversation.participant(caller.userID)
                ?? send.admitted.map({ ChatPerson(stranger: $0.author) })
        else { throw APIError.missingAccess }
        guard var composed = try compose(draft, send, permissions, reference) else {
            return lookUp(for: counted, draft)
        }
        let pause = slowmodeSeconds(for: composed.message, permissions)
        try slowmode.check(caller.userID, seconds: pause, at: services.clock.milliseconds)
        composed.message.id = try nextMessageID()
        composed.message.date(at: Timestamp(milliseconds: now))
        composed.message.poll = draft.poll?.json(sentAt: composed.message.createdAt)
        if waitForMentioned(in: composed.message, counted) { return }
        if let poll = Poll(composed.message.poll), !schedule(poll, of: composed.message.id) {
            throw APIError.notCommitted
        }
        do { try home?.screen(composed.message, isNew: true, login: caller.loginID) } catch {
            Task {
                guard await self.home?.hitsAreStored() != false else {
                    return send.answer(.failure(APIError.notCommitted))
                }
                send.answer(.failure(error))
            }
            return
        }
        do throws(CommitRefusal) {
            try show(
                composed.message, by: author, mentions: composed.mentions, referenced: composed.referenced,
                nonce: nonce, key: key, scheduled: send.scheduled, answers: [send.answer])
            loop.load.sent(in: state.guildID ?? channelID)
            slowmode.began(caller.userID, seconds: pause, at: services.clock.milliseconds)
            home?.accepted(composed.message, from: caller)
        } catch .laneIsFull {
            waitForRoom(counted)
        } catch {
            throw APIError.notCommitted
        }
    }

    /// A new message that nothing speaks against, but for its id, its number and its poll, which ends so long after the id's time.
    struct Composed {
        var message: Message
        var mentions: [User] = []
        var referenced = Message.Referenced.absent
    }

    /// Makes a message of what its sender wants. - Returns: nil where it refers to something that has to be looked up first.
    func compose(
        _ draft: MessageDraft, _ send: PendingSend, _ permissions: Permissions, _ reference: ResolvedReference?
    ) throws -> Composed? {
        if !send.attachments.isEmpty, !permissions.contains(.attachFiles) { throw APIError.missingPermissions }
        if draft.poll != nil, !permissions.contains(.sendPolls) { throw APIError.missingPermissions }
        if draft.tts, !isDirect, !permissions.contains(.sendTTSMessages) { throw APIError.missingPermissions }
        if draft.flags & MessageLimits.voiceFlag != 0, !permissions.contains(.sendVoiceMessages) {
            throw APIError.voiceMessageNotAllowed
        }
        try requirePermission(forStickers: draft.stickerIDs, permissions)
        guard let stickers = send.stickers ?? stickersAtHand(draft.stickerIDs) else { return nil }
        let emoji = ScannedEmoji(scanning: draft.content)
        guard let denied = send.deniedEmoji ?? deniedEmojiAtHand(in: emoji, of: send.emojiUserID) else { return nil }
        guard send.readableFiles != nil || unsignedFiles(in: draft.embeds, draft.components).isEmpty else { return nil }
        let readable = send.readableFiles ?? []
        var message = Message(
            id: Snowflake(0), channelID: send.postID ?? channelID, guildID: state.guildID, authorID: send.caller.userID,
            content: emoji.text(without: denied), tts: draft.tts, attachments: send.attachments,
            stickerIDs: draft.stickerIDs,
            flags: draft.flags, nonce: draft.nonce, seq: 0, epoch: state.epoch)
        message.stickers = stickers
        if send.scheduled != nil { message.flags |= MessageLimits.scheduledFlag }
        send.admitted?.sender.sign(&message)
        if send.admitted == nil { try addSources(from: send.body, by: send.caller, to: &message) }
        try show(draft.components, in: &message, among: send.attachments, readable: readable)
        // Text goes through without its embeds; where nothing is left, the sender is told why.
        let losesEmbeds = draft.embeds != .array([]) && !permissions.contains(.embedLinks)
        if !losesEmbeds {
            message.embeds = stored(draft.embeds, among: send.attachments, in: send.postID, readable: readable)
        }
        var composed = Composed(message: message)
        var repliedTo: User?
        if let wanted = draft.reference {
            guard wanted.kind == .forward || permissions.contains(.readMessageHistory) else {
                throw APIError.missingPermissions
            }
            let isHidden =
                wanted.kind == .reply && hiddenPast(of: send.caller.userID)?.contains(wanted.messageID) == true
            guard let reference = isHidden ? .missing : reference ?? referenceAtHand(wanted) else { return nil }
            switch reference {
            case .found(let answered, let user):
                guard answered.kind.isSentByPeople else { throw ReferenceRefusal.systemMessage }
                composed.message.kind = .reply
                composed.message.reference = MessageReference(
                    channelID: channelID, messageID: answered.id, guildID: state.guildID)
                composed.referenced = .message(encodeReferenced(answered, author: user))
                if answered.face == nil { repliedTo = user }
            case .forwarded(let snapshot, let origin):
                try requirePermissions(toForward: snapshot, permissions)
                composed.message.snapshots = [snapshot]
                composed.message.flags |= MessageLimits.snapshotFlag
                composed.message.reference = origin
            case .missing where wanted.failIfNotExists: throw ReferenceRefusal.unknownMessage
            case .missing: break
            }
        }
        guard permissions.isSuperset(of: composed.message.permissionsToBorrow()) else {
            throw APIError.missingPermissions
        }
        if composed.message.isEmpty, draft.poll == nil, send.admitted?.sender.isLoading != true {
            throw losesEmbeds ? APIError.missingPermissions : APIError.emptyMessage
        }
        if composed.message.isVoiceMessage { try composed.message.attach(draft.recording, withPoll: draft.poll != nil) }
        try composed.message.checkComponentsAreAlone(withPoll: draft.poll != nil)
        let mentions = resolveMentions(
            in: composed.message.mentioningText, allowed: draft.allowedMentions, permissions: permissions,
            repliedTo: repliedTo)
        mentions.write(to: &composed.message)
        composed.mentions = mentions.users
        return composed
    }

    /// Commits a new message and shows it to everyone.
    func show(
        _ message: Message, by author: ChatPerson, mentions: [User], referenced: Message.Referenced,
        nonce: NonceTable.Key?, key: NonceTable.Key? = nil, scheduled: ScheduledMessage.Attempt? = nil,
        answers: [ChannelWriter<ChannelActorHost>.Answer]
    ) throws(CommitRefusal) {
        var message = message
        message.date(at: .now())
        try writer.create(message, nonce: nonce, key: key, scheduled: scheduled, answers: answers) { shown in
            services.measurements.messageAccepted()
            var json = JSONWriter(capacity: 896 + shown.content.utf8.count)
            (shown.isCopy ? forEvent(shown) : shown).write(
                to: &json, author: author.user, mentions: mentions, referenced: referenced,
                guildEvent: state.guildID.map { Message.GuildContext(guildID: $0, member: author.member) },
                mediaBase: services.settings.mediaBase)
            return json.bytes
        }
        home?.wrote(message, by: author.user)
    }

    /// One use of a limit, for the edge.
    func takeBudget(_ request: BudgetRequest) -> RateWindow.Decision? {
        limits.take(request.bucket, by: request.userID, at: services.clock.milliseconds)
    }

    /// Counts one use of a limit that is the caller's alone.
    func takeBudget(_ bucket: ChannelBucket, of userID: UserID) throws(APIError) {
        guard let decision = limits.take(bucket, by: userID, at: services.clock.milliseconds), !decision.isAllowed
        else {
            return
        }
        throw .rateLimited(retryAfter: Double(decision.resetAfterMilliseconds) / 1000)
    }

    // MARK: References

    private func referenceAtHand(_ wanted: MessageDraft.Reference) -> ResolvedReference? {
        guard wanted.kind == .reply else { return nil }
        guard wanted.channelID == nil || wanted.channelID == channelID else { return .missing }
        guard let message = active[wanted.messageID]?.message ?? state.tail[wanted.messageID],
            let author = conversation.participant(message.authorID)?.user ?? services.users.cached(message.authorID)
        else { return nil }
        var people: [UserID: User] = [:]
        for id in message.copiedUsers {
            guard let user = services.users.cached(id) else { return nil }
            people[id] = user
        }
        return .found(people.isEmpty ? message : message.renewingUsers(from: people), author: author)
    }

    private func lookUp(for send: PendingSend, _ draft: MessageDraft) {
        waitingSends[send.caller.userID] = []
        Task { await self.resolve(draft, for: send) }
    }

    /// Looks up all that a send refers to, so that it waits only once.
    private func resolve(_ draft: MessageDraft, for send: PendingSend) async {
        var followers: [PendingSend]?
        do {
            let send = try await lookingUp(draft, for: send)
            var reference: ResolvedReference?
            if let wanted = draft.reference {
                reference =
                    wanted.kind == .forward
                    ? try await forwarded(wanted, by: send.caller) : try await answered(wanted.messageID)
            }
            let admission = await admission(of: send.caller.userID)
            // Taken out first, because the send may have to wait again.
            followers = waitingSends.removeValue(forKey: send.caller.userID) ?? []
            try decide(send, reference: reference, admission: admission)
        } catch {
            send.answer(.failure(error is APIError || error is SlotLoss ? error : APIError.notCommitted))
        }
        for follower in followers ?? waitingSends.removeValue(forKey: send.caller.userID) ?? [] { accept(follower) }
    }

    /// The send with its stickers, its denied emoji and its readable files.
    func lookingUp(_ draft: MessageDraft, for send: PendingSend) async throws -> PendingSend {
        var send = send
        send.stickers = stickersAtHand(draft.stickerIDs)
        if send.stickers == nil { send.stickers = try await lookUpStickers(draft.stickerIDs, of: send.caller.userID) }
        send.deniedEmoji = try await lookUpDeniedEmoji(in: ScannedEmoji(scanning: draft.content), of: send.emojiUserID)
        send.readableFiles = try await lookUpReadable(
            unsignedFiles(in: draft.embeds, draft.components), by: send.emojiUserID)
        return send
    }

    func answered(_ id: MessageID) async throws -> ResolvedReference {
        await settle()
        guard let message = try await services.messages.find(id, in: channelID, guildID: state.guildID)
        else { return .missing }
        return .found(await renewingUsers(of: message), author: try await author(of: message).user)
    }

    private func encodeReferenced(_ message: Message, author: User) -> [UInt8] {
        var writer = JSONWriter()
        let mentions = message.mentions.compactMap { conversation.participant($0)?.user ?? services.users.cached($0) }
        message.write(to: &writer, author: author, mentions: mentions, mediaBase: services.settings.mediaBase)
        return writer.bytes
    }

    // MARK: Mentions

    struct ResolvedMentions {
        var users: [User] = []
        var roles: [RoleID] = []
        var everyone = false

        func write(to message: inout Message) {
            message.mentions = users.map(\.id)
            message.mentionRoles = roles
            message.mentionEveryone = everyone
        }
    }

    /// Whom a text notifies.
    /// - Parameters:
    ///   - allowed: whom its sender lets it notify; nil: everybody.
    ///   - repliedTo: who wrote the message that it answers.
    func resolveMentions(
        in text: String, allowed: AllowedMentions?, permissions: Permissions, repliedTo: User?
    ) -> ResolvedMentions {
        let allowed = allowed ?? .everything
        var resolved = resolveMentions(allowed.filter(ScannedMentions(scanning: text)), permissions: permissions)
        if let repliedTo, allowed.repliedUser, !resolved.users.contains(where: { $0.id == repliedTo.id }) {
            resolved.users.append(repliedTo)
        }
        return resolved
    }

    private func resolveMentions(_ scanned: ScannedMentions, permissions: Permissions) -> ResolvedMentions {
        let mayMentionAll = permissions.contains(.mentionEveryone)
        return ResolvedMentions(
            users: scanned.users.prefix(Self.maximumMentions).compactMap { conversation.participant($0)?.user },
            roles: scanned.roles.filter { role in
                conversation.isMentionable(role).map { $0 || mayMentionAll } ?? false
            },
            everyone: scanned.everyone && mayMentionAll)
    }

    /// How many people one message notifies; the text may name more.
    static var maximumMentions: Int { 100 }
}
