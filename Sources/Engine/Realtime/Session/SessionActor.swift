import Distributed
import FluxCluster
import FluxCommands
import FluxCore
import FluxStore
import NIOCore

/// Speaks for one session in the cluster, and opens it: puts READY together from what the user and the guilds say (protocol 7.7).
///
/// Lives on the session's node and loop. A session that moves gets a new one, and tells its user the address.
///
/// The key in a session's address is the session's id, with the node bits set to the node where it lives now. The slot
/// in that address names its loop. Calls 20 and 51 end with that address, and call 20 also with the login.
distributed actor SessionActor: KeyedActor {
    typealias ActorSystem = ClusterActorSystem

    nonisolated var unownedExecutor: UnownedSerialExecutor { actorSystem.unownedExecutor(for: id) }

    /// Touched on this actor's loop alone, and after a wait only when the session has not moved away meanwhile.
    private let session: Session
    private let key: SessionKey
    private let loop: RealtimeLoop
    /// The read marks that READY showed in its unavailable guilds, until these come.
    private var shownMarks: [GuildID: [ChannelID: MessageID]] = [:]
    /// The guilds that READY called unavailable take turns, so that they come no faster than the client reads.
    private let guildTurns = AsyncLock(width: SessionActor.concurrentGuilds)
    private var waitingForRoom: [CheckedContinuation<Void, Never>] = []

    /// How many guilds are asked at a time.
    private static let concurrentGuilds = 16

    /// How long an owner is waited for, in milliseconds.
    private static let timeout = ClientTimeout.total
    /// How long a guild is left alone that could not be had.
    private static let backoff = Backoff(first: .milliseconds(250), longest: .seconds(4))

    /// How often a guild may refuse a session whose user is a member, as they say themselves: an owner that has lost the guild and
    /// does not know it yet knows nothing of those who have joined since.
    private static let toleratedRefusals = 4

    init(_ session: Session, loop: RealtimeLoop, system: ClusterActorSystem) {
        actorSystem = system
        self.session = session
        key = session.key
        self.loop = loop
    }

    /// A session leaves only when it ends.
    var canPassivate: Bool { false }

    /// Ends the session, also one that waits for RESUME. Its connection is closed with 4004 if that is the code, or else with 4000.
    distributed func close(_ code: UInt16) {
        guard loop.sessions[key] === session else { return }
        loop.sessions.end(
            session,
            with: code == GatewayCloseCode.authenticationFailed.rawValue ? .authenticationFailed : .unknownError)
    }

    func beginOpening() {
        Task(executorPreference: loop.executor) { await self.open() }
    }

    /// Takes up a guild that the session has subscribed to since READY, or moved here with.
    func beginOpening(_ guildID: GuildID) {
        Task { await self.openGuild(guildID) }
    }

    /// Asks a guild whether it is gone for the session, which was told so.
    ///
    /// The session may have been opened with a guild as an owner knew it that had lost it without knowing. The guild's stream tells
    /// then how the user was removed, and of how they joined again READY knew already: nothing would bring the guild back (I6).
    func beginAskingAgain(_ guildID: GuildID) {
        Task {
            guard loop.sessions[key] === session, session.actor === self, session.unconfirmedLosses.contains(guildID),
                session.subscribe(to: .guild(guildID)) != nil
            else { return }
            await self.openGuild(guildID)
        }
    }

    /// Reads the stored mark until no event has crossed the answer, and corrects the client's (I12).
    func beginChecking(_ check: MarkCheck) {
        Task {
            var check = check
            while true {
                let stored = try? await self.settledMark(in: check.channelID)
                if stored == nil { try? await Task.sleep(for: Self.backoff.longest) }
                guard loop.sessions[key] === session else { return }
                guard !check.follow(session.ring, of: session.userID), let stored else { continue }
                session.uncheckedMarks.remove(check.channelID)
                if let event = stored.first.flatMap(check.correction) { session.dispatch(event) }
                return
            }
        }
    }

    /// The stored mark, once the messages that the channel has shown are final. There is none if the channel or the membership is gone.
    private func settledMark(in id: ChannelID) async throws -> [MentionCount] {
        let read = ChannelCommand(
            caller: Caller(userID: session.userID, isBot: false), operation: .history(.newest, limit: 1))
        do {
            _ = try await loop.services.channel(id).perform(read)
        } catch let error as APIError where error.status < 500 {}
        let question = MentionQuestion(userID: session.userID, channelID: id)
        return try await loop.services.mentionCounts.value(of: [question])?.compactMap(\.self) ?? []
    }

    /// Opens the session: subscribes first, then takes the snapshots, then READY, then what came meanwhile (I6).
    private func open() async {
        defer { loop.openings.finished(session.key) }
        do {
            guard let ownEvents = session.subscribe(to: .user(session.userID)) else { return }
            session.presence = initialPresence
            guard var opening = try await openUser() else { return }
            loop.sessions.handle(.announced, in: session)
            guard session.life.isOpening else { return }
            let guildIDs = opening.guildIDs.filter(session.serves)
            for id in guildIDs { session.subscribe(to: .guild(id)) }
            // A bot's READY shows no guild, and it may have thousands. So only its first ones are fetched beforehand.
            let isBot = session.identity.isBot
            let asked = isBot ? Array(guildIDs.prefix(Self.concurrentGuilds)) : guildIDs
            var guilds = await openGuilds(asked)
            defer { for id in guilds.keys { loop.users.stopWatching(id, as: session.userID) } }
            let badges = try await completeReadStates(of: &opening, guilds)
            let tailHeads = await addDeletedTails(to: &opening, guilds, badges)
            guard session.life.isOpening else { return }
            sendReady(opening, guilds: guildIDs.map { ($0, guilds[$0]?.body) })
            session.readNotificationSettings(in: opening)
            loop.registry.becomeLive(ownEvents, at: opening.position, visibility: nil)
            for id in guildIDs where session.subscriptions[.guild(id)] != nil {
                if !isBot || session.hasRoom, let guild = guilds.removeValue(forKey: id) {
                    takeIn(guild, of: id, badges, .withReady(tailHeads: tailHeads))
                } else {
                    let hasFailed = guilds[id] == nil && asked.contains(id)
                    Task { await self.openGuild(id, hasBeenAsked: hasFailed) }
                }
            }
            if let request = session.earlyWatch.take() { session.watch(request) }
            for request in exchange(&session.earlyRequests, with: []) { session.answer(request) }
        } catch let error as APIError where error.code == APIError.unknownUser.code {
            loop.sessions.end(session, with: .authenticationFailed)
        } catch {
            loop.services.logger.warning("a session could not be opened: \(error)")
            loop.sessions.end(session, with: .unknownError)
        }
    }

    /// Asks for a guild until it can be had, for as long as the session is here and wants it.
    /// - Parameter hasBeenAsked: it could not be had just now.
    private func openGuild(_ id: GuildID, hasBeenAsked: Bool = false) async {
        guard loop.sessions[key] === session, let subscription = session.subscriptions[.guild(id)] else { return }
        let (userID, isPaced) = (session.userID, session.unavailableGuilds.contains(id))
        var failures = 0
        var mayAsk = !hasBeenAsked
        var refusals = 0
        while true {
            subscription.isPaused = isPaced
            if !mayAsk {
                failures += 1
                // Sessions that wait for the same guild do not ask all at once.
                let longest = Self.backoff.delay(after: failures).wholeMilliseconds
                try? await Task.sleep(for: .milliseconds(Int64.random(in: longest / 2...longest)))
            }
            mayAsk = false
            guard wants(id, subscription) else { return }
            // A guild without an owner must not keep the others from their turns.
            if isPaced { guard await loop.isFollowed(.guild(id)), await guildTurns.enter() else { continue } }
            defer { if isPaced { guildTurns.leave() } }
            while isPaced, lacksRoom(for: id, subscription) { await waitForRoom(id, subscription) }
            guard wants(id, subscription) else { return }
            subscription.isPaused = false
            guard case .success(let answer) = await ask(id, request: guildRequest) else { continue }
            guard let guild = answer else {
                guard wants(id, subscription) else { return }
                refusals += 1
                if refusals <= Self.toleratedRefusals, !session.unconfirmedLosses.contains(id) { continue }
                return session.leaveGuild(id)
            }
            var (shown, badges) = (shownMarks[id], OpeningBadges?.none)
            if wants(id, subscription), session.watchList != nil {
                badges = try? await loop.services.badges(of: userID, in: [id: guild]) { shown?[$0] != nil }
            }
            // Checked here, because another guild may take the room before a call returns.
            while isPaced, lacksRoom(for: id, subscription) { await waitForRoom(id, subscription) }
            if wants(id, subscription), badges != nil || session.watchList == nil {
                shownMarks[id] = nil
                if !session.unavailableGuilds.contains(id) { shown = nil }
                return takeIn(guild, of: id, badges, .later(shownMarks: shown))
            }
            loop.users.stopWatching(id, as: userID)
        }
    }

    /// Whether the session lives here and listens to the guild as it did: it may have left and joined again since.
    private func wants(_ id: GuildID, _ subscription: Subscription) -> Bool {
        loop.sessions[key] === session && session.actor === self && session.subscriptions[.guild(id)] === subscription
    }

    /// Whether the session still wants the guild, but its client cannot take it now.
    private func lacksRoom(for id: GuildID, _ subscription: Subscription) -> Bool {
        wants(id, subscription) && !session.hasRoom
    }

    private func waitForRoom(_ id: GuildID, _ subscription: Subscription) async {
        await withCheckedContinuation { continuation in
            guard lacksRoom(for: id, subscription) else { return continuation.resume() }
            waitingForRoom.append(continuation)
        }
    }

    /// The client has caught up, or the session leaves this actor.
    func stopWaitingForRoom() {
        for continuation in exchange(&waitingForRoom, with: []) { continuation.resume() }
    }

    /// Fetches the user's part of READY. Waits while they have no owner, as long as that may take.
    /// - Returns: nil if the client has gone meanwhile.
    private func openUser() async throws -> UserOpening? {
        let end = loop.now + Self.timeout
        while !(await loop.isFollowed(.user(session.userID))) {
            guard session.life.isOpening else { return nil }
            guard loop.now < end else { throw APIError.notCommitted }
            try? await Task.sleep(for: Self.backoff.first)
        }
        return try await Self.withTimeout {
            try await self.loop.services.user(self.session.userID).open(
                SessionAttachment(
                    session: self.session.key, isBot: self.session.identity.isBot,
                    loginID: self.session.loginID, presence: self.session.presence, address: self.id))
        }
    }

    /// To open twice is to open once: a session too many is counted at most.
    private static func withTimeout<Value: Sendable>(
        isolation: isolated (any Actor)? = #isolation, _ body: () async throws -> Value
    ) async rethrows -> Value {
        let options = CallOptions(deadline: .milliseconds(Int64(timeout)), isIdempotent: true)
        return try await CallOptions.$current.withValue(options, operation: body)
    }

    private var initialPresence: SessionPresence {
        session.request.presence.flatMap { SessionPresence(json: $0, now: .now()) } ?? SessionPresence()
    }

    private var guildRequest: GuildOpeningRequest {
        GuildOpeningRequest(
            userID: session.userID, node: loop.services.system.identity.id,
            largeThreshold: session.request.largeThreshold,
            wantsPresences: session.identity.isBot
                ? session.request.intents.contains(.guildPresences) : session.watchList == nil,
            hasLazyMembers: session.request.hasLazyMembers)
    }

    private func openGuilds(_ ids: [GuildID]) async -> [GuildID: GuildOpening] {
        let request = guildRequest
        let deadline = max(session.identifiedAt + ClientTimeout.answer, loop.now + ClientTimeout.backlog)
        // A task group would cost a trip through another thread.
        if ids.count == 1 {
            return (try? await ask(ids[0], request: request, until: deadline).get()).map { [ids[0]: $0] } ?? [:]
        }
        var answers: [GuildID: GuildOpening] = [:]
        await withTaskGroup(of: (GuildID, Result<GuildOpening?, CallError>).self) { group in
            var remaining = ids.makeIterator()
            for _ in 0..<Self.concurrentGuilds {
                guard let id = remaining.next() else { break }
                group.addTask { (id, await self.ask(id, request: request, until: deadline)) }
            }
            for await (id, answer) in group {
                answers[id] = try? answer.get()
                if session.life.isOpening, let next = remaining.next() {
                    group.addTask { (next, await self.ask(next, request: request, until: deadline)) }
                }
            }
        }
        return answers
    }

    /// - Returns: nil if the user is no member.
    private func ask(_ id: GuildID, request: GuildOpeningRequest, until deadline: UInt64 = .max) async -> Result<
        GuildOpening?, CallError
    > {
        guard await loop.isFollowed(.guild(id), until: deadline) else { return .failure(.timedOut) }
        return await withCheckedContinuation { continuation in
            loop.guildOpenings.open(id, request, until: deadline) { continuation.resume(returning: $0) }
        }
    }

    /// Adds the guilds' read states to those of the DMs, and the unread archived threads. - Returns: nil for a bot.
    private func completeReadStates(of opening: inout UserOpening, _ guilds: [GuildID: GuildOpening]) async throws
        -> OpeningBadges?
    {
        guard let index = opening.sections.firstIndex(where: { $0.name == "read_state" }) else { return nil }
        let directs = Set(opening.readStates.map(\.channelID))
        let badges = try await loop.services.badges(of: session.userID, in: guilds) { !directs.contains($0) }
        for id in opening.guildIDs where guilds[id] == nil {
            shownMarks[id] = (badges.states[id] ?? []).reduce(into: [:]) {
                $0[$1.state.channelID] = $1.state.lastMessageID
            }
        }
        let entries = badges.states.values.joined().map { (id: $0.state.channelID, json: $0.encoded()) }
        opening.sections[index].append(readStates: entries.sorted { $0.id < $1.id }.map(\.json))
        if session.watchList != nil, let threads = try await loop.services.unreadThreads(in: badges) {
            opening.sections.append(UserOpening.Section(name: "unread_threads", json: threads))
        }
        return badges
    }

    /// Tells a watching session which channels end in deleted messages. - Returns: the seq at which Postgres had each.
    private func addDeletedTails(
        to opening: inout UserOpening, _ guilds: [GuildID: GuildOpening], _ badges: OpeningBadges?
    ) async -> [ChannelID: SequenceNumber] {
        guard session.watchList != nil, let badges else { return [:] }
        var channels = Set(guilds.values.flatMap(\.mentions.deletedTails).map(\.channelID))
        for span in opening.readStates where span.hasDeletedTail { channels.insert(span.channelID) }
        for entry in badges.states.values.joined() where entry.hasDeletedTail { channels.insert(entry.state.channelID) }
        let questions = channels.sorted().map { MentionQuestion(channelID: $0) }
        guard !questions.isEmpty, let answers = try? await loop.services.mentionCounts.value(of: questions) else {
            return [:]
        }
        var (heads, writer) = ([ChannelID: SequenceNumber](), JSONWriter())
        writer.beginArray()
        for case (let id, let answer?) in zip(questions.map(\.channelID), answers) {
            heads[id] = answer.head.seq
            guard let tail = answer.deletedTail else { continue }
            writer.beginObject()
            writer.field("channel_id", id)
            tail.writeFields(to: &writer)
            writer.endObject()
        }
        writer.endArray()
        opening.sections.append(UserOpening.Section(name: "deleted_tails", json: writer.bytes))
        return heads
    }

    private func sendReady(_ opening: UserOpening, guilds: [(id: GuildID, body: [UInt8]?)]) {
        let isBot = session.identity.isBot
        let ready = ReadyBody(
            sessionID: session.identifier, resumeURL: session.gatewayURL, opening: opening,
            guilds: guilds, shard: session.request.shard, isBot: isBot,
            userID: session.userID, isWatching: session.watchList != nil,
            hasMergedMembers: session.request.wantsMergedMembers,
            announcement: session.transport?.wantsServerInfo == true ? loop.sessions.announcement : .none)
        session.unavailableGuilds = Set(guilds.lazy.filter { isBot || $0.body == nil }.map(\.id))
        loop.sessions.handle(.ready, in: session)
        session.dispatch(StreamEvent(kind: .ready, body: ready.encoded()))
        // Only READY tells the session's id, so no client that resumes can lack it.
        session.ring.acknowledge(ReadyBody.sequence)
        loop.answerMembers(of: session)
    }

    /// Shows the client a guild, unless READY has, and lets its events follow.
    private func takeIn(_ guild: GuildOpening, of id: GuildID, _ badges: OpeningBadges?, _ when: WatchOpening.Arrival) {
        guard let subscription = session.subscriptions[.guild(id)] else { return }
        session.unconfirmedLosses.remove(id)
        if guild.hasLazyMembers { session.lazyMembers.guilds.insert(id) } else { session.lazyMembers.guilds.remove(id) }
        if session.unavailableGuilds.remove(id) != nil {
            dispatchGuild(ReadyBody.becameAvailable(guild.body))
        } else if case .later = when {
            dispatchGuild(guild.body)
        }
        if let list = session.watchList, let badges {
            loop.registry.watching.open(id, WatchOpening(id, guild, badges, when), for: list)
        }
        loop.registry.becomeLive(subscription, at: guild.position, visibility: guild.visibility)
    }

    private func dispatchGuild(_ body: [UInt8]) {
        session.dispatch(StreamEvent(kind: .guildCreate, body: body, intents: .guilds))
    }
}
