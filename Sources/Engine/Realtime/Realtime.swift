import FluxCluster
import FluxCommands
import FluxCore
import FluxStore
import Logging
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix

/// One node's realtime engine: its actors, streams and sessions. What the gateway and the API speak to.
public final class Realtime: SessionService, Sendable {
    let services: RealtimeServices
    private let loops: [RealtimeLoop]
    let outboxSweep: OutboxSweep
    /// The loops' upkeep, once a second while the engine runs.
    private let upkeep = NIOLockedValueBox<[LoopTimer]>([])
    /// Renews the relays' leases while the engine runs (`WantedLeases`).
    private let leaseThread = NIOLockedValueBox<MultiThreadedEventLoopGroup?>(nil)
    /// Tells the clients to come back elsewhere, while the node drains or is cut off.
    private let drainTask = SingleTask()

    /// The engine's dependencies.
    public struct Foundations: Sendable {
        public var system: ClusterActorSystem
        public var mesh: LoopMesh
        public var database: Database
        public var identifiers: IdentifierSource
        public var logger: Logger

        public init(
            system: ClusterActorSystem, mesh: LoopMesh, database: Database, identifiers: IdentifierSource,
            logger: Logger
        ) {
            self.system = system
            self.mesh = mesh
            self.database = database
            self.identifiers = identifiers
            self.logger = logger
        }
    }

    /// The rings of this node's calls.
    public var pushQueue: PushQueue { services.pushQueue }
    public var lanes: LanePool { services.lanes }
    /// The messages whose links wait for previews; nil where those are off.
    public var previewQueue: PreviewQueue? { services.settings.previews }

    /// - Parameter makeLanes: makes the node's lanes, which hand what becomes of mutations to the handler they are given.
    public init(
        on foundations: Foundations, limits: SessionLimits = SessionLimits(), settings: RealtimeSettings,
        makeLanes: (@escaping LanePool.OutcomeHandler) throws -> LanePool
    ) rethrows {
        let mesh = foundations.mesh
        let lanes = try makeLanes { outcomes in
            var byLoop: [Int: [LaneOutcome]] = [:]
            for outcome in outcomes { byLoop[outcome.origin, default: []].append(outcome) }
            for (loop, outcomes) in byLoop {
                mesh.post(to: loop) { RealtimeLoop.current?.settle(outcomes) }
            }
        }
        let services = RealtimeServices(
            system: foundations.system, mesh: mesh, database: foundations.database, lanes: lanes,
            identifiers: foundations.identifiers, limits: limits, settings: settings, logger: foundations.logger)
        self.services = services
        loops = (0..<mesh.count).map { RealtimeLoop(index: $0, services: services) }
        outboxSweep = OutboxSweep(services)
    }

    public var measurements: RealtimeMeasurements { services.measurements }

    /// Begins to serve. A `ClusterNode` brings the slots.
    public func start() async throws {
        ActorRegistration.register(services)
        services.links.register()
        services.moves.register()
        services.rollCalls.register()
        services.voiceRelay.register()
        services.registerChangedAccounts()
        for loop in loops {
            try await loop.executor.eventLoop.submit { loop.install() }.get()
        }
        await services.system.start()
        let nextRenewal: @Sendable () -> NIODeadline = { [services] in
            // The sole member of a cluster has no leases.
            services.isSoleMember
                ? .nextSecond : .now() + .milliseconds(Int64(RelayLeases.renewalMilliseconds))
        }
        let reviews = loops.map { loop in
            LoopTimer(on: loop.executor.eventLoop, first: nextRenewal()) {
                loop.reviewLeases()
                return nextRenewal()
            }
        }
        let ticks = loops.map { loop in
            LoopTimer(on: loop.executor.eventLoop, first: .nextSecond) {
                loop.tick()
                return .nextSecond
            }
        }
        let thread = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        leaseThread.withLockedValue { $0 = thread }
        let renewals = LoopTimer(on: thread.next(), first: nextRenewal()) { [services] in
            services.links.renewLeases()
            return nextRenewal()
        }
        outboxSweep.start()
        upkeep.withLockedValue { $0 = ticks + reviews + [renewals] }
    }

    // MARK: Commands

    /// Carries out a command on a guild, wherever it lives; of one that does not exist yet, its founding.
    /// - Throws: `APIError`.
    public func perform(_ command: GuildCommand, on guild: GuildID) async throws(APIError) -> CommandReply {
        try await carryOut { try await self.services.guild(guild).perform(command) }
    }

