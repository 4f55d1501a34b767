import FluxCluster
import FluxCore
import NIOCore

/// Asks the owners of streams on behalf of one loop's relays: the shell around `RegistrationQueue`. Confined to its loop.
final class LoopRegistrations {
    /// How long a relay waits before it asks an owner again that could not answer.
    private static let backoff: TimeAmount = .milliseconds(500)
    /// How often the queue is looked at while streams wait.
    private static let retryInterval: TimeAmount = .milliseconds(100)
    /// A guild's new owner may be slow, and a retry would make it read all listeners and its channels' logs again.
    private static let returningTimeout: TimeAmount = .milliseconds(Int64(ClientTimeout.answer))

    /// The sessions of this node that listen to a stream.
    private struct Listeners {
        var users: [UserID] = []
        var hearPresences = false
    }

    private unowned let loop: RealtimeLoop
    private let services: RealtimeServices
    private var queue = RegistrationQueue(places: 32, timeout: 250)
    private var isRetryDue = false

    init(loop: RealtimeLoop) {
        self.loop = loop
        services = loop.services
    }

    /// Asks the owner of a stream to send it on from where the relay stands.
    func register(_ relay: Relay, of key: StreamKey) {
        guard relay.position != nil else {
            // Nobody has been shown anything by a new relay. The session that made it has had its turn in `OpeningQueue`.
            return ask(key, relay.registration, nil, relay.view, listeners: Listeners())
        }
        queue.enqueue(key)
        askNext()
    }

    private func askNext() {
        // Thousands of loading users would take the processor from the guild that a dead node's clients wait for.
        queue.holdUsers(loop.arrivals.strandedCount > 0 && loop.isGuildLoading, at: loop.now)
        while let key = queue.next(at: loop.now, { [loop] in Self.prospect(of: $0, on: loop) }) {
            guard let relay = loop.relays.returning(key) else { continue }
            let (registration, position, view) = (relay.registration, relay.position, relay.view)
            gatherListeners(of: key, loops: relay.loops) { loop, listeners in
                loop.registrations.ask(key, registration, position, view, listeners: listeners)
            }
        }
        guard queue.hasWaiting, !isRetryDue else { return }
        isRetryDue = true
        loop.executor.eventLoop.scheduleTask(in: Self.retryInterval) { [weak loop] in loop?.registrations.retry() }
    }

    private func retry() {
        isRetryDue = false
        queue.retry(at: loop.now)
        askNext()
    }

    private static func prospect(of key: StreamKey, on loop: RealtimeLoop) -> RegistrationQueue.Prospect {
        guard loop.relays.returning(key) != nil else { return .settled }
        // Whoever waits for the relay learns from the call's failure that the stream cannot be had.
        return loop.relays.isAwaited(key) || reachesOwner(of: key, on: loop) ? .reachable : .unreachable
    }

    private static func reachesOwner(of key: StreamKey, on loop: RealtimeLoop) -> Bool {
        let system = loop.services.system
        return system.assignment(of: key.slot).node.map(system.reaches) == true
    }

    private func finished(_ key: StreamKey) {
        queue.finished(key)
        askNext()
    }

    private func ask(
        _ key: StreamKey, _ registration: UInt64, _ position: StreamPosition?, _ view: RelayView, listeners: Listeners
    ) {
        var request = RelayRegistration(
            node: services.system.identity.id, number: registration, position: position, view: view,
            listeners: listeners.users)
        request.hearsPresences = listeners.hearPresences
        let (services, asked) = (services, loop.now)
        let isGuildReturning = key.kind == .guild && position != nil
        if isGuildReturning { services.loadingGuilds.add(1, ordering: .relaxed) }
        let finished: @Sendable (Result<RelayWelcome, CallError>) -> Void = { result in
            if isGuildReturning { services.loadingGuilds.subtract(1, ordering: .relaxed) }
            guard let loop = RealtimeLoop.current else { return }
            defer { if position != nil { loop.registrations.finished(key) } }
            switch result {
            case .success(let welcome):
                services.links.registered(with: welcome.owner, askedAt: asked, on: loop)
                loop.relays.answered(key, registration: registration, welcome)
                if position != nil, key.kind == .user { loop.registrations.announceListeners(of: key) }
            case .failure(.refused(let failure as APIError)) where failure.status == 404:
                loop.relays.refused(key, registration: registration)
            case .failure:
                guard loop.relays.unanswered(key, registration: registration) else { return }
                loop.executor.eventLoop.scheduleTask(in: Self.backoff) {
                    loop.relays.tryAgain(key, registration: registration)
                }
            }
        }
        switch key.kind {
        case .guild:
            let isOwnerThere = position != nil && Self.reachesOwner(of: key, on: loop)
            services.system.invoke(
                GuildCalls.register, on: .guild(key.id), request, replyOn: loop.index,
                deadline: isOwnerThere ? Self.returningTimeout : .seconds(5), completion: finished)
        case .user:
            services.system.invoke(
                UserCalls.register, on: .user(key.id), request, replyOn: loop.index, completion: finished)
        }
    }

    /// Tells a user's owner, who has answered again, of the user's sessions on this node.
    private func announceListeners(of key: StreamKey) {
        for loop in 0..<services.mesh.count {
            services.run(on: loop) { loop in
                let subscribers = loop.registry.subscribers(of: key)
                for case let session as Session in subscribers { loop.users.ownerIsBack(for: session) }
                for case let placeholder as SessionPlaceholder in subscribers {
                    loop.sessions.reach(placeholder.sessionKey) { $0.loop.users.ownerIsBack(for: $0) }
                }
            }
        }
    }

    /// Asks the loops whose sessions listen to the stream, and calls back on this loop.
    private func gatherListeners(
        of key: StreamKey, loops asked: LoopSet, _ completion: @escaping @Sendable (RealtimeLoop, Listeners) -> Void
    ) {
        let (services, home) = (services, loop.index)
        guard !asked.isEmpty else { return completion(loop, Listeners()) }
        let gathered = LoopConfined((remaining: asked.count, listeners: Listeners()))
        for loop in asked {
            services.run(on: loop) { loop in
                let users = loop.registry.users(of: key)
                let hearPresences = loop.registry.subscribers(of: key).contains {
                    ($0 as? Session)?.hearsPresences(of: key.id) ?? true
                }
                services.run(on: home) { home in
                    gathered.value.listeners.users += users
                    if hearPresences { gathered.value.listeners.hearPresences = true }
                    gathered.value.remaining -= 1
                    if gathered.value.remaining == 0 { completion(home, gathered.value.listeners) }
                }
            }
        }
    }
}
