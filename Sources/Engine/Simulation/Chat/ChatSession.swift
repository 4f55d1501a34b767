import FluxCommands
import FluxCore
import FluxRealtime

/// A simulated session. Production's `LoopSessions` runs its life, and this models how `SessionActor` opens it.
final class ChatSession: HostedSession {
    let key: SessionKey
    let identity: GatewayIdentity
    let request = IdentifyRequest(intents: [], largeThreshold: 50, shard: nil, presence: nil)
    var loginID: LoginID?
    let watchList: WatchList?
    @exclusivity(unchecked) unowned(unsafe) var loop: ChatLoop
    @exclusivity(unchecked) var life: SessionLife
    @exclusivity(unchecked) var ring: ReplayRing
    @exclusivity(unchecked) var connection: ChatConnection?
    var subscriptions: [StreamKey: Subscription] = [:]
    var unavailableGuilds: Set<GuildID> = []
    var unconfirmedLosses: Set<GuildID> = []
    var uncheckedMarks: Set<ChannelID> { [] }
    /// The user's joins and leaves that wait while the session opens or moves.
    var news: [StreamControl] = []

    init(_ life: SessionLife, key: SessionKey, of client: ChatClient, on loop: ChatLoop) {
        (self.life, self.key, self.loop, identity) = (life, key, loop, client.identity)
        watchList = client.watch.map { WatchList(life.isOpening ? $0.wanted : []) }
        ring = ReplayRing(maximumCount: loop.world.configuration.replayEvents, maximumCost: 1 << 20)
        loop.node.sessions.append(self)
    }

    var node: ChatNode { loop.node }
    var world: ChatWorld { loop.world }
    var transport: (any SessionTransport)? { connection }
    /// Whether its node is the one that serves it.
    var isServed: Bool { node.isRunning && (life.isSettled || life.phase == .switchingLoops) }

    func attach(_ arriving: ArrivingClient) {
        guard let connection = arriving.transport as? ChatConnection else { return }
        self.connection = connection
        connection.resumedAt = ring.lastSequence + 1
        if connection.client.isOn(connection.number) {
            connection.client.session = self
        } else {
            world.after(world.milliseconds(0.1...5), on: node) { [self] in lose(connection.number) }
        }
        guard world.bug == .deliveredTwiceAfterResume, let missed = ring.dispatches(after: arriving.sequence) else {
            return
        }
        world.atEndOfTurn { [self] in for dispatch in missed { receive(dispatch.event) } }
    }

    func releaseTransport() -> (any SessionTransport)? { connection.take() }

    /// The node notices that a connection is gone.
    func lose(_ number: Int) { if connection?.number == number { loop.sessions.detach(self) } }

    func receive(_ event: StreamEvent) {
        guard !life.hasEnded else { return }
        checkMayBeSeen(event)
        checkBadgeMayBeSeen(event)
        let sequence = ring.append(event)
        connection?.deliver(event, sequence: sequence)
    }

    // MARK: Opening

    /// Subscribes first, then takes the snapshots, then READY, then what came meanwhile (I6).
    func open() {
        let isWrong = world.bug == .snapshotBeforeRegistering
        let guilds = guilds
        if !isWrong { for guild in guilds { subscribe(to: guild.key) } }
        subscribe(to: .user(userID))
        takeAll(guilds) { [self] snapshots in
            guard life.isOpening else {
                if let snapshots { stopWatching(snapshots.guilds) }
                return
            }
            guard let snapshots else { return loop.sessions.end(self, with: .unknownError) }
            if isWrong { for guild in guilds where snapshots.guilds[guild.id] != nil { subscribe(to: guild.key) } }
            loop.sessions.handle(.announced, in: self)
            loop.sessions.handle(.ready, in: self)
            loop.arrivals.admission.opened()
            let sequence = ring.append(StreamEvent(kind: .ready, body: []))
            if let connection { connection.client.hear(connection.number) { $0.opened(snapshots, sequence: sequence) } }
            setNotifications(connection?.client.watch)
            // Production begins with the user's stream. That matters only to a session that follows its acks.
            if watchList != nil { followUser(from: snapshots) }
            for guild in guilds {
                guard let subscription = subscriptions[guild.key] else { continue }
                if let snapshot = snapshots.guilds[guild.id] {
                    follow(subscription, from: snapshot, snapshots.badges, .withReady(tailHeads: [:]))
                } else {
                    openLater(guild, subscription)
                }
            }
            if watchList == nil { followUser(from: snapshots) }
            hearNews()
        }
    }

