import FluxCluster
import FluxCore
import FluxStore
import NIOCore
import NIOPosix

/// Everything of the engine that belongs to one event loop: the subscribers, relays and sessions there, and the actors' access to
/// their lanes.
///
/// `@unchecked Sendable` is sound because only the loop touches it: it is reached through `RealtimeServices.run(on:)`, through
/// `RealtimeLoop.current`, and by the actors and sessions of the loop. `verify` stops a process that breaks this.
final class RealtimeLoop: @unchecked Sendable {
    private static let thread = ThreadSpecificVariable<RealtimeLoop>()

    /// The engine's part of the event loop that the caller runs on; nil elsewhere.
    static var current: RealtimeLoop? { thread.currentValue }

    /// The engine's part of the loop that an activation runs on.
    static func requireCurrent() throws(APIError) -> RealtimeLoop {
        guard let current else { throw .internalFailure }
        return current
    }

    let index: Int
    let services: RealtimeServices
    let executor: LoopExecutor
    let registry = SubscriptionRegistry()
    /// Changes that wait until other nodes have applied them.
    var confirmations = PendingConfirmations<StreamHead>()
    private(set) lazy var sessions = LoopSessions(host: self)
    private(set) lazy var openings = LoopOpenings(loop: self)
    private(set) lazy var users = SessionAnnouncer(loop: self)
    private(set) lazy var load = LoopLoad(loop: self)
    private(set) lazy var sends = SendRouter(loop: self)
    private(set) lazy var registrations = LoopRegistrations(loop: self)
    private(set) lazy var guildOpenings = LoopGuildOpenings(loop: self)
    private(set) lazy var arrivals = LoopArrivals(host: self)
    private(set) lazy var departures = LoopDepartures(host: self)
    private(set) lazy var rollCall = RollCall(loop: self)
    private(set) lazy var voice = LoopVoice(loop: self)
    private(set) lazy var gainedSlots = GainedSlots(loop: self)
    private(set) lazy var memberLists = LoopMemberLists(loop: self)
    /// The channels' read caches, each as the function that clears it.
    lazy var readCaches = ReadCacheBudget<() -> Void>(limit: ReadCacheBudget<Void>.nodeBytes / services.mesh.count)
    /// The streams whose owner lives on this loop, and where each stands.
    private var positions: [StreamKey: StreamPosition] = [:]
    /// The users whose actor is active on this loop.
    var userActors: [UserID: UserActor] = [:]
    /// The conversations whose channel is active on this loop.
    var directs: [ChannelID: DirectConversation] = [:]
    /// The guilds whose actor is active on this loop.
    var guilds: [GuildID: GuildHome] = [:]
    /// How many channels of each guild are active on this loop.
    private var activeChannels: [GuildID: Int] = [:]
    /// The queue of senders that wait for room in a lane.
    let gate: LaneGate
    private var settlements: [MutationID: Settlement] = [:]
    private var nextMutation: UInt64 = 0
    /// By slot: how many changes have no fate yet.
    private var unsettled = [Int32](repeating: 0, count: Slot.count)
    private var whenSettled: [Slot: () -> Void] = [:]

    /// The slots that have got another owner since the last tick.
    private var movedSlots: Set<Slot> = []
    /// How often the actors were told of moved slots. One that was still loading has missed that.
    private(set) var slotMoves = 0
    /// The nodes to which a link has broken, until it is back.
    var lostLinks: Set<NodeID> = []
    private var ticks = 0
    /// A stream whose owner has lost sight of this node is silent for so many seconds at most.
    private static let ticksBetweenClaims = 5
    private static let movedEventCacheTicks = 5

    private struct Settlement {
        let slot: Slot
        let epoch: Epoch
        let trace: RequestTrace?
        let completion: (LaneOutcome.Result) -> Void
    }

    init(index: Int, services: RealtimeServices) {
        self.index = index
        self.services = services
        executor = services.mesh.executors[index]
        gate = LaneGate(lanes: services.lanes.count)
    }

