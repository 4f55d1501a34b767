import DequeModule
import FluxCluster
import FluxCommands
import FluxCore

/// The sessions of one event loop: the shell around their `SessionLife`. Confined to its loop.
///
/// The node's directory names this loop for every settled session that is here, or on its way here from another loop.
///
/// A loop opens 256 sessions at a time, which share their queries and calls. A guild's snapshot is late after 10 s, or
/// after 3 s from 15 s after IDENTIFY on. A bot's guilds follow 16 at a time. A stopping node hands over the sessions
/// that have no connection, 32 MiB at a time, to leave room in the links' queues.
package final class LoopSessions<Host: SessionHost> {
    package typealias Session = Host.Session

    /// How often a session that is taken away from under a RESUME is looked for again.
    private static var maximumRetries: Int { 16 }

    private unowned let host: Host
    private var sessions: [SessionKey: Session] = [:]
    private(set) var announcement = JSON.null
    /// The sessions that have lost their connections, oldest first. Some have one again.
    private var timeouts: Deque<(key: SessionKey, since: UInt64)> = []
    /// Work that waits for sessions on their way from another loop.
    private var awaited: [SessionKey: [() -> Void]] = [:]

    package init(host: Host) { self.host = host }

    package var all: some Collection<Session> { sessions.values }
    package subscript(key: SessionKey) -> Session? { sessions[key] }

    /// Tells a session's life what has happened, and performs its action.
    package func handle(_ event: SessionLife.Event, in session: Session) {
        assert(session.loop === host)
        let now = host.now
        let action = session.life.handle(event, at: now)
        assert(session.transport == nil || session.life.isConnected, "a connection in \(session.life.phase)")
        switch action {
        case nil: break
        case .startTimeout: timeouts.append((session.key, now))
        case .report(let report): host.report(report, of: session)
        case .remove(let reportsEnd):
            remove(session)
            if reportsEnd { host.report(.end, of: session) }
        case .abandonMove(let ticket):
            remove(session)
            host.arrivals.abandon(ticket, resumable: true)
        }
    }

    /// Takes in a session that a client has just asked for.
    package func add(_ session: Session) {
        assert(session.life.isOpening && sessions[session.key] == nil)
        sessions[session.key] = session
        host.directory.set(session.key, loop: host.index)
    }

    /// Takes in a session from another loop or node. It replaces a copy whose move can no longer be settled.
    private func insert(_ session: Session) {
        guard let copy = sessions.updateValue(session, forKey: session.key) else { return }
        assert(copy.life.ticket != nil, "a second session replaces one that is \(copy.life.phase)")
        handle(.closed, in: copy)
    }

    // MARK: Resuming

    /// Takes a session up again, wherever it lives.
    package func resume(_ key: SessionKey, for client: ArrivingClient, retries: Int = 0) {
        // It goes on, elsewhere.
        guard !host.isDraining else { return client.refuse(resumable: true) }
        if let session = sessions[key] { return takeUp(session, for: client) }
        guard let home = host.directory.loop(of: key) else { return host.arrivals.bring(key, for: client) }
        guard home == host.index else { return fetch(key, from: home, for: client, retries: retries) }
        whenArrived(key) { [unowned self] in
            if let session = sessions[key] { takeUp(session, for: client) } else { client.refuse(resumable: false) }
        }
    }

    private func takeUp(_ session: Session, for client: ArrivingClient) {
        guard session.mayBeResumed(by: client.identity, after: client.sequence),
            let missed = session.ring.dispatches(after: client.sequence)
        else { return client.refuse(resumable: false) }
        if let ticket = session.life.ticket { return host.arrivals.wait(client, for: ticket) }
        session.releaseTransport()?.close(.unknownError)
        let formerLogin = exchange(&session.loginID, with: client.identity.loginID)
        handle(.resumed(byOtherLogin: formerLogin != session.loginID), in: session)
        session.ring.acknowledge(client.sequence)
        session.attach(client)
        for dispatch in missed { client.transport.deliver(dispatch.event, sequence: dispatch.sequence) }
        session.dispatch(StreamEvent(kind: .resumed, body: Array("{}".utf8)))
        host.answerMembers(of: session)
    }

    // MARK: Moving between loops

    /// A session on its way to another loop, with its place in each stream.
    struct MovingSession {
        let session: Session
        let source: Int
        let places: [SessionState.Place]
        let watch: WatchState?
        /// The subscriptions of its `SessionPlaceholder`. Only the source loop may touch them.
        var placeholders: [StreamKey: Subscription] = [:]
    }

    /// Brings a session from another loop to that of its new connection.
    private func fetch(_ key: SessionKey, from home: Int, for client: ArrivingClient, retries: Int) {
        let (target, identity, sequence, client) = (host.index, client.identity, client.sequence, LoopConfined(client))
        host.run(on: home) { source in
            guard let session = source.sessions[key] else {
                // Another connection has taken it away, and a third may be bringing it back.
                return source.run(on: target) { target in
                    guard retries < Self.maximumRetries else { return client.value.refuse(resumable: true) }
                    target.sessions.resume(key, for: client.value, retries: retries + 1)
                }
            }
            let isBusy = session.life.ticket != nil || !session.uncheckedMarks.isEmpty
            guard !isBusy, session.mayBeResumed(by: identity, after: sequence) else {
                return source.run(on: target) { _ in client.value.refuse(resumable: isBusy) }
            }
            let moving = LoopConfined(source.sessions.release(session, to: target))
            source.run(on: target) { target in
                target.sessions.adopt(moving.value)
                target.sessions.resume(key, for: client.value)
                for work in target.sessions.awaited.removeValue(forKey: key) ?? [] { work() }
            }
        }
    }

    func release(_ session: Session, to target: Int) -> MovingSession {
        var moving = MovingSession(
            session: session, source: host.index, places: session.places, watch: session.watchList?.state)
        session.releaseTransport()?.close(.unknownError)
        handle(.released, in: session)
        sessions[session.key] = nil
        // From here on whoever looks for it is sent to where it goes, and waits there.
        host.directory.set(session.key, loop: target)
        host.deactivate(session)
        let placeholder = SessionPlaceholder(for: session)
        for place in moving.places {
            if place.position != nil {
                let subscription = host.subscribe(placeholder, to: place.key)
                subscription.isPaused = true
                moving.placeholders[place.key] = subscription
            }
            session.unsubscribe(from: place.key)
        }
        return moving
    }

    /// Takes in a session from another loop; its streams are continued from where it stood there (I6).
    func adopt(_ moving: MovingSession) {
        let session = moving.session
        assert(session.subscriptions.isEmpty)
        session.loop = host
        handle(.adopted, in: session)
        insert(session)
        // A copy that was dropped here meanwhile has taken the entry with it.
        host.directory.set(session.key, loop: host.index)
        host.activate(session)
        host.report(.status, of: session)
        for place in moving.places { session.subscribe(to: place.key) }
        session.restore(moving.watch)
        for place in moving.places {
            if let position = place.position {
                session.subscriptions[place.key]?.continuesFrom = position
                session.subscriptions[place.key]?.visibility = place.visibility
                fetchMissed(of: place.key, from: position, for: moving)
            } else {
                session.openGuild(place.key.id)
            }
        }
        // It may have left its former loop before it asked.
        for guildID in session.unconfirmedLosses.sorted() { session.confirmLoss(of: guildID) }
    }

    /// Fills the gap between where a session stood when it left its former loop and its registration here, from the relay.
    private func fetchMissed(of stream: StreamKey, from position: StreamPosition, for moving: MovingSession) {
        let (key, source, here) = (moving.session.key, moving.source, host.index)
        let asked = LoopConfined(moving.session.subscriptions[stream])
        let placeholder = LoopConfined(moving.placeholders[stream])
        host.run(on: host.index(of: stream.slot)) { home in
            // The relay asks the loops for their listeners from here too, so it finds the placeholder or else the session.
            if let placeholder = placeholder.value { home.unsubscribe(placeholder, on: source) }
            let missed = home.relays.events(of: stream, after: position)
            home.run(on: here) { here in
                // The session may have ended or moved on meanwhile.
                guard let session = here.sessions[key], let subscription = session.subscriptions[stream],
                    subscription === asked.value
                else { return }
                guard let missed else { return session.subscriptionBroken(stream) }
                here.registry.replay(missed, to: subscription, from: position, visibility: subscription.visibility)
            }
        }
    }

    /// Does the work at once, unless the session is on its way to this loop.
    func whenArrived(_ key: SessionKey, _ work: @escaping () -> Void) {
        guard sessions[key] == nil, host.directory.loop(of: key) == host.index else { return work() }
        awaited[key, default: []].append(work)
    }

    /// Runs `body` on the loop where a session lives, if it still does. One that moves at this moment is followed.
    package func reach(_ key: SessionKey, _ body: @escaping @Sendable (Session) -> Void) {
        if let session = sessions[key] { return body(session) }
        guard let home = host.directory.loop(of: key) else { return }
        guard home == host.index else { return host.run(on: home) { $0.sessions.reach(key, body) } }
        whenArrived(key) { [unowned self] in sessions[key].map(body) }
    }

    // MARK: Arriving from another node

    /// Gives an expected session its state.
    func install(_ session: Session, _ state: SessionState, _ dispatches: [StreamEvent], ticket: UInt64) {
        session.ring = ReplayRing(
            dispatches, upTo: state.lastSequence, maximumCount: session.ring.maximumCount,
            maximumCost: session.ring.maximumCost)
        session.unavailableGuilds = Set(state.unavailableGuilds)
        host.restore(session, from: state)
        session.restore(state.watch)
        handle(.installed(ticket: ticket, countsAsOffline: state.countsAsOffline), in: session)
        insert(session)
        // Two RESUMEs can fetch a session to two loops, and the other loop may have the copy that lives on.
        host.directory.setIfAbsent(session.key, loop: host.index)
        host.activate(session)
    }

    /// The other node has let go, so this is the copy that lives on.
    func settle(_ session: Session) {
        host.directory.set(session.key, loop: host.index)
        handle(.settled, in: session)
    }

    // MARK: Detaching and ending

    /// Lets go of the session's connection. Its client may come back. - Returns: the connection, for the caller to close.
    @discardableResult
    package func detach(_ session: Session) -> (any SessionTransport)? {
        guard let transport = session.releaseTransport() else { return nil }
        handle(.disconnected, in: session)
        return transport
    }

    /// Ends a session. After `authenticationFailed` its client stays away; otherwise it begins a new one.
    package func end(_ session: Session, with code: GatewayCloseCode) {
        let transport = session.releaseTransport()
        handle(.closed, in: session)
        transport?.close(code)
    }

    /// Ends the sessions of these logins and bots with 4004, also those that still wait for their opening.
    func end(logins: Set<LoginID>, bots: Set<UserID>) {
        let revoked = all.filter { $0.loginID.map(logins.contains) ?? bots.contains($0.userID) }
        for session in revoked { end(session, with: .authenticationFailed) }
    }

    /// Forgets a session that lives on another node, and does not tell its user's actor.
    package func drop(_ session: Session) {
        let transport = session.releaseTransport()
        handle(.dropped, in: session)
        transport?.close(.unknownError)
    }

    private func remove(_ session: Session) {
        for place in session.places {
            session.unsubscribe(from: place.key)
            if place.visibility != nil { host.stopWatching(place.key, as: session.userID) }
        }
        if sessions[session.key] === session {
            sessions[session.key] = nil
            host.directory.remove(session.key, from: host.index)
        }
        host.deactivate(session)
    }

    /// Ends sessions whose clients did not come back, and marks users offline whose sessions wait. Runs every second.
    package func sweep(at now: UInt64) {
        let (offline, end) = (host.limits.offlineMilliseconds, host.limits.resumeMilliseconds)
        for timeout in timeouts.prefix(while: { now >= $0.since + min(offline, end) }) {
            if let session = sessions[timeout.key] { handle(.tick(offlineAfter: offline, endAfter: end), in: session) }
        }
        while let first = timeouts.first, now >= first.since + end { timeouts.removeFirst() }
    }

    // MARK: All sessions

    func announce(_ announcement: JSON) {
        self.announcement = announcement
        let event = StreamEvent(kind: .announcementUpdate, body: (["announcement": announcement] as JSON).encoded())
        for session in all where session.life.isReady && !session.identity.isBot { session.dispatch(event) }
    }

    /// Frees half of the replay memory at the node's bound: first of sessions that wait, then of all.
    func shedReplay() {
        for session in all where !session.life.isConnected { session.ring.shed() }
        guard HeldEvents.bytes > host.limits.heldEventBytes else { return }
        for session in all { session.ring.shed() }
    }

    /// The node drains: every client is told to come back, a few at a time. - Returns: how many were told.
    func reconnectAll(atMost count: Int) -> Int {
        let told = Array(all.lazy.filter(\.life.isConnected).prefix(count))
        for session in told { detach(session)?.reconnect() }
        return told.count
    }
}
