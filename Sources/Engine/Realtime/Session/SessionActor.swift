import Distributed
import FluxCluster
import FluxCore
import FluxStore
import NIOCore

/// Speaks for one session in the cluster, and opens it: puts READY together from what the user and the guilds say (protocol 7.7).
///
/// Lives on the session's node and loop. A session that moves gets a new one, and tells its user the address.
distributed actor SessionActor: KeyedActor {
    typealias ActorSystem = ClusterActorSystem

    nonisolated var unownedExecutor: UnownedSerialExecutor { actorSystem.unownedExecutor(for: id) }

    /// Touched on this actor's loop alone, and after a wait only when the session has not moved away meanwhile.
    private let session: Session
    private let key: SessionKey
    private let loop: RealtimeLoop
    /// The read marks that READY showed in its unavailable guilds, until these come.
    private var shownMarks: [GuildID: [ChannelID: MessageID]] = [:]

    /// How many guilds are asked at a time while a session opens.
    private static let concurrentGuilds = 16

    /// How long an owner is waited for, in milliseconds.
    private static let timeout = ClientTimeout.total
    /// How long a guild is left alone that could not be had, in milliseconds: at first, and after many times at most.
    private static let backoffs = (first: 250, longest: 4_000)

    /// How often a guild may refuse a session whose user is a member, as they say themselves: an owner that has lost the guild and
    /// does not know it yet knows nothing of those who have joined since.
    private static let toleratedRefusals = 4

    /// A guild's answer to a session that asks for it.
    private enum Answer {
        case opened(GuildOpening)
        /// The user is no member.
        case refused
        /// It cannot be had now: its slot has no owner, or Postgres is away.
        case notNow

        var opening: GuildOpening? {
            if case .opened(let opening) = self { opening } else { nil }
        }
    }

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
            guard loop.sessions[key] === session, session.actor === self, session.doubtedLosses.contains(guildID),
                session.subscribe(to: .guild(guildID)) != nil
            else { return }
            await self.openGuild(guildID)
        }
    }

    /// Opens the session: subscribes first, then takes the snapshots, then READY, then what came meanwhile (I6).
    private func open() async {
        defer { loop.sessions.openingFinished(session.key) }
        do {
            guard let ownEvents = session.subscribe(to: .user(session.userID)) else { return }
            session.presence = initialPresence
            let start = loop.now
            guard var opening = try await openUser() else { return }
            session.isAnnounced = true
            guard session.phase == .opening else { return loop.users.sessionEnded(session, watching: []) }
            let guildIDs = opening.guildIDs.filter(session.serves)
            for id in guildIDs { session.subscribe(to: .guild(id)) }
            var guilds = await openGuilds(guildIDs, readStates: opening.readStates)
            guilds = await withUnloadedThreads(guilds, among: opening.readStates)
            let countedUpTo = await completeReadStates(of: &opening, guilds)
            let tailHeads = await addDeletedTails(to: &opening, guilds)
            var mentioned: Set<ChannelID>?
            if session.watchList != nil, countedUpTo != nil, loop.now - start >= WatchOpening.freshness,
                guilds.contains(where: { $0.answer.opening?.mentions.channels.isEmpty == false })
            {
                mentioned = await loop.services.mentionedChannels(of: session.userID)
            }
            guard session.phase == .opening else {
                for guild in guilds where guild.answer.opening != nil {
                    loop.users.stopWatching(guild.id, as: session.userID)
                }
                return
            }
            sendReady(opening, guilds: guilds)
            session.readNotificationSettings(in: opening)
            let counts = ReadyCounts(opening, age: loop.now - start, countedUpTo: countedUpTo, tailHeads: tailHeads)
            loop.registry.becomeLive(ownEvents, at: opening.position, visibility: nil)
            for guild in guilds { takeIn(guild.answer, of: guild.id, ready: counts, outdated: mentioned) }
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
        let (userID, subscription) = (session.userID, session.subscriptions[.guild(id)])
        var backoff = Self.backoffs.first
        var mayAsk = !hasBeenAsked
        var refusals = 0
        while true {
            if !mayAsk {
                // Sessions that wait for the same guild do not ask all at once.
                try? await Task.sleep(for: .milliseconds(Int.random(in: backoff / 2...backoff)))
                backoff = min(backoff * 2, Self.backoffs.longest)
            }
            mayAsk = false
            guard wants(id, subscription) else { return }
            let answer = await ask(id, request: guildRequest)
            var outdated: Set<ChannelID>?
            if let guild = answer.opening, let marks = shownMarks.removeValue(forKey: id), wants(id, subscription),
                session.watchList != nil, session.unavailableGuilds.contains(id)
            {
                outdated = await loop.services.outdatedChannels(of: userID, in: id, guild.mentions, shown: marks)
            }
            guard wants(id, subscription) else {
                // It has ended, or moved to another loop, where it asks for the guild itself.
                if answer.opening != nil { loop.users.stopWatching(id, as: userID) }
                return
            }
            if case .notNow = answer { continue }
            if case .refused = answer, refusals < Self.toleratedRefusals, !session.doubtedLosses.contains(id) {
                refusals += 1
                continue
            }
            return takeIn(answer, of: id, ready: nil, outdated: outdated)
        }
    }

    /// Whether the session lives here and listens to the guild as it did: it may have left and joined again since.
    private func wants(_ id: GuildID, _ subscription: Subscription?) -> Bool {
        guard let subscription else { return false }
        return loop.sessions[key] === session && session.actor === self
            && session.subscriptions[.guild(id)] === subscription
    }

    /// Fetches the user's part of READY. Waits while they have no owner, as long as that may take.
    /// - Returns: nil if the client has gone meanwhile.
    private func openUser() async throws -> UserOpening? {
        let end = loop.now + Self.timeout
        while !(await loop.isFollowed(.user(session.userID))) {
            guard session.phase == .opening else { return nil }
            guard loop.now < end else { throw APIError.notCommitted }
            try? await Task.sleep(for: .milliseconds(Self.backoffs.first))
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

    private func openGuilds(_ ids: [GuildID], readStates: [ReadStateSpan]) async -> [(id: GuildID, answer: Answer)] {
        let (common, read) = (guildRequest, Dictionary(grouping: readStates, by: \.guildID))
        let request = { @Sendable (id: GuildID) in
            var request = common
            request.readChannels = read[id]?.map(\.channelID) ?? []
            return request
        }
        let deadline = max(session.identifiedAt + ClientTimeout.answer, loop.now + ClientTimeout.backlog)
        // A task group would cost a trip through another thread.
        if ids.count == 1 { return [(ids[0], await ask(ids[0], request: request(ids[0]), until: deadline))] }
        var answers: [GuildID: Answer] = [:]
        await withTaskGroup(of: (GuildID, Answer).self) { group in
            var remaining = ids.makeIterator()
            for _ in 0..<Self.concurrentGuilds {
                guard let id = remaining.next() else { break }
                group.addTask { (id, await self.ask(id, request: request(id), until: deadline)) }
            }
            for await (id, answer) in group {
                answers[id] = answer
                if session.phase == .opening, let next = remaining.next() {
                    group.addTask { (next, await self.ask(next, request: request(next), until: deadline)) }
                }
            }
        }
        return ids.map { ($0, answers[$0] ?? .notNow) }
    }

    private func ask(_ id: GuildID, request: GuildOpeningRequest, until deadline: UInt64 = .max) async -> Answer {
        guard await loop.isFollowed(.guild(id), until: deadline) else { return .notNow }
        let result = await withCheckedContinuation { continuation in
            loop.guildOpenings.open(id, request, until: deadline) { continuation.resume(returning: $0) }
        }
        switch result {
        case .success(let opening): return opening.map(Answer.opened) ?? .refused
        case .failure: return .notNow
        }
    }

    /// A guild does not know its unloaded threads. Their read states are shown to the viewers of their channel, if public or joined.
    private func withUnloadedThreads(_ guilds: [(id: GuildID, answer: Answer)], among readStates: [ReadStateSpan]) async
        -> [(id: GuildID, answer: Answer)]
    {
        let openings = guilds.reduce(into: [GuildID: GuildOpening]()) { $0[$1.id] = $1.answer.opening }
        let hidden = readStates.filter {
            $0.guildID.flatMap { openings[$0] }?.showsReadState(of: $0.channelID) == false
        }
        guard !hidden.isEmpty,
            let threads = try? await Threads(loop.services.database).places(
                of: hidden.map(\.channelID), for: session.userID), !threads.isEmpty
        else { return guilds }
        let byParent = Dictionary(grouping: threads.filter(\.isOpen), by: \.parent)
        return guilds.map { id, answer in
            guard var opening = answer.opening else { return (id, answer) }
            for (parent, threads) in byParent where opening.visibility.contains(parent) {
                opening.readThreads.formUnion(threads.map(\.id))
            }
            return (id, .opened(opening))
        }
    }

    /// Leaves out the channels and threads that the user may not view, where no badge could be cleared, and adds those that they have never opened
    /// and are mentioned in.
    /// - Returns: the id up to which those counts may include messages that are newer than the guilds' snapshots; nil if
    ///   Postgres could not be asked.
    private func completeReadStates(of opening: inout UserOpening, _ guilds: [(id: GuildID, answer: Answer)]) async
        -> MessageID?
    {
        guard let index = opening.sections.firstIndex(where: { $0.name == "read_state" }) else { return MessageID(0) }
        let openings = guilds.reduce(into: [GuildID: GuildOpening]()) { $0[$1.id] = $1.answer.opening }
        let known = Set(opening.readStates.map(\.channelID))
        var unopened: [ChannelID: MessageID] = [:]
        for guild in openings.values {
            for channel in guild.mentions.channels where !known.contains(channel) {
                unopened[channel] = guild.mentions.since
            }
        }
        var counts: [ChannelID: Int] = [:]
        var countedUpTo: MessageID? = MessageID(0)
        if !unopened.isEmpty {
            let question = UnopenedChannels(userID: session.userID, channels: unopened)
            do { counts = try await loop.services.unopenedMentions.value(of: question) ?? [:] } catch {
                loop.services.logger.warning("mentions could not be counted: \(error)")
                countedUpTo = nil
            }
        }
        // Only its guild knows whether a channel is hidden. Without it, the user gets their own mark, but no count or head (I7).
        shownMarks = opening.marks(in: guilds.filter { $0.answer.opening == nil }.map(\.id))
        let isHidden = { (span: ReadStateSpan) in
            span.guildID.map { openings[$0]?.showsReadState(of: span.channelID) != true } ?? false
        }
        guard !counts.isEmpty || opening.readStates.contains(where: isHidden) else { return countedUpTo }
        var added = counts.map { (channel: $0.key, mark: MessageID(0), count: $0.value) }
        for (channel, mark) in shownMarks.values.joined() { added.append((channel, mark, 0)) }
        opening.sections[index].json = opening.readStates.select(
            from: opening.sections[index].json, where: { !isHidden($0) },
            adding: added.sorted { $0.channel < $1.channel }.map { channel, mark, count in
                let state = ReadState(
                    userID: session.userID, channelID: channel, lastMessageID: mark, mentionCount: count,
                    updatedAt: .now())
                var writer = JSONWriter()
                state.write(to: &writer, lastSeq: nil, epoch: nil)
                return writer.bytes
            })
        // The second is for the clock of the guild's owner.
        return counts.isEmpty ? countedUpTo : .lowest(atMilliseconds: loop.services.clock.wallMilliseconds + 1_000)
    }

    /// Tells a watching session which channels end in deleted messages. - Returns: the seq at which Postgres had each.
    private func addDeletedTails(to opening: inout UserOpening, _ guilds: [(id: GuildID, answer: Answer)]) async
        -> [ChannelID: SequenceNumber]
    {
        guard session.watchList != nil else { return [:] }
        let openings = guilds.reduce(into: [GuildID: GuildOpening]()) { $0[$1.id] = $1.answer.opening }
        var channels = Set(openings.values.flatMap(\.mentions.deletedTails).map(\.channelID))
        for span in opening.readStates where span.hasDeletedTail {
            let isShown = span.guildID.map { openings[$0]?.showsReadState(of: span.channelID) == true } ?? true
            if isShown { channels.insert(span.channelID) }
        }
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

    private func sendReady(_ opening: UserOpening, guilds: [(id: GuildID, answer: Answer)]) {
        let isBot = session.identity.isBot
        let ready = ReadyBody(
            sessionID: session.identifier, resumeURL: session.gatewayURL, opening: opening,
            guilds: guilds.map { ($0.id, $0.answer.opening?.body) }, shard: session.request.shard, isBot: isBot,
            userID: session.userID, isWatching: session.watchList != nil,
            hasMergedMembers: session.request.wantsMergedMembers)
        session.unavailableGuilds = Set(guilds.lazy.filter { isBot || $0.answer.opening == nil }.map(\.id))
        session.becameReady()
        session.dispatch(StreamEvent(kind: .ready, body: ready.encoded()))
        // Only READY tells the session's id, so no client that resumes can lack it.
        session.acknowledge(ReadyBody.sequence)
        loop.answerMembers(of: session)
    }

    /// Shows the client a guild, unless READY has, and lets its events follow.
    /// - Parameter ready: nil if the guild comes after READY.
    private func takeIn(_ answer: Answer, of id: GuildID, ready: ReadyCounts?, outdated: Set<ChannelID>?) {
        let sinceReady = ready == nil
        guard let subscription = session.subscriptions[.guild(id)] else {
            if answer.opening != nil { loop.users.stopWatching(id, as: session.userID) }
            return
        }
        switch answer {
        case .opened(let opening):
            session.doubtedLosses.remove(id)
            if opening.hasLazyMembers {
                session.lazyMembers.guilds.insert(id)
            } else {
                session.lazyMembers.guilds.remove(id)
            }
            if session.unavailableGuilds.remove(id) != nil {
                dispatchGuild(ReadyBody.becameAvailable(opening.body))
            } else if sinceReady {
                dispatchGuild(opening.body)
            }
            session.prepareWatching(id, opening, ready: ready, outdated: outdated)
            loop.registry.becomeLive(subscription, at: opening.position, visibility: opening.visibility)
        case .refused where sinceReady:
            session.leaveGuild(id)
        case .refused, .notNow:
            Task { await self.openGuild(id, hasBeenAsked: true) }
        }
    }

    private func dispatchGuild(_ body: [UInt8]) {
        session.dispatch(StreamEvent(kind: .guildCreate, body: body, intents: .guilds))
    }
}
