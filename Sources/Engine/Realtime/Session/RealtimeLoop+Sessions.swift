import FluxCluster
import FluxCommands
import FluxCore
import NIOCore

/// Production's host for sessions. A completion that passes through other loops is `LoopConfined`, and is called on this one.
extension RealtimeLoop: SessionHost {
    var nodeID: NodeID { services.system.identity.id }
    var limits: SessionLimits { services.limits }
    var directory: SessionDirectory { services.sessions }
    var isDraining: Bool { services.isDraining }
    var unfinishedOpenings: Int { openings.unfinishedCount }
    var isGuildLoading: Bool { services.loadingGuilds.load(ordering: .relaxed) > 0 }

    func random() -> UInt64 { UInt64.random(in: 0...UInt64.max) }
    func index(of slot: Slot) -> Int { services.mesh.index(of: slot) }
    func run(on loop: Int, _ body: @escaping @Sendable (RealtimeLoop) -> Void) { services.run(on: loop, body) }

    func schedule(in milliseconds: Int64, _ work: @escaping () -> Void) {
        let work = onThisLoop { (_: Void) in work() }
        executor.eventLoop.scheduleTask(in: .milliseconds(milliseconds)) { work(()) }
    }

    /// Wraps a completion so that any thread may call it.
    func onThisLoop<Value: Sendable>(_ completion: @escaping (Value) -> Void) -> @Sendable (Value) -> Void {
        let (services, home, completion) = (services, index, LoopConfined(completion))
        return { value in services.run(on: home) { _ in completion.value(value) } }
    }

    func reaches(_ node: NodeID) -> Bool { services.system.reaches(node) }
    func isOver(_ node: NodeID) -> Bool { services.isOver(node) }
    func hasDied(_ node: NodeID) -> Bool { services.hasDied(node) }
    func isUnfit(_ node: NodeID) -> Bool { services.isUnfit(node) }
    func send(_ message: SessionMoveMessage, to peer: NodeID) -> Bool { services.moves.send(message, to: peer) }

    func locate(_ key: SessionKey, of userID: UserID, _ completion: @escaping (Result<NodeID?, CallError>) -> Void) {
        let finished = onThisLoop(completion)
        services.system.invoke(
            UserCalls.whereabouts, on: .user(userID), SessionRequest(session: key),
            replyOn: index, deadline: .milliseconds(Int64(SessionArrival.searching))
        ) { result in
            switch result {
            case .failure(.refused(let failure as APIError)) where failure.status == 404: finished(.success(nil))
            default: finished(result.map(\.node))
            }
        }
    }

    func unsubscribe(_ subscription: Subscription, on loop: Int) {
        services.run(on: loop) { [subscription = LoopConfined(subscription)] in $0.unsubscribe(subscription.value) }
    }

    func follow(_ key: StreamKey, as userID: UserID, _ completion: @escaping (StreamPosition?) -> Void) {
        let (services, home, finished) = (services, index, onThisLoop(completion))
        services.run(onLoopOf: key) { source in
            source.relays.whenReady(key) { isReady in
                guard isReady, let position = source.relays.position(of: key) else { return finished(nil) }
                guard key.kind == .guild else { return finished(position) }
                services.run(on: home) { loop in
                    loop.users.startWatching(key.id, as: userID) { isKnown in finished(isKnown ? position : nil) }
                }
            }
        }
    }

    func stopWatching(_ key: StreamKey, as userID: UserID) {
        if key.kind == .guild { users.stopWatching(key.id, as: userID) }
    }

    func makeSession(_ key: SessionKey, _ description: SessionDescription) -> Session {
        Session(.expected, key: key, identity: description.identity, request: description.request, loop: self)
    }

    /// Gives the session its actor, through which the cluster speaks to it.
    func activate(_ session: Session) {
        let address = ActorAddress(session: session.key, on: services.nodeID, loop: index, of: services.mesh)
        session.actor = services.system.host(at: address) { SessionActor(session, loop: self, system: services.system) }
    }

    func deactivate(_ session: Session) {
        guard let actor = session.actor.take() else { return }
        actor.assumeIsolated { $0.stopWaitingForRoom() }
        services.system.unhost(actor.id)
    }

    func report(_ report: SessionLife.Report, of session: Session) { users.report(report, of: session) }

    func save(_ session: Session, to state: inout SessionState) {
        (state.moves, state.presence) = (session.home?.moves ?? 0, session.presence)
        (state.acknowledgements, state.lazyMembers) = (session.acknowledgements, session.lazyMembers)
        state.memberRequests = session.members.requests
        state.unroutedSends = session.unroutedSends.flatMap { channel, sends in
            sends.map { SessionState.UnroutedSend(channelID: channel, ticket: $0.ticket, body: $0.body) }
        }
    }

    func restore(_ session: Session, from state: SessionState) {
        (session.home, session.presence) = (SessionHome(node: nodeID, moves: state.moves &+ 1), state.presence)
        (session.acknowledgements, session.lazyMembers) = (state.acknowledgements, state.lazyMembers)
    }

    func reopenRequests(of session: Session, _ state: SessionState) {
        for send in state.unroutedSends { sends.route(send, from: session) }
        for request in state.memberRequests { _ = requestMembers(request, for: session) }
    }

    func moveFailed(_ way: SessionArrival, resumable: Bool) {
        services.logger.debug(
            "a session does not come here",
            metadata: ["session": "\(way.key)", "holder": "\(way.holder?.description ?? "")", "again": "\(resumable)"])
    }
}
