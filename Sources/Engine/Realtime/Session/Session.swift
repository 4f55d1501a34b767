import FluxCluster
import FluxCommands
import FluxCore

/// One gateway session (protocol 7): its subscriptions, its sequence numbers, and what a client may have to be told again.
///
/// Confined to one event loop, which is the loop of its connection and of its `SessionActor`. Events are handed in by
/// the loop's registry, without a hop or a task per session.
///
/// `@unchecked Sendable` is sound because of that confinement: it changes loops only in `LoopSessions.release` and `adopt`, as
/// a message from one loop to the other, when the first has let go of it. Another node makes a session of its own of what it is sent.
final class Session: HostedSession, @unchecked Sendable {
    // A delivery reads only these three fields, so they stand together.
    /// Whether it has neither intents nor a shard, which could leave events out.
    private let isUnfiltered: Bool
    private(set) var transport: (any SessionTransport)?
    /// Unchecked, because no change of it calls other code.
    @exclusivity(unchecked) var ring: ReplayRing

    /// Names the session in its node; part of `identifier`.
    let key: SessionKey
    let identity: GatewayIdentity
    var loginID: LoginID?
    let request: IdentifyRequest
    /// Where the session lives; changes only when it moves between loops, while no connection holds it.
    unowned(safe) var loop: RealtimeLoop
    /// Speaks for the session in the cluster.
    var actor: SessionActor?

    var life: SessionLife
    private var hold: AttachedSession?
    /// Whether the latest connection came through `flux bot run`.
    private var isFromBotRun = false
    var subscriptions: [StreamKey: Subscription] = [:]
    /// When IDENTIFY came, in milliseconds of the engine's clock.
    let identifiedAt: UInt64
    var unavailableGuilds: Set<GuildID> = []
    var unconfirmedLosses: Set<GuildID> = []
    /// The presence that the client shows for its user.
    var presence = SessionPresence()
    var presenceBudget = RateWindow()
    var acknowledgements = PendingAcknowledgements()
    /// The client's unanswered member requests.
    var members = MemberRequestQueue()
    var lazyMembers = LazyMembers()
    /// Nil unless it watches channels (protocol 10.7).
    let watchList: WatchList?
    var uncheckedMarks: Set<ChannelID> = []
    /// The last op 102 that came before READY.
    var earlyWatch: WatchRequest?
    /// Ops 31 and 43 that came before READY.
    var earlyRequests: [InfoRequest] = []
    /// Where the session lives, once it has left the node that its id names.
    @Boxed var home: SessionHome?
    /// Sends that arrived while the guild of their channel was being looked up, in order.
    var unroutedSends: [ChannelID: [(ticket: UInt64, body: JSON)]] = [:]

    init(_ life: SessionLife, key: SessionKey, identity: GatewayIdentity, request: IdentifyRequest, loop: RealtimeLoop)
    {
        self.life = life
        self.key = key
        self.identity = identity
        loginID = identity.loginID
        self.request = request
        self.loop = loop
        isUnfiltered = !identity.isBot && request.shard == nil
        identifiedAt = loop.now
        watchList = request.watch.map { WatchList($0) }
        ring = ReplayRing(maximumCount: loop.limits.replayEvents, maximumCost: loop.limits.replayBytes)
    }

    var identifier: String { key.description }

    /// Where the client reaches this node's gateway.
    var gatewayURL: String {
        let own = loop.services.settings.gatewayURL
        return isFromBotRun ? BotRun.gatewayURL(insteadOf: own) : own
    }

    // MARK: The connection

    /// - Returns: the connection's hold on the session, until `releaseTransport`.
    func attach(_ transport: any SessionTransport) -> AttachedSession {
        assert(life.isConnected && self.transport == nil)
        let hold = AttachedSession(self)
        self.hold = hold
        self.transport = transport
        isFromBotRun = transport.isFromBotRun
        caughtUp()
        return hold
    }

    func attach(_ client: ArrivingClient) { client.completion(.success(attach(client.transport))) }

    @discardableResult
    func releaseTransport() -> (any SessionTransport)? {
        defer { transport = nil }
        hold.take()?.end()
        return transport
    }

    // MARK: Dispatching

    /// The connection lets dispatches pass until it asks for them.
    func holdBack() { ring.isOwing = true }

    /// Whether a connection would take the next dispatch at once.
    var hasRoom: Bool { transport != nil && !ring.isOwing }

    private func caughtUp() {
        ring.isOwing = false
        actor?.assumeIsolated { $0.stopWaitingForRoom() }
    }

    /// Returns the dispatch after `sequence`, for a connection that skipped it.
    func following(_ sequence: UInt64) -> FollowingDispatch {
        guard sequence < ring.lastSequence else {
            caughtUp()
            return .none
        }
        return ring.dispatch(after: sequence).map(FollowingDispatch.event) ?? .lost
    }

    func receive(_ event: StreamEvent) {
        if event.kind.mayNameSession { return receiveIfOwn(event) }
        guard wants(event) else { return }
        // A client that does not know this event would keep what was never stored (I5).
        if event.kind == .channelRollback, !request.takesRollbacks { return perform(.broken) }
        dispatch(event)
    }

    func receive(_ run: EventRun) {
        guard !run.hasRollback, isUnfiltered || run.events.allSatisfy(wants) else {
            for event in run.events { receive(event) }
            return
        }
        let first = ring.append(run)
        transport?.deliver(run, first: first)
    }

    private func wants(_ event: StreamEvent) -> Bool {
        if event.kind.isOfBadge { return watchList != nil }
        if let shard = request.shard, shard.count > 1 {
            if shard.index != 0, event.isOfDirectConversation { return false }
            // It comes by the bot's own stream, which every shard hears. Only one of them may run the command.
            if event.kind == .interactionCreate {
                return (try? JSON.parse(event.body))?["guild_id"]?.snowflakeValue.map(serves) ?? (shard.index == 0)
            }
        }
        return !identity.isBot || event.intents.isEmpty || !request.intents.isDisjoint(with: event.intents)
            || event.subject == userID
    }

    func checkMark(after ack: ReadAck) {
        guard uncheckedMarks.insert(ack.channelID).inserted else { return }
        let check = MarkCheck(ack, at: ring.lastSequence)
        actor?.assumeIsolated { $0.beginChecking(check) }
    }

    func hearsCrowd(of key: StreamKey) -> Bool {
        guard key.kind == .guild else { return true }
        if identity.isBot, request.intents.isDisjoint(with: [.guildPresences, .guildMembers]) { return false }
        return watchList == nil ? lazyMembers.hearsCrowd(of: key.id) : lazyMembers.shown == key.id
    }

    func takesSummaries(of key: StreamKey) -> Bool {
        key.kind == .guild && !identity.isBot && lazyMembers.guilds.contains(key.id)
    }

    /// The client shows this guild's members, in place of those it showed before.
    func showMembers(of guildID: GuildID) {
        for case let id? in [exchange(&lazyMembers.shown, with: guildID), guildID] {
            if let subscription = subscriptions[.guild(id)] { loop.registry.regroup(subscription) }
        }
    }

    func openGuild(_ id: GuildID) { actor?.assumeIsolated { $0.beginOpening(id) } }
    func confirmLoss(of id: GuildID) { actor?.assumeIsolated { $0.beginAskingAgain(id) } }
}