    /// The relays of the streams whose slots are pinned to this loop.
    private(set) lazy var relays = RelayHub(
        loopCount: services.mesh.count, node: services.system.identity.id,
        ways: RelayHub.Ways(
            // Before what is posted to other loops leaves, so that all of it crosses in one hop.
            atEndOfTurn: { [services] work in services.mesh.atEndOfTurn(.relay, work) },
            handOver: { [mesh = services.mesh] loop, events in
                mesh.postDeferrable(to: loop) { RealtimeLoop.current?.registry.deliver(events) }
            },
            breakOff: { [services] loop, key in services.run(on: loop) { $0.registry.breakStream(key) } },
            succeed: { [services] loop, key, succession in
                services.run(on: loop) { $0.registry.succeed(key, succession) }
            },
            whenWritten: { [mesh = services.mesh, index] loop, completion in
                mesh.post(to: loop) {
                    // Events that the loop received earlier are written by the end of its turn.
                    mesh.atEndOfTurn { mesh.post(to: index) { completion() } }
                }
            },
            send: { [services] peer, events in services.links.send(events, to: peer) },
            register: { [unowned self] key, relay in self.registrations.register(relay, of: key) },
            unregister: { [services] owner, key, registration in
                services.links.sendEnd(of: key, registration: registration, to: owner)
            },
            sendAway: { [services] peers, key in for peer in peers { services.links.sendAway([key], to: peer) } },
            isHome: { [services] slot in services.system.owns(slot) }))

    /// Makes this the engine's part of the loop it runs on. Called once, on the loop.
    func install() {
        verify()
        Self.thread.currentValue = self
        registry.watching.recounts.onWork = { [unowned self] in recountMentions() }
        registry.watching.recounts.checkAccess = { [unowned self] in checkAccess($0, $1) }
    }

    func verify() { executor.eventLoop.preconditionInEventLoop() }

    // MARK: Subscribing

    func subscribe(_ subscriber: any StreamSubscriber, to key: StreamKey) -> Subscription {
        let (subscription, isFirst) = registry.register(subscriber, to: key)
        if isFirst {
            let index = index
            services.run(onLoopOf: key) { home in
                home.relays.subscribe(loop: index, to: key, at: home.now, position: home.positions[key])
            }
        }
        return subscription
    }

    func unsubscribe(_ subscription: Subscription) {
        guard registry.remove(subscription) else { return }
        let (key, index) = (subscription.key, index)
        services.run(onLoopOf: key) { home in home.relays.unsubscribe(loop: index, from: key, at: home.now) }
    }

    /// Returns when every later event of the stream is certain to reach its subscribers on this loop, so that a snapshot may
    /// be taken (I6); false if the owner of the stream cannot be reached now, or by the deadline. Callable from every task.
    nonisolated(nonsending) func isFollowed(_ key: StreamKey, until deadline: UInt64 = .max) async -> Bool {
        let (services, here) = (services, index)
        return await withCheckedContinuation { continuation in
            // By way of this loop, behind the registration that it has posted to the stream's: a call to the owner that came
            // from elsewhere could overtake that, and what happens between the two would reach nobody.
            services.run(on: here) { _ in
                services.run(onLoopOf: key) { home in
                    func finish(_ isReady: Bool) {
                        services.run(on: here) { _ in continuation.resume(returning: isReady) }
                    }
                    guard home.now < deadline else { return finish(home.relays.position(of: key) != nil) }
                    home.relays.whenReady(key, until: deadline, finish)
                }
            }
        }
    }

    // MARK: Publishing

    /// Begins a stream whose owner was activated on this loop.
    func beginStream(_ key: StreamKey, epoch: Epoch) -> StreamPublisher {
        let publisher = StreamPublisher(key: key, epoch: epoch, at: services.clock.milliseconds)
        positions[key] = publisher.position
        relays.streamBegan(key, at: publisher.position, now: now)
        return publisher
    }

    /// Its owner left the loop. - Parameter view: what its listeners have seen.
    func endStream(_ key: StreamKey, _ view: RelayView, _ reason: DeactivationReason) {
        positions[key] = nil
        // One that was idle is made again here.
        if reason != .idle { relays.ownerLeft(key, view, at: now) }
    }

    /// What the stream's listeners have seen; nil unless its owner is active on this loop.
    func view(of key: StreamKey) -> RelayView? {
        switch key.kind {
        case .guild: guilds[key.id]?.view
        case .user: userActors[key.id]?.assumeIsolated { $0.view }
        }
    }

    func publish(_ event: StreamEvent, of key: StreamKey) {
        positions[key] = event.position
        services.measurements.published()
        relays.publish(event, of: key)
    }

