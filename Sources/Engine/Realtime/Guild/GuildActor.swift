import Distributed
import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// Owns one guild: every change passes through here, and is committed before it is announced (I7).
distributed actor GuildActor: KeyedActor {
    typealias ActorSystem = ClusterActorSystem

    nonisolated var unownedExecutor: UnownedSerialExecutor { actorSystem.unownedExecutor(for: id) }

    let home: GuildHome
    let loop: RealtimeLoop
    private let slot: Slot
    /// Changes are planned, committed and applied one after the other.
    let turns = AsyncLock()
    /// The edge's keys of changes that may come again.
    var performed: PerformedKeys
    var joins = JoinQueue<CheckedContinuation<GuildOutcome, any Error>>()
    /// Whether a task is working through `joins`.
    var isAdmitting = false
    /// A look into the outbox that waits for its turn; who wants one meanwhile waits for the same.
    var nextLook: Task<Void, Never>?
    /// The guild's own outbox entries that are being carried out.
    var cleanups: [Snowflake: Task<Void, Never>] = [:]
    let cleanupTurns = AsyncLock()
    /// AutoMod's actions run one hit at a time, so that a flood of them cannot hold up a moderator's command.
    let ruleTurns = AsyncLock()
    /// A guild's previews use one thread at most.
    let previewTurns = AsyncLock()

    init(_ home: GuildHome, address: ActorAddress, loop: RealtimeLoop, system: ClusterActorSystem) {
        actorSystem = system
        self.home = home
        self.loop = loop
        slot = address.slot
        performed = PerformedKeys(at: loop.services.clock.milliseconds)
        loop.guilds[home.guildID] = home
        home.actor = self
        home.watchIdleThreads()
        // The relays of the last owner come first: their corrections need the archived threads.
        home.cleanUp(after: .seconds(5))
        home.watchTimeouts()
        home.watchGuests(home.state?.guestIDs ?? [])
    }

    var services: RealtimeServices { loop.services }
    private var lease: LeaseCheck { LeaseCheck(services: services, slot: slot, epoch: home.epoch) }

    /// A guild stays while somebody listens to it or one of its channels is active.
    var canPassivate: Bool {
        turns.isIdle && !loop.relays.hasSubscribers(home.publisher.key) && !loop.hasActiveChannels(of: home.guildID)
            && loop.voice[home.guildID] == nil && cleanups.isEmpty && !home.isCleaningUp && !home.isCheckingGuests
    }

    func deactivated(_ reason: DeactivationReason) {
        loop.voice.closeCoordinator(of: home)
        loop.endStream(home.publisher.key, home.view, reason)
        if loop.guilds[home.guildID] === home { loop.guilds[home.guildID] = nil }
    }

    /// Makes the actor of a guild from what is stored; of one that does not exist, too, so that it can be founded.
    static func activate(
        _ address: ActorAddress, epoch: Epoch, services: RealtimeServices
    ) async throws -> GuildActor {
        let id = GuildID(address.key)
        var stored: StoredGuild
        do {
            stored = try await StoredGuild.load(id, at: epoch, services)
        } catch let loss as SlotLoss {
            throw loss
        } catch {
            services.logger.warning("guild \(id) could not be read: \(error)")
            throw APIError.notCommitted
        }
        let newestMessageID = stored.state?.channelsAndThreads.compactMap(\.lastMessageID).max()
        try await services.advanceIdentifiers(past: newestMessageID)
        let loop = try RealtimeLoop.requireCurrent()
        try services.requireOwned(address.slot, at: epoch)
        for channel in stored.state?.channels.keys ?? [:].keys {
            services.channels.learn(channel, ChannelLocation(guildID: id))
        }
        let memory = services.slotMemories.take(guild: id, at: epoch)
        for entry in memory?.presences ?? [] where stored.state?.isMember(entry.presence.userID) == true {
            stored.state?.setPresence(entry.presence)
        }
        let home = GuildHome(guildID: id, epoch: epoch, state: stored.state, version: stored.version, loop: loop)
        home.newestMessageID = newestMessageID
        if let memory { home.inherit(watchers: memory.watchers) }
        if !stored.voiceRows.isEmpty {
            home.voiceCoordinator.restore(stored.voiceRows.compactMap(VoiceState.init(stored:)))
        }
        let owing = stored.channelsWithVoids
        // Channels of which somebody may show what never came to be, and whom nobody may ask for long.
        if !owing.isEmpty {
            Task {
                for channel in owing {
                    await services.logger.attempt("load a channel that owes retractions") {
                        try await services.channel(channel).wake()
                    }
                }
            }
        }
        return GuildActor(home, address: address, loop: loop, system: services.system)
    }

    /// The unstored state that the guild's next owner needs.
    var memory: GuildHandoverState {
        GuildHandoverState(
            guildID: home.guildID, presences: home.presencesToHandOver, watchers: home.watchers.all)
    }

    /// Does nothing but bring the guild into memory.
    distributed func wake() {}

    // MARK: Commands

    /// Carries out a command of a person or bot. Changes are durable, and in force at every session, when it returns.
    /// - Throws: `APIError` in the contract's words; `SlotLoss`.
    distributed func perform(_ command: GuildCommand) async throws -> CommandReply {
        try await lease.run(isFenced: !command.operation.isRead) { try await carryOut(command) }
    }

    /// Answers a session's read once the lease is checked.
    func read(_ respond: Responder<some WireCodable>, _ answer: @escaping @Sendable (isolated GuildActor) -> Void) {
        guard !lease.isHeld else { return answer(self) }
        Task {
            do { try await lease.require() } catch {
                // Sessions do not repeat a call that was refused.
                return respond.fail(error is SlotLoss ? error : CallError.overloaded)
            }
            if home.isCurrent { answer(self) } else { respond.fail(SlotLoss.notBegun) }
        }
    }

    private func carryOut(_ command: GuildCommand) async throws -> CommandReply {
        let channelIDs = command.channelIDs
        try await home.retain(channelIDs)
        defer { home.release(channelIDs) }
        switch command.operation {
        case .thread(let list, let id, _) where list.listsArchived: return try await listArchived(list, in: id, command)
        case .permissions(.preview, _, _): return try await preview(command)
        case .undo(.preview): return try await previewUndo(command)
        // A user's actor asks this within its own turn, for which the guild's turn may be waiting.
        case .channel: return try await plan(command).reply
        default: break
        }
        let outcome =
            if let userID = command.joiner { try await join(userID, command) } else { try await performInTurn(command) }
        await settle(outcome)
        // Outside the turn, so that the raised hands of a whole stage share their commits.
        switch command.operation {
        case .updateMember(let userID), .voice(.updateState, let userID): await home.voiceIsAnnounced(of: userID)
        case .imports(.add, _): services.users.forgetPlaceholders()
        default: break
        }
        return outcome.reply
    }

    /// The count grows with the members, so it holds neither the loop nor the guild's turn.
    private func preview(_ command: GuildCommand) async throws -> CommandReply {
        guard await previewTurns.enter() else { throw APIError.notCommitted }
        defer { previewTurns.leave() }
        let plan = try await plan(command)
        return await Task.detached { plan.preview?.reply() ?? plan.reply }.value
    }

    private func performInTurn(_ command: GuildCommand) async throws -> GuildOutcome {
        guard await turns.enter() else { throw APIError.notCommitted }
        defer { turns.leave() }
        if let reply = try await replyToEarlierTry(of: command) {
            return GuildOutcome(repeating: command, reply: reply)
        }
        let restoresGuild = command.operation == .deletedItem(.restore)
        var plan = try await restoresGuild ? planRestoration(command) : self.plan(command)
        try home.checkVoiceCommands(of: plan)
        if let update = plan.recordUpdate { home.apply(update) }
        guard plan.isChange else {
            if !command.operation.isRead { try await write(plan) }
            if let refusal = plan.refusal { throw refusal }
            for event in plan.events { home.publish(event) }
            home.applyVoiceCommands(of: plan)
            return GuildOutcome(reply: plan.reply)
        }
        let blocks = try await blocksOfNewcomers(in: plan)
        plan.changes += blocks
        try await reserveMemberships(of: plan)
        let notices = try notices(for: plan)
        try await write(plan, with: records(of: command, plan, notices))
        performed.record(command.idempotencyKey, at: services.clock.milliseconds)
        var outcome = GuildOutcome(reply: plan.reply, notices: notices)
        // Unlike a task, these must not be started twice, so they start before anybody can look into the outbox.
        let started = notices.filter { $0.target == outboxKey && !outcome.tasks.contains($0) }.map { startCleanup($0) }
        if plan.purge != nil { outcome.purges = started }
        return outcome
    }

    /// The statements that store a command's outbox entries and its reply.
    func records(of command: GuildCommand, _ plan: GuildPlan, _ notices: [OutboxEntry]) -> [Statement] {
        let record = PerformedCommand(command.idempotencyKey, of: home.guildID, answered: plan.reply)
        return (notices.isEmpty ? [] : [.insertOutbox(notices)]) + (record.map { [.insertPerformedCommand($0)] } ?? [])
    }

    /// The changes that bring along the blocks of those whom a plan admits. A batch of joins reads its own.
    private func blocksOfNewcomers(in plan: GuildPlan) async throws(APIError) -> [GuildChange] {
        var userIDs = plan.addedMembers
        if case .guildCreated(let founding)? = plan.changes.first { userIDs.append(founding.user.id) }
        guard !userIDs.isEmpty else { return [] }
        let blocks: [UserID: Set<UserID>]
        do { blocks = try await Contacts(services.database).blocks(of: userIDs) } catch { throw .notCommitted }
        return blocks.map { .subject(BlocksChange(userID: $0.key, blocked: $0.value)) }
    }

    /// Refuses a plan that would take somebody over their limit of guilds. A batch of joins makes its own reservations.
    private func reserveMemberships(of plan: GuildPlan) async throws(APIError) {
        for change in plan.changes {
            let (userID, limit): (UserID, Int)
            switch change {
            case .guildCreated(let founding): (userID, limit) = (founding.user.id, Memberships.personLimit)
            case .memberAdded(_, let user):
                (userID, limit) = (user.id, user.isBot ? Memberships.botLimit : Memberships.personLimit)
            default: continue
            }
            let hasRoom: Bool
            do { hasRoom = try await services.memberships.reserve(home.guildID, for: userID, limit: limit) } catch {
                throw .notCommitted
            }
            guard hasRoom else { throw .guildLimit(limit) }
        }
    }

    /// Returns the reply to a change that an earlier try already made, here or at an owner that could no longer answer (I4).
    private func replyToEarlierTry(of command: GuildCommand) async throws(APIError) -> CommandReply? {
        guard !command.operation.isRead,
            let reply = try await services.reply(to: command.idempotencyKey, of: home.guildID, knowing: performed)
        else { return nil }
        // The answer promises that the change is in force.
        await loop.confirm(home.publisher.key, upTo: home.publisher.position)
        return reply
    }

    func write(_ plan: GuildPlan, with others: [Statement] = []) async throws {
        try await withCheckedContinuation { done in home.write(plan, with: others) { done.resume(returning: $0) } }
            .get()
        guard plan.changes.contains(where: { $0.restoredChannel != nil || $0.restoresGuild }) else { return }
        await services.logger.attempt("load the threads of a restored channel") { try await home.reloadThreadsInUse() }
    }

    /// Commits control changes; returns when they are durable.
    func commit(_ statements: [Statement]) async throws {
        try await loop.commit(.statements(statements), slot: slot, epoch: home.epoch).get()
    }

    private func plan(_ command: GuildCommand) async throws -> GuildPlan {
        // Its sender has seen the version rise. Otherwise a review would end here without suspending anything.
        if case .suspension = command.operation { services.database.version.learn(.seven) }
        if command.operation == .undo(.step) { return try await planUndoStep(command) }
        return try await Lookups.resolve(on: self, logger: services.logger) { try plan(command, $0) }
    }

    /// A step tries its changes on a copy, and compares what all members could read. It finishes its plan itself, as the command
    /// that it stands for.
    private func planUndoStep(_ command: GuildCommand) async throws -> GuildPlan {
        var plan = try await Lookups.resolveAwaiting(on: self, logger: services.logger) { lookups, guild in
            let copy = try GuildCopy(of: guild.home)
            defer { guild.home.state?.undoneAccess = copy.state.undoneAccess }
            return try await copy.plan(GuildRequest(command, guild.planning(lookups))) {
                try $0.plan($1.command, $1.planning)
            }
        }
        home.addSuspensions(to: &plan)
        return plan
    }

    func planning(_ lookups: Lookups<GuildActor>) -> GuildPlanning {
        let identifiers = services.identifiers
        var planning = GuildPlanning(
            now: .now(), cutoff: services.database.purgeCutoff, lookups: lookups,
            mint: { () throws(APIError) in try identifiers.next() })
        planning.isConnected = home.watchers.isListening
        planning.restoreSeconds = services.settings.rules().restoreSeconds
        planning.allowsHolds = home.allowsHolds
        planning.keepsGuilds = services.database.version.allows(.seven)
        planning.messageRestoreSeconds = services.messageRestoreSeconds
        return planning
    }

    func plan(_ command: GuildCommand, _ lookups: Lookups<GuildActor>) throws(APIError) -> GuildPlan {
        let planning = planning(lookups)
        if case .create = command.operation {
            guard home.state == nil else { throw .missingAccess }
            return try GuildFounding.plan(home.guildID, command, planning)
        }
        guard var plan = try home.state?.plan(command, planning) else { throw .unknownGuild }
        try home.state?.finish(&plan, GuildRequest(command, planning))
        try home.state?.review(&plan, GuildRequest(command, planning))
        home.addSuspensions(to: &plan)
        return plan
    }

    /// The caller's answer also waits until those whom the change concerns have taken it in, or cannot be reached now: then they
    /// find it in the outbox. That takes several round trips, so it does not hold the turn.
    private func settle(_ outcome: GuildOutcome) async {
        if outcome.people.count > Self.awaitedNotices {
            services.hintLater(outcome.people)
        } else if !outcome.people.isEmpty {
            await services.hint(outcome.people)
        }
        for task in outcome.tasks.map({ startCleanup($0) }) + outcome.purges { await task.value }
    }

    // MARK: Sessions

    /// Members' sessions ask for the guild. Its events are wanted from here on; each answer says as of where it is.
    func openBatch(_ requests: [GuildOpeningRequest]) -> GuildOpeningBatch {
        let position = home.publisher.position
        guard let batch = home.state?.openings(requests, at: position, since: home.succession.start) else {
            return GuildOpeningBatch(bytes: [], entries: requests.map { _ in nil })
        }
        for (index, request) in zip(batch.entries.indices, requests) {
            guard let isLazy = batch.entries[index]?.opening.hasLazyMembers else { continue }
            home.watch(request.userID, on: request.node)
            if request.wantsPresences, !isLazy { home.presenceBacklog.isHeard = true }
        }
        return batch
    }

    func watch(_ userID: UserID, on node: NodeID) { home.watch(userID, on: node) }

    func unwatch(_ userID: UserID, on node: NodeID) { home.unwatch(userID, on: node) }

    /// Op 8: members of the guild, for one session.
    func chunk(_ question: MemberChunkRequest) throws(APIError) -> MemberChunk {
        guard home.state?.isDeleted == false, home.state?.isMember(question.asker) == true,
            let chunk = home.state?.chunk(question)
        else {
            throw .missingAccess
        }
        if question.request.wantsOnline { home.presenceBacklog.isHeard = true }
        return chunk
    }
}

extension APIError {
    static func guildLimit(_ limit: Int) -> APIError { .tooMany("guilds", limit, code: tooManyGuilds.code) }
}