    /// Carries out a command on a channel or DM.
    /// - Throws: `APIError`.
    public func perform(_ command: ChannelCommand, on channel: ChannelID) async throws(APIError) -> CommandReply {
        let tries = CommandRetries()
        do {
            return try await carryOut(tries) { try await self.services.channel(channel).perform(command) }
        } catch {
            if case .crosspost(.publish(let id)) = command.operation, error == .alreadyCrossposted, tries.isRepeat {
                return try await perform(ChannelCommand(caller: command.caller, operation: .message(id)), on: channel)
            }
            guard case .delete(let message) = command.operation, error == .unknownMessage, tries.isRepeat,
                await isDeleted(message, in: channel)
            else { throw error }
            // By its first try, or meanwhile by somebody else: it is as the caller wants it.
            return .nothing
        }
    }

    private func isDeleted(_ message: MessageID, in channel: ChannelID) async -> Bool {
        (try? await services.messages.stored(message, in: channel, guildID: nil))?.isDeleted == true
    }

    /// Carries out a command on the caller's own account.
    /// - Throws: `APIError`.
    public func perform(_ command: UserCommand) async throws(APIError) -> CommandReply {
        try await carryOut { try await self.services.user(command.caller.userID).perform(command) }
    }

    /// The guild of a channel; nil for a DM.
    /// - Throws: `APIError.unknownChannel`.
    public func guild(of channel: ChannelID) async throws(APIError) -> GuildID? {
        try await services.channels.locate(channel).guildID
    }

    /// The guild of a channel, if the node knows it without a query.
    package func knownGuild(of channel: ChannelID) -> GuildID? { services.channels.known(channel)?.guildID }

    /// Whether sends or openings are late, so that less important work should wait.
    package var needsRoom: Bool { services.needsRoom }

    /// Whether sessions open in such numbers that deliveries should be written in larger batches.
    package var isOpeningMany: Bool { services.isOpeningMany }

    /// A new id. - Throws: `APIError.notCommitted` at the reserved high-water.
    public func mintID() throws(APIError) -> Snowflake { try services.identifiers.next() }

    /// A new id above those of a forum's posts and, because mentions count by comparing them, of its guild's messages.
    public func mintPostID(in forum: ChannelID) async throws(APIError) -> Snowflake {
        let stored: FluxCore.Channel?
        do { stored = try await services.channelReads.batch([forum])[forum] } catch { throw .notCommitted }
        if let guildID = stored?.guildID {
            return try await carryOut(isIdempotent: true) {
                try await self.services.system.invoke(GuildCalls.mintID, on: .guild(guildID), Nothing())
            }
        }
        let last = stored?.lastMessageID
        try await services.reserveIdentifiers(above: last)
        return try services.identifiers.next(above: last)
    }

    /// Closes the sessions of a login that has ended, with 4004.
    public func loginEnded(_ loginID: LoginID, of userID: UserID) async throws(APIError) {
        try await carryOut(isIdempotent: true) { try await self.services.user(userID).loginEnded(loginID) }
    }

    /// Closes all sessions of a user whose credentials are void, with 4004.
    public func credentialsRevoked(of userID: UserID) async throws(APIError) {
        try await carryOut(isIdempotent: true) { try await self.services.user(userID).credentialsRevoked() }
    }

    /// Longer than a lane holds a change that it cannot commit, so that a caller always learns what became of it. A command that
    /// reaches no owner is answered earlier (`CallLimits.stallTime`).
    static let commandDeadline: TimeAmount = .seconds(60)

    private func carryOut<Value: Sendable>(
        _ tries: CommandRetries = CommandRetries(), isIdempotent: Bool = false,
        _ command: @Sendable () async throws -> Value
    ) async throws(APIError) -> Value {
        do {
            let options = CallOptions(
                deadline: Self.commandDeadline, isIdempotent: isIdempotent, onRepeat: tries.repeated)
            return try await CallOptions.$current.withValue(options) { try await command() }
        } catch let error as APIError {
            throw tries.refusal(for: error)
        } catch let error as CallError {
            throw APIError(error)
        } catch is CancellationError {
            throw .serviceUnavailable
        } catch {
            services.logger.error("a command failed: \(error)")
            throw .internalFailure
        }
    }

    // MARK: Sessions

    public func identify(
        _ request: IdentifyRequest, as identity: GatewayIdentity, over transport: any SessionTransport,
        completion: @escaping (Result<any SessionHandle, SessionRefusal>) -> Void
    ) {
        guard let loop = RealtimeLoop.current else { return completion(.failure(.close(.unknownError))) }
        loop.openings.identify(request, as: identity, over: transport, completion: completion)
    }

    public func resume(
        _ identifier: String, after sequence: UInt64, as identity: GatewayIdentity,
        over transport: any SessionTransport,
        completion: @escaping (Result<any SessionHandle, SessionRefusal>) -> Void
    ) {
        guard let loop = RealtimeLoop.current, let key = SessionKey(identifier) else {
            return completion(.failure(.invalidSession(resumable: false)))
        }
        loop.sessions.resume(
            key,
            for: ArrivingClient(
                sequence: max(sequence, ReadyBody.sequence), identity: identity, transport: transport,
                completion: completion))
    }

