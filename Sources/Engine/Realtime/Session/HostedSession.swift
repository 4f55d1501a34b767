import FluxCommands
import FluxCore

/// A session as its loop sees it. Production and the simulator add how it gets its snapshots and what its client may ask.
package protocol HostedSession: StreamSubscriber {
    associatedtype Host: SessionHost where Host.Session == Self

    var key: SessionKey { get }
    var identity: GatewayIdentity { get }
    var request: IdentifyRequest { get }
    /// The login that has opened or last resumed the session. Its end closes it.
    var loginID: LoginID? { get set }
    var loop: Host { get set }
    /// Only `LoopSessions.handle` changes it.
    var life: SessionLife { get set }
    var ring: ReplayRing { get set }
    var transport: (any SessionTransport)? { get }
    var subscriptions: [StreamKey: Subscription] { get set }
    /// Guilds that READY called unavailable and that the client has not been shown since.
    var unavailableGuilds: Set<GuildID> { get set }
    /// Guilds that the client was told are gone, which their present owner has not confirmed yet.
    var unconfirmedLosses: Set<GuildID> { get set }
    /// The channels with a running `MarkCheck`. The session cannot move while there are any.
    var uncheckedMarks: Set<ChannelID> { get }

    /// Takes the client's connection, and tells the client so.
    func attach(_ client: ArrivingClient)
    /// Lets go of the connection, which from here on hears nothing of this session.
    func releaseTransport() -> (any SessionTransport)?
    /// Fetches the snapshot of a guild that the session has subscribed to.
    func openGuild(_ id: GuildID)
    /// Asks a guild's owner about one of the `unconfirmedLosses`.
    func confirmLoss(of id: GuildID)
}

extension HostedSession {
    package var userID: UserID { identity.userID }

    /// Sends one dispatch and keeps it for a resume.
    package func dispatch(_ event: StreamEvent) {
        let run = EventRun([event])
        let sequence = ring.append(run)
        transport?.deliver(run, first: sequence)
    }

    /// Begins to buffer the events of a stream; does nothing if the session has it already.
    @discardableResult
    package func subscribe(to key: StreamKey) -> Subscription? {
        assert(life.phase != .switchingLoops)
        guard !life.hasEnded, subscriptions[key] == nil else { return nil }
        let subscription = loop.subscribe(self, to: key)
        subscriptions[key] = subscription
        return subscription
    }

    func unsubscribe(from key: StreamKey) {
        if let subscription = subscriptions.removeValue(forKey: key) { loop.unsubscribe(subscription) }
    }

    package func subscriptionEnded(_ key: StreamKey, isUnconfirmed: Bool) {
        unsubscribe(from: key)
        guard isUnconfirmed, key.kind == .guild else { return }
        unconfirmedLosses.insert(key.id)
        confirmLoss(of: key.id)
    }

    package func subscriptionBroken(_ key: StreamKey) { perform(.broken) }

    package func perform(_ control: StreamControl) {
        switch control {
        case .guildJoined(let guildID): joinGuild(guildID)
        case .guildLeft(let guildID): leaveGuild(guildID)
        case .loginEnded(let loginID):
            if self.loginID == loginID { loop.sessions.end(self, with: .authenticationFailed) }
        case .credentialsRevoked: loop.sessions.end(self, with: .authenticationFailed)
        // A gap cannot be mended by the client: it has to begin anew (I6).
        case .broken: loop.sessions.end(self, with: .unknownError)
        case .access, .forgotten, .memberRemoved, .streamEnded: break
        }
    }

    func joinGuild(_ guildID: GuildID) {
        unconfirmedLosses.remove(guildID)
        if serves(guildID), subscribe(to: .guild(guildID)) != nil { openGuild(guildID) }
    }

    /// The guild's own stream says so first, as long as its owner lives; who has heard it there is not subscribed any more.
    package func leaveGuild(_ guildID: GuildID) {
        let wasTold = unconfirmedLosses.remove(guildID) != nil
        guard subscriptions[.guild(guildID)] != nil else { return }
        unsubscribe(from: .guild(guildID))
        unavailableGuilds.remove(guildID)
        guard !wasTold else { return }
        dispatch(StreamEvent(kind: .guildDelete, body: (["id": JSON(guildID)] as JSON).encoded(), intents: .guilds))
    }

    /// Whether the guild's events are for this session: of a sharded bot each session has some of the guilds, and the first one
    /// what belongs to none.
    func serves(_ guildID: GuildID) -> Bool {
        guard let shard = request.shard else { return true }
        return (guildID.rawValue >> 22) % UInt64(shard.count) == UInt64(shard.index)
    }

    /// Where the session stands in each stream. They are sorted, so that a simulated run repeats.
    var places: [SessionState.Place] {
        var places = subscriptions.values.map {
            SessionState.Place(key: $0.key, position: loop.registry.position(of: $0), visibility: $0.visibility)
        }
        places.sort { $0.key.id < $1.key.id }
        return places
    }

    var summary: SessionDescription {
        SessionDescription(
            identity: GatewayIdentity(userID: userID, isBot: identity.isBot, loginID: loginID), request: request,
            streams: places.filter { $0.position != nil }.map(\.key))
    }

    /// Takes over what it watched on another loop or node, once it has subscribed here.
    func restore(_ watch: WatchState?) {
        if let watch, let watchList { loop.registry.watching.restore(watch, into: watchList) }
    }
}