    private func followUser(from snapshot: ReadySnapshot) {
        guard let subscription = subscriptions[.user(userID)] else { return }
        loop.registry.becomeLive(subscription, at: snapshot.user.position, visibility: nil)
    }

    private func takeAll(_ guilds: [ChatGuild], _ completion: @escaping (ReadySnapshot?) -> Void) {
        guard watchList == nil else { return takeUserFirst(guilds, completion) }
        take(guilds[...], [:]) { [self] guilds in
            guard let guilds else { return completion(nil) }
            takeUser { [self] user in
                if user == nil { stopWatching(guilds) }
                completion(user.map { ReadySnapshot(guilds: guilds, user: $0) })
            }
        }
    }

    /// Production's order, on which the mention counts of a watching session rely.
    private func takeUserFirst(_ guilds: [ChatGuild], _ completion: @escaping (ReadySnapshot?) -> Void) {
        takeUser { [self] user in
            guard let user else { return completion(nil) }
            take(guilds[...], [:]) { [self] guilds in
                guard let guilds else { return completion(nil) }
                countBadges(in: guilds) { [self] badges in
                    if badges == nil { stopWatching(guilds) }
                    completion(badges.map { ReadySnapshot(guilds: guilds, user: user, badges: $0) })
                }
            }
        }
    }

    private func takeUser(_ completion: @escaping (UserSnapshot?) -> Void) {
        let userID = userID
        node.relays.whenReady(.user(userID)) { [self] isReady in
            guard isReady, life.isOpening else { return completion(nil) }
            node.call(Slot(of: userID), deadline: .seconds(5)) {
                (owner: ChatNode, respond: @escaping (UserSnapshot?) -> Void) in
                owner.user(userID) { owner in
                    guard let owner else { return respond(nil) }
                    owner.open(respond)
                }
            } _: {
                completion($0)
            }
        }
    }

    private func stopWatching(_ snapshots: [GuildID: GuildSnapshot]) {
        for guild in world.guilds where snapshots[guild.id] != nil { loop.stopWatching(guild.key, as: userID) }
    }

    private func take(
        _ guilds: ArraySlice<ChatGuild>, _ snapshots: [GuildID: GuildSnapshot],
        _ completion: @escaping ([GuildID: GuildSnapshot]?) -> Void
    ) {
        guard let guild = guilds.first else { return completion(snapshots) }
        let ask = { [self] in
            guard life.isOpening else { return }
            self.ask(guild) { [self] answer in
                switch answer {
                case nil: completion(nil)
                case .refused?: take(guilds.dropFirst(), snapshots, completion)
                case .opened(let snapshot)?:
                    take(guilds.dropFirst(), snapshots.merging([guild.id: snapshot]) { $1 }, completion)
                }
            }
        }
        guard world.bug != .snapshotBeforeRegistering else { return ask() }
        node.relays.whenReady(guild.key) { isReady in isReady ? ask() : completion(nil) }
    }
}

/// The state that a client receives when its session opens.
struct ReadySnapshot {
    let guilds: [GuildID: GuildSnapshot]
    var user: UserSnapshot
    var badges: OpeningBadges?

    /// Where a channel stands, as far as this says.
    func head(of channel: ChannelID) -> (sequence: SequenceNumber, epoch: Epoch) {
        if let direct = user.heads[channel] { return (direct.lastSequence, direct.epoch) }
        let head = guilds.values.lazy.compactMap { $0.heads[channel] }.first
        return (head?.sequence ?? 0, head?.epoch ?? 0)
    }
}