    /// Whether Postgres has lately refused a write for lack of disk space.
    public var isDiskFull: Bool { services.lanes.isDiskFull }

    /// Counts the objects that the engine holds right now, for the metrics.
    public func census() async -> RealtimeCensus {
        var census = RealtimeCensus()
        for loop in loops {
            let part = try? await loop.executor.eventLoop.submit { RealtimeCensus(loop) }.get()
            if let part { census.add(part) }
        }
        census.heldEventBytes = HeldEvents.bytes
        return census
    }

    /// Shows all people on this node the administrators' announcement. Null ends it.
    public func announce(_ announcement: JSON) {
        for loop in loops { loop.executor.eventLoop.execute { loop.sessions.announce(announcement) } }
    }

    // MARK: Stopping

    /// Takes no sessions and tells every client to come back elsewhere, `perSecond` of them a second on each loop. The sessions
    /// stay until other nodes have taken them: `ClusterNode.handSessionsOver`. Returns when all are told, by whoever began it, or the
    /// node takes clients again.
    /// - Parameter perSecond: nil spreads them over three seconds, at 200 to 1,000 a second. Clients that come closer together
    ///   than need be queue at the next node.
    public func drainSessions(perSecond: Int? = nil) async {
        await beginDraining(perSecond: perSecond).value
    }

    /// The same, without waiting for its end.
    @discardableResult
    func beginDraining(perSecond: Int? = nil) -> Task<Void, Never> {
        let perSecond = perSecond ?? min(max(200, services.sessions.count / 3), 1000)
        services.setDraining(true)
        return drainTask.begin { await self.reconnectAll(perSecond: perSecond) }
    }

    /// How many sessions each loop offers at a time.
    private static let offersAtOnce = 256
    /// How many bytes of dispatches may be moving. More could fill a link's queue, and a stream's next event would then end the link.
    private static let offeredBytes = LinkLimits().bulkQueue / 2

    /// Returns when other nodes have taken all sessions that are left here, or those have ended; or after a time.
    /// - Parameters:
    ///   - grace: how long the clients are given to come by themselves; then the nodes are offered what is left.
    ///   - takers: who may have them now.
    /// - Returns: how many are left.
    @discardableResult
    func awaitDepartures(
        atMost limit: Duration, offeringAfter grace: Duration, to takers: () async -> [NodeID]
    ) async -> Int {
        let begin = ContinuousClock.now
        while services.sessions.count > 0, ContinuousClock.now < begin + limit, !Task.isCancelled {
            if ContinuousClock.now >= begin + grace {
                let (nodes, bytes) = (await takers(), Self.offeredBytes / loops.count)
                for loop in loops {
                    services.run(on: loop.index) {
                        $0.departures.offer(to: nodes, atMost: Self.offersAtOnce, bytes: bytes)
                    }
                }
            }
            try? await Task.sleep(for: .milliseconds(20))
        }
        return services.sessions.count
    }

    /// Takes sessions again.
    func endDraining() {
        services.setDraining(false)
        cancelDrainIfOver()
    }

    /// The node is cut off from others: it tells every client to come back elsewhere, and takes no new session until
    /// `takeClientsAgain`.
    func sendClientsAway() {
        services.setApart(true)
        drainTask.begin { await self.reconnectAll(perSecond: 1000) }
    }

    /// The node is no longer cut off.
    func takeClientsAgain() {
        services.setApart(false)
        cancelDrainIfOver()
    }

    /// One of the two reasons is over; the other may still hold.
    private func cancelDrainIfOver() {
        if !services.isDraining { drainTask.cancel() }
    }

    private func reconnectAll(perSecond: Int) async {
        let services = services
        // Small portions, because the clients of one portion wait for each other at the next node.
        let least = min(perSecond, 10)
        var previous = ContinuousClock.now
        for loop in loops {
            while !Task.isCancelled {
                // An overloaded loop has few turns, and must keep the rate all the same.
                let due = Int((.now - exchange(&previous, with: .now)) * perSecond / .seconds(1))
                let portion = min(max(least, due), perSecond)
                let round = loop.executor.eventLoop.submit {
                    // Asked on the loop: who comes once the node takes clients again is told nothing.
                    services.isDraining ? loop.sessions.reconnectAll(atMost: portion) : 0
                }
                guard let told = try? await round.get(), told == portion else { break }
                try? await Task.sleep(for: .seconds(least) / perSecond)
            }
        }
    }

    /// Commits all that is decided, gives the slots back, and stops. Nothing is accepted any more.
    public func stop() async {
        await outboxSweep.stop()
        await drainTask.stop()
        for task in upkeep.withLockedValue({ $0 }) { task.cancel() }
        try? await leaseThread.withLockedValue({ $0.take() })?.shutdownGracefully()
        await services.lanes.drain()
        await services.system.stop()
    }
}
