import Distributed
import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// Owns one channel or DM: gives its messages their order, shows them at once, and answers when they are durable.
///
/// Runs on the loop of its slot, with its guild. The work is spread over extensions: sending, editing, reactions, reading. They check
/// a command, and `ChannelWriter` carries it out.
///
/// A pin's row is written after its MESSAGE_UPDATE and its notice, in the same lane. If the row is stored, those two
/// are stored as well.
distributed actor ChannelActor: KeyedActor {
    typealias ActorSystem = ClusterActorSystem

    nonisolated var unownedExecutor: UnownedSerialExecutor { actorSystem.unownedExecutor(for: id) }

    let channelID: ChannelID
    let conversation: any Conversation
    let loop: RealtimeLoop
    let body: ChannelEventBody
    let slot: Slot
    let writer: ChannelWriter<ChannelActorHost>
    /// Sends that wait for what an earlier one of the same author refers to, so that an author's order is kept.
    var waitingSends: [UserID: [PendingSend]] = [:]
    var sendQueue = SendQueue<PendingSend>()
    /// A message is pinned or unpinned when the one before it is stored so, or is not.
    let pinTurns = AsyncLock()
    let pollTurns = AsyncLock()
    let scheduleTurns = AsyncLock()
    let crosspostTurns = AsyncLock()
    /// A forum makes one post at a time, and a channel moves one message, so that repeats and slow mode see the one before.
    let postTurns = AsyncLock()
    var limits: ChannelRateLimits
    var slowmode: SlowmodeClock
    /// The last final seq when a read found that nothing commits.
    var stalledAt: SequenceNumber?
    var reads = SharedReads()
    var leftFiles: LeftFiles

    init(
        channelID: ChannelID, slot: Slot, conversation: any Conversation, state: ChannelState, slowmode: SlowmodeClock,
        leftFiles: LeftFiles, loop: RealtimeLoop, system: ClusterActorSystem
    ) {
        actorSystem = system
        self.channelID = channelID
        self.slot = slot
        self.conversation = conversation
        self.slowmode = slowmode
        self.leftFiles = leftFiles
        self.loop = loop
        let body = ChannelEventBody(channelID: channelID, guildID: state.guildID, epoch: state.epoch)
        let host = ChannelActorHost(body: body, slot: slot, conversation: conversation, loop: loop)
        self.body = body
        writer = ChannelWriter(state, host: host)
        if let guildID = state.guildID { loop.channelActivated(in: guildID) }
        if let direct = conversation as? DirectConversation {
            loop.directs[channelID] = direct
            direct.refreshPeople()
        }
        let settings = loop.services.settings
        limits = ChannelRateLimits(settings.rules().channelLimits)
        host.actor = self
        (conversation as? DirectConversation)?.actor = self
    }

    // Yielded in place: a copy would make the next change copy the tables.
    var state: ChannelState {
        _read { yield writer.state }
        _modify { yield &writer.state }
    }
    var active: [MessageID: ActiveMessage] { writer.active }
    var isOver: Bool { writer.isOver }

    var canPassivate: Bool {
        !state.hasUnsettled && active.isEmpty && waitingSends.isEmpty && state.queuedCorrections.isEmpty
            && loop.voice[channelID] == nil && loop.directs[channelID]?.voiceCall.journal.isEmpty != false
    }

    func deactivated(_ reason: DeactivationReason) {
        if let guildID = state.guildID { loop.channelDeactivated(in: guildID) }
        // For any other reason the guild goes too.
        if reason == .idle { home?.release([channelID]) }
        if let direct = loop.directs[channelID], direct === conversation { loop.directs[channelID] = nil }
        if let direct = conversation as? DirectConversation { loop.voice.closeCoordinator(of: direct) }
        writer.deactivate()
    }

    var services: RealtimeServices { loop.services }
    var lease: LeaseCheck { LeaseCheck(services: services, slot: slot, epoch: state.epoch) }
    /// Whether its guild has deleted it. It may be restorable.
    var isDeleted: Bool { home.map { $0.channel(channelID) == nil } ?? false }
    var isDirect: Bool { state.guildID == nil }

    /// Does nothing but bring the channel into memory, where it does what an earlier owner has left to do.
    distributed func wake() {}

    /// Carries out a command of a person or bot.
    /// - Throws: `APIError` in the contract's words; `SlotLoss`.
    distributed func perform(_ command: ChannelCommand) async throws -> CommandReply {
        try await lease.run(isFenced: command.isFenced) { try await carryOut(command) }
    }

    private func carryOut(_ command: ChannelCommand) async throws -> CommandReply {
        guard !isOver else { throw SlotLoss.notBegun }
        guard !isDeleted || command.operation.runsWhileDeleted else { throw APIError.unknownChannel }
        if let past = hiddenPast(of: command.caller.userID) { return try await carryOut(command, without: past) }
        return try await dispatch(command)
    }

    func dispatch(_ command: ChannelCommand) async throws -> CommandReply {
        switch command.operation {
        case .get: try get(command)
        case .send(let attachments): try await send(command, attachments: attachments)
        case .sendScheduled(let id, let revision, let attachments):
            try await send(ScheduledMessage.Attempt(id: id, revision: revision), command, attachments: attachments)
        case .edit(let id, let attachments): try await edit(id, command, attachments: attachments)
        case .delete(let id): try await delete(id, command)
        case .bulkDelete: try await bulkDelete(command)
        case .history(let page, let limit): try await history(page, limit: limit, command)
        case .message(let id): try await message(id, command)
        case .checkFileReader: try await checkFileReader(command)
        case .addReaction(let id, let emoji): try await addReaction(emoji, to: id, command)
        case .removeReaction(let id, let emoji, let user):
            try await removeReaction(emoji, of: user, from: id, command)
        case .clearReactions(let id, let emoji): try await clearReactions(emoji, of: id, command)
        case .listReactions(let id, let emoji, let after, let limit):
            try await listReactions(emoji, of: id, after: after, limit: limit, command)
        case .typing: try await typing(command)
        case .events(let after, let limit, let epoch):
            try await events(after: after, limit: limit, epoch: epoch, command)
        case .pins(let before, let limit, let legacy):
            try await pins(before: before, limit: limit, legacy: legacy, command)
        case .changeGroup(let change): try await changeGroup(change, command)
        case .setRinging(let rings): try await setRinging(rings, command)
        case .streamPreview(let userID): try streamPreview(of: userID, command)
        case .setStreamPreview: try setStreamPreview(command)
        case .encoder(let operation): try await perform(operation, command)
        case .pin(let id): try await setPinned(true, id, command)
        case .unpin(let id): try await setPinned(false, id, command)
        case .onBehalf(let sender, let operation): try await act(as: sender, operation, command)
        case .vote(let id): try await vote(on: id, command)
        case .voters(let id, let answer, let after, let limit):
            try await voters(for: answer, of: id, after: after, limit: limit, command)
        case .closePoll(let id): try await closePoll(id, command)
        case .crosspost(let operation): try await crosspost(operation, command)
        case .expunge(let id, let file): try await expunge(id, file: file)
        case .expungeMany(let ids): try await expunge(ids)
        case .expire(let ids): try await expire(ids)
        case .restoreMessages(let id): try await restoreMessages(after: id)
        case .setPostHidden(let id, let isHidden): try await setPostHidden(isHidden, id)
        case .showPreviews(let id, let editedAt, let links):
            try await showPreviews(command.body, of: links, in: id, editedAt: editedAt)
        case .move(let id, let postID, let files, let copies):
            try await move(id, to: postID, files: files, copies: copies, command)
        case .createPost(let id, let attachments): try await createPost(id, command, attachments: attachments)
        case .posts(let ids): try await posts(ids, command)
        case .imports(let operation, let id): try await perform(operation, on: id, body: command.body)
        }
    }

    // MARK: Rights

    /// Returns the caller's permissions here. First checks, in the order of protocol 3.5, that the channel exists and may be viewed.
    func permissions(of caller: Caller) throws(APIError) -> Permissions {
        try conversation.permissions(of: caller.userID, in: channelID)
    }

    func require(_ needed: Permissions, of caller: Caller) throws(APIError) {
        guard try permissions(of: caller).isSuperset(of: needed) else { throw .missingPermissions }
    }

    /// The permission that a caller must hold at the moment their change is decided.
    struct WriteRight {
        let caller: Caller
        /// All of these.
        var needed: Permissions = []
        /// Of these at least one, where some are named.
        var oneOf: Permissions = []
        /// Whether the change reaches others as a message does, so that a time-out, a lockdown or a block forbids it.
        var reachesOthers = false
        /// The entry that a deletion leaves in the audit log.
        var audit: AuditEntry?
    }

    /// Asks for a right anew. An operation that has waited, for Postgres or for a commit, may have been overtaken by a kick or
    /// by a change of permissions; once that is acknowledged, no later write is accepted (I7).
    func check(_ right: WriteRight) throws(APIError) {
        let granted = try permissions(of: right.caller)
        guard granted.isSuperset(of: right.needed), right.oneOf.isEmpty || !granted.isDisjoint(with: right.oneOf) else {
            throw .missingPermissions
        }
        if right.reachesOthers { try home?.checkMaySend(right.caller.userID) }
        if right.needed.union(right.oneOf).contains(.manageMessages) {
            try home?.state?.checkHold(on: right.caller, at: .now())
        }
    }

    func requireMessages() throws(APIError) {
        guard let channel = conversation.channel(channelID) else { throw .unknownChannel }
        guard channel.kind.holdsMessages else { throw .wrongChannelKind }
    }

    /// The author of a message, who may have left or be a webhook.
    func author(of message: Message) async throws(APIError) -> ChatPerson {
        if let face = message.face { return ChatPerson(stranger: face.user(message.authorID)) }
        if let participant = conversation.participant(message.authorID) { return participant }
        do {
            return ChatPerson(stranger: try await services.users.user(message.authorID) ?? .deleted(message.authorID))
        } catch { throw .notCommitted }
    }

    // MARK: Committing

    /// Decides, shows and commits one logged change, and returns when it is durable.
    /// - Parameters:
    ///   - right: what the caller has to be allowed to now, however long ago the operation began (I7); nil for what the
    ///     channel does by itself.
    ///   - condition: runs when nothing more is waited for, and may refuse the change.
    ///   - reactions: asked for when the change is decided. `ChannelWriter.record` describes these and the other parameters.
    func record(
        _ kind: EventKind, about messageID: MessageID?, by right: WriteRight?, keeping kept: KeptDeletion? = nil,
        provided condition: () throws -> Void = {}, makeBody: (SequenceNumber) -> [UInt8],
        makeChange: (LogEntry) -> Change, messages: [MessageTransition] = [],
        reactions: () -> [ReactionChange] = { [] },
        shown: (isolated ChannelActor) -> Void
    ) async throws {
        let begun = loop.now
        while loop.isLaneFull(of: slot) {
            guard await loop.roomForCommit(slot, since: begun) else { throw APIError.notCommitted }
        }
        if isDirect, let right, right.reachesOthers { try await requireAdmission(of: right.caller.userID) }
        guard !isOver else { throw SlotLoss.notBegun }
        try condition()
        if let right {
            try check(right)
            try checkThread(allows: kind, by: right.caller)
            if let entry = right.audit { home?.count(deletion: entry, by: right.caller) }
        }
        home?.willLog(in: channelID)
        for transition in messages { leftFiles.note(transition) }
        let fate = LoopConfined<CheckedContinuation<LaneOutcome.Result, Never>?>(nil)
        let early = LoopConfined<LaneOutcome.Result?>(nil)
        do throws(CommitRefusal) {
            try writer.record(
                kind, about: messageID, makeBody: makeBody,
                makeChange: { entry in
                    var entry = entry
                    (entry.audit, entry.kept) = (right?.audit, kept)
                    return makeChange(entry)
                }, messages: messages, reactions: reactions(), shown: { shown(self) },
                finished: { result in
                    if let continuation = fate.value {
                        continuation.resume(returning: result)
                    } else {
                        early.value = result
                    }
                })
        } catch {
            throw APIError.notCommitted
        }
        let result = await withCheckedContinuation { continuation in
            if let result = early.value { continuation.resume(returning: result) } else { fate.value = continuation }
        }
        try result.get()
        announce(right?.audit)
        if kept?.guildID != nil { home?.announceDeletedItems() }
    }

    func commit(_ statements: [Statement]) async throws {
        try await loop.commit(.statements(statements), slot: slot, epoch: state.epoch).get()
    }

    /// Confirms a request that changes nothing, by checking the fence after the last change. An owner must not confirm it if it has
    /// unknowingly lost the channel, or if its last change fails.
    func commitNothing() async throws { try await commit([]) }

    /// Returns when everything that is live now is final, so that what is read next stays true (I5).
    func settle() async {
        // Whoever reads what stands hears behind that no more of what was shown in vain: some count what they are told.
        if writer.hasCorrections {
            await withCheckedContinuation { continuation in writer.whenCorrected { continuation.resume() } }
        }
        guard state.hasUnsettled else { return }
        await withCheckedContinuation { continuation in
            state.whenSettled { continuation.resume() }
        }
    }
}

extension ChannelOperation {
    /// Whether it also runs in a deleted channel, so that a restoration brings back what is meant to be there, and nothing else.
    fileprivate var runsWhileDeleted: Bool {
        switch self {
        case .expire, .expunge, .expungeMany, .crosspost(.deliver), .imports(.forget, _): true
        case .restoreMessages, .setPostHidden: true
        default: false
        }
    }
}