    /// Returns when no session anywhere shows the stream as it was before what has been published up to now: every relay has
    /// applied it, or may not deliver any more (I7).
    func confirm(
        _ key: StreamKey, upTo position: StreamPosition, isolation: isolated (any Actor)? = #isolation
    ) async {
        verify()
        await withCheckedContinuation { continuation in
            relays.confirm(key) { continuation.resume() }
        }
        let peers = Set(relays.peers(of: key).filter(services.links.mayDeliver))
        guard !peers.isEmpty else { return }
        relays.flushPeers()
        await withCheckedContinuation { continuation in
            let head = StreamHead(key: key, position: position)
            let ticket = confirmations.begin(head, peers: peers) { continuation.resume() }
            for peer in peers { services.links.askToConfirm(head, ticket: ticket, peer: peer) }
        }
    }

    /// The streams of a slot whose owners live on this loop, and where each stands.
    func streams(of slot: Slot) -> [StreamKey: StreamPosition] { positions.filter { $0.key.slot == slot } }

    var now: UInt64 { services.clock.milliseconds }

    // MARK: Committing

    /// Hands a change to the slot's lane; `completion` is called on this loop with its fate.
    /// - Throws: `.overloaded` at the lane's bound; nothing was accepted then.
    func commit(
        _ change: Change, slot: Slot, epoch: Epoch, completion: @escaping (LaneOutcome.Result) -> Void
    ) throws(StoreError) {
        verify()
        nextMutation += 1
        let id = MutationID(nextMutation << 8 | UInt64(index))
        let trace = RequestTrace.current
        settlements[id] = Settlement(slot: slot, epoch: epoch, trace: trace, completion: completion)
        var mutation = Mutation(id: id, slot: slot, epoch: epoch, origin: index, change: change)
        mutation.request = trace?.id
        do {
            try services.lanes.append(mutation)
        } catch {
            settlements[id] = nil
            throw error
        }
        trace?.begin(.postgres)
        unsettled[Int(slot.rawValue)] += 1
    }

    /// As above for actors of this loop; waits while the lane is full. What finds no room for too long counts as withdrawn.
    func commit(
        _ change: Change, slot: Slot, epoch: Epoch, isolation: isolated (any Actor)? = #isolation
    ) async -> LaneOutcome.Result {
        let begun = now
        while true {
            if isLaneFull(of: slot), !(await roomForCommit(slot, since: begun)) { return .withdrawn }
            let result: LaneOutcome.Result? = await withCheckedContinuation { continuation in
                do {
                    try commit(change, slot: slot, epoch: epoch) { continuation.resume(returning: $0) }
                } catch StoreError.overloaded {
                    continuation.resume(returning: nil)
                } catch {
                    continuation.resume(returning: .withdrawn)
                }
            }
            if let result { return result }
            guard await roomForCommit(slot, since: begun) else { return .withdrawn }
        }
    }

    /// Waits until the lane of a slot, which was full, may have room. - Returns: false if that takes too long.
    /// - Parameter begun: when the caller first tried, so that its waits share one timeout.
    func roomForCommit(_ slot: Slot, since begun: UInt64, isolation: isolated (any Actor)? = #isolation) async -> Bool {
        verify()
        guard now < begun + LaneGate.timeoutMilliseconds else { return false }
        let trace = RequestTrace.current
        trace?.begin(.postgres)
        defer { trace?.end(.postgres) }
        return await withCheckedContinuation { continuation in
            let isWaiting = gate.wait(forLane: services.lanes.lane(of: slot), at: begun) {
                continuation.resume(returning: true)
            } giveUp: {
                continuation.resume(returning: false)
            }
            if !isWaiting { continuation.resume(returning: false) }
        }
    }

    /// Whether what wants to write through a slot's lane now has to wait.
    func isLaneFull(of slot: Slot) -> Bool { gate.isClosed(lane: services.lanes.lane(of: slot)) }

    /// Calls one of the two, once: when the lane may have room, or when it has taken too long.
    /// - Returns: false, without effect, if too many wait.
    func waitForLane(of slot: Slot, proceed: @escaping () -> Void, giveUp: @escaping () -> Void) -> Bool {
        verify()
        return gate.wait(forLane: services.lanes.lane(of: slot), at: now, proceed: proceed, giveUp: giveUp)
    }

    /// Handles the outcomes that a lane reports for this loop's changes.
    func settle(_ outcomes: [LaneOutcome]) {
        var lost: [Slot: Epoch] = [:]
        for outcome in outcomes {
            guard let settlement = settlements.removeValue(forKey: outcome.id) else { continue }
            settlement.trace?.end(.postgres)
            settlement.completion(outcome.result)
            if outcome.result == .lost {
                lost[settlement.slot] = max(lost[settlement.slot] ?? 0, settlement.epoch)
            }
            unsettled[Int(settlement.slot.rawValue)] -= 1
            if !whenSettled.isEmpty { tellIfSettled(settlement.slot) }
        }
        gate.open()
        guard !lost.isEmpty else { return }
        // The lane is the first to hear that another node has taken a slot. What its actors hold here is not to be trusted from
        // now on (I9): it may contain what was never committed.
        let (system, slots) = (services.system, lost)
        Task { await system.lost(slots) }
    }

    /// Calls back on this loop when everything that was decided for the slot has its fate, what followed from that included.
    /// A later call for the same slot takes the place of this one.
    func whenSettled(_ slot: Slot, _ completion: @escaping () -> Void) {
        services.lanes.hasten(slot)
        whenSettled[slot] = completion
        tellIfSettled(slot)
    }

    private func tellIfSettled(_ slot: Slot) {
        guard unsettled[Int(slot.rawValue)] == 0 else { return }
        whenSettled.removeValue(forKey: slot)?()
    }

    // MARK: Guilds and their channels

    func channelActivated(in guild: GuildID) { activeChannels[guild, default: 0] += 1 }

    func channelDeactivated(in guild: GuildID) {
        guard let count = activeChannels[guild] else { return }
        activeChannels[guild] = count > 1 ? count - 1 : nil
    }

    func hasActiveChannels(of guild: GuildID) -> Bool { activeChannels[guild] != nil }

    // MARK: Upkeep

    /// These slots have other owners. What that means for people and their conversations is looked at with the next tick: slots come
    /// by the dozen.
    func slotsMoved(_ slots: Set<Slot>) { movedSlots.formUnion(slots) }

    private func tellOfMovedSlots() {
        // A broken link loses presences and receipts as an owner's death does.
        for node in lostLinks where services.system.reaches(node) {
            lostLinks.remove(node)
            movedSlots.formUnion(Slot.all.filter { services.system.assignment(of: $0).node == node })
        }
        guard !movedSlots.isEmpty else { return }
        let slots = movedSlots
        movedSlots = []
        slotMoves += 1
        for user in userActors.values { user.assumeIsolated { $0.slotsMoved(slots) } }
        for direct in directs.values { direct.slotsMoved(slots) }
        for guild in guilds.values {
            guild.presenceQuestions.slotsMoved(slots)
            guild.watchGuests(in: slots)
        }
    }

    /// Once a second.
    func tick() {
        openings.sweep(at: now)
        sessions.sweep(at: now)
        guildOpenings.expire(at: now)
        arrivals.sweep(at: now)
        relays.sweep(at: now, mayDeliver: services.links.mayDeliver)
        rollCall.sweep()
        voice.tick()
        gainedSlots.tick()
        memberLists.tick()
        for clear in readCaches.expire(at: now) { clear() }
        if index == 0 { services.pageCopies.withLockedValue { [now] in $0.expire(at: now) } }
        tellOfMovedSlots()
        gate.expire(at: now)
        gate.open()
        for (peer, heads) in relays.takeHeads() { _ = services.links.send(heads, to: peer) }
        ticks &+= 1
        if ticks % Self.ticksBetweenClaims == 0 {
            for (owner, claims) in relays.claims { services.links.send(claims, to: owner) }
        }
        if index == 0, ticks % Self.movedEventCacheTicks == 0 { services.moves.clearCache() }
        if HeldEvents.bytes > services.limits.heldEventBytes {
            services.moves.clearCache()
            sessions.shedReplay()
            relays.shed()
        }
    }

    /// Twice a second.
    func reviewLeases() {
        services.links.wantLeases(from: relays.owners, for: index)
        for resume in confirmations.release(where: { !services.links.mayDeliver($0) }) { resume() }
        for (ticket, entry) in confirmations.outstanding {
            for peer in entry.peers {
                services.links.askToConfirm(entry.subject, ticket: ticket, peer: peer)
            }
        }
    }
}
