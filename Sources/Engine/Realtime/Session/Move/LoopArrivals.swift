import DequeModule
import FluxCluster
import FluxCore

/// Brings sessions from other nodes to one loop, for clients that have come here to take them up again: what stands around
/// `SessionArrival` and `SessionClaim`. Confined to its loop. Tickets and streams are visited in order, so that a simulated
/// run repeats.
///
/// 1. The node that holds the session is found: by its id, by what nodes know that it has left, or from its User actor.
/// 2. It says what the session listens to; here that is subscribed to, and what comes gathers.
/// 3. The holder freezes the session when it has seen all that came before, and sends it.
/// 4. Here it goes on from there, unseen. When no stream here is behind what the session has seen there, or after a time, the holder is
///    asked to let go. Only when it has, the client gets anything.
///
/// Any failure before that leaves the session where it was, and the client is told to try again.
package final class LoopArrivals<Host: SessionHost> {
    package typealias Session = Host.Session

    /// How many sessions may be on their way to one loop; beyond, clients are told to try again.
    static var maximum: Int { 4_096 }
    /// How long an owner is waited for that cannot be asked now, before it is asked again, in milliseconds.
    private static var backoff: Int64 { 100 }
    /// Each user may have to be read from Postgres, and this fills one batch.
    static var concurrentSearches: Int { 128 }

    /// A waiting client, and when it last heard from this node.
    private typealias Stranded = (key: SessionKey, client: ArrivingClient, since: UInt64)

    /// A session on its way.
    private struct Arriving {
        var way: SessionArrival
        /// Who waits for it; nil for a session whose node ends and whose client has not come back yet.
        let client: ArrivingClient?
        /// The local session to be. It buffers events until the holder has sent the session's state.
        var session: Session?
        var state: SessionState?
        var dispatches: [StreamEvent] = []
    }

    /// A session that is here, while its former holder has not said that it has let go.
    private struct Claimed {
        let session: Session
        var claim: SessionClaim
        /// Who waits for it; nil once the client was told to try again.
        var client: ArrivingClient?
    }

    private unowned let host: Host
    private var arrivals: [UInt64: Arriving] = [:]
    private var claims: [UInt64: Claimed] = [:]
    /// Clients whose node cannot be reached, oldest first. After a node's death they come by the thousand.
    private var stranded: Deque<Stranded> = []
    /// Clients whose session is gone, also those of a node that has restarted. They wait for room to open a new one.
    private var lost: Deque<Stranded> = []
    /// Questions to users' actors that have no answer yet.
    private var searches = 0
    package lazy var admission = ReturnAdmission(places: host.limits.concurrentOpenings)

    package init(host: Host) { self.host = host }

    package var count: Int { arrivals.count + claims.count }
    var strandedCount: Int { stranded.count + lost.count }

    // MARK: Finding it

    /// A client wants a session that is not on this node.
    package func bring(_ key: SessionKey, for client: ArrivingClient) {
        guard let holder = holder(of: key), !host.reaches(holder) else { return begin(key, for: client) }
        // Where a new session is cheap, one on an unreachable node is not worth a search.
        enqueue(key, client, isLost: client.transport.canIdentify)
    }

    private func enqueue(_ key: SessionKey, _ client: ArrivingClient, isLost: Bool) {
        guard strandedCount < host.limits.waitingOpenings else { return client.refuse(resumable: true) }
        let waiter = (key, client, host.now - min(host.now, client.transport.openingMilliseconds))
        if isLost { lost.append(waiter) } else { stranded.append(waiter) }
        beginStranded()
    }

    private func holder(of key: SessionKey) -> NodeID? {
        host.directory.departure(of: key)?.node ?? NodeID(rawValue: key.nodeID)
    }

    func beginStranded() {
        while let first = stranded.first {
            let isFull = searches >= Self.concurrentSearches
            // Nearly all of a dead node's sessions are gone, so their clients do not wait long for a search.
            let isLate =
                lost.count >= Self.concurrentSearches || isFull && host.now > first.since + ClientTimeout.backlog
            let isLost = isLate && holder(of: first.key).map(host.hasDied) == true
            guard isLost || !isFull else { break }
            stranded.removeFirst()
            if isLost { lost.append(first) } else { begin(first.key, for: first.client) }
        }
        guard !lost.isEmpty, !host.isDraining else { return }
        let count = admission.admit(
            of: lost.count, unfinished: host.unfinishedOpenings, isGuildLoading: host.isGuildLoading)
        // They all leave the queue first, because an opening calls this again.
        for waiter in (0..<count).map({ _ in lost.removeFirst() }) { waiter.client.refuse(resumable: false) }
    }

    /// Answers a client that has heard nothing for long. - Returns: nil if it was sent away.
    private func keep(_ waiter: Stranded) -> Stranded? {
        guard host.isDraining || host.now > waiter.since + ClientTimeout.answer else { return waiter }
        if !host.isDraining, waiter.client.transport.sendQueued() { return (waiter.key, waiter.client, host.now) }
        waiter.client.refuse(resumable: true)
        return nil
    }

    private func begin(_ key: SessionKey, for client: ArrivingClient) {
        guard count < Self.maximum, !host.isDraining else { return client.refuse(resumable: true) }
        begin(key, of: client.identity.userID, after: client.sequence, at: holder(of: key), for: client)
    }

    /// A node that ends offers a session whose client is away.
    package func offered(_ key: SessionKey, of userID: UserID, after sequence: UInt64, by peer: NodeID) {
        guard !host.isDraining, count < Self.maximum, !isHere(key) else { return }
        begin(key, of: userID, after: sequence, at: peer, for: nil)
    }

    private func begin(
        _ key: SessionKey, of userID: UserID, after sequence: UInt64, at holder: NodeID?, for client: ArrivingClient?
    ) {
        let ticket = host.random() << 8 | UInt64(host.index & 0xFF)
        var way = SessionArrival(key, of: userID, after: sequence, to: host.nodeID, ticket: ticket, at: host.now)
        let first = way.begin(at: holder)
        arrivals[way.ticket] = Arriving(way: way, client: client)
        perform(first, way.ticket)
    }

    /// Tells a session's way what was heard, and does what is to be done next.
    private func advance(_ ticket: UInt64, _ body: (inout SessionArrival) -> SessionArrival.Action?) {
        guard var way = arrivals[ticket]?.way else { return }
        let action = body(&way)
        arrivals[ticket]?.way = way
        if let action { perform(action, ticket) }
    }

    private func perform(_ action: SessionArrival.Action, _ ticket: UInt64) {
        guard let arriving = arrivals[ticket] else { return }
        let way = arriving.way
        switch action {
        case .ask(let holder):
            send(.ask(ticket: ticket, key: way.key, userID: way.userID, sequence: way.sequence), to: holder, ticket)
        case .askUser: askUser(way)
        case .takeUpHere:
            arrivals[ticket] = nil
            if let client = arriving.client { host.sessions.resume(way.key, for: client) }
        case .follow(let streams): for key in streams { follow(key, ticket, as: way.userID) }
        case .take(let heads):
            if let holder = way.holder { send(.take(ticket: ticket, key: way.key, heads), to: holder, ticket) }
        case .install: install(arriving)
        case .fail(let isResumable):
            // Nearly all of a dead node's sessions are gone. While searches queue, another try would only add to the overload.
            let isGone = strandedCount > 0 && way.holder.map(host.hasDied) == true
            // An unfit node may stay so for long, and its client is offline until it begins anew.
            let isStuck = way.holder.map(host.isUnfit) == true
            fail(arriving, resumable: isResumable && !isGone && !isStuck)
        }
    }

    private func send(_ message: SessionMoveMessage, to holder: NodeID, _ ticket: UInt64) {
        guard !host.send(message, to: holder) else { return }
        let hasDied = host.hasDied(holder)
        advance(ticket) { $0.unreachable(hasDied: hasDied) }
    }

    private func askUser(_ way: SessionArrival) {
        searches += 1
        host.locate(way.key, of: way.userID) { [self] result in
            searches -= 1
            switch result {
            case .success(let holder): advance(way.ticket) { $0.found(at: holder, isHere: isHere(way.key)) }
            case .failure: perform(.fail(isResumable: true), way.ticket)
            }
            beginStranded()
        }
    }

    private func isHere(_ key: SessionKey) -> Bool { host.directory.loop(of: key) != nil }

    package func refused(_ ticket: UInt64, _ refusal: SessionMoveRefusal, by peer: NodeID) {
        advance(ticket) { $0.refused(refusal, by: peer, isHere: isHere($0.key)) }
    }

    // MARK: Preparing its place

    package func described(_ ticket: UInt64, _ description: SessionDescription, by peer: NodeID) {
        guard let way = arrivals[ticket]?.way, way.holder == peer, description.identity.userID == way.userID else {
            return
        }
        // The next step would close the session's connection.
        if let arriving = arrivals[ticket],
            arriving.client?.identity.mayResume(from: description.identity.loginID) == false
        {
            return fail(arriving, resumable: false)
        }
        if arrivals[ticket]?.session == nil { arrivals[ticket]?.session = host.makeSession(way.key, description) }
        advance(ticket) { $0.described(description.streams, of: description.identity.userID, by: peer) }
    }

    private func follow(_ key: StreamKey, _ ticket: UInt64, as userID: UserID) {
        guard let session = arrivals[ticket]?.session else { return }
        session.subscribe(to: key)
        host.follow(key, as: userID) { [self] in follows(key, from: $0, ticket, as: userID) }
    }

    private func follows(_ key: StreamKey, from position: StreamPosition?, _ ticket: UInt64, as userID: UserID) {
        guard let arriving = arrivals[ticket] else {
            // Nobody waits any more.
            if position != nil { host.stopWatching(key, as: userID) }
            return
        }
        guard arriving.session?.life.isReady == true else { return fail(arriving, resumable: true) }
        guard let position else {
            // Its owner cannot be asked now.
            return host.schedule(in: Self.backoff) { [self] in follow(key, ticket, as: userID) }
        }
        advance(ticket) { $0.follows(key, from: position) }
    }

    // MARK: Taking it in

    package func frozen(_ ticket: UInt64, _ state: SessionState, by peer: NodeID) {
        guard arrivals[ticket]?.way.holder == peer else { return }
        arrivals[ticket]?.state = state
        arrivals[ticket]?.dispatches = []
        advance(ticket) {
            $0.frozen(dispatches: state.dispatchCount, lastSequence: state.lastSequence, by: peer)
        }
    }

    package func received(_ ticket: UInt64, _ dispatches: [StreamEvent], by peer: NodeID) {
        guard let arriving = arrivals[ticket], arriving.way.holder == peer, arriving.state != nil else { return }
        arrivals[ticket]?.dispatches += dispatches
        let cost = dispatches.reduce(0) { $0 + $1.cost }
        advance(ticket) { $0.received(dispatches: dispatches.count, cost: cost, by: peer) }
    }

    private func install(_ arriving: Arriving) {
        let way = arriving.way
        guard let state = arriving.state, let session = arriving.session, session.life.isReady,
            let holder = way.holder
        else { return fail(arriving, resumable: true) }
        // Another move has brought it meanwhile.
        if let other = host.sessions[way.key], other.life.ticket == nil { return fail(arriving, resumable: true) }
        arrivals[way.ticket] = nil
        let claim = SessionClaim(ticket: way.ticket, holder: holder, since: host.now)
        claims[way.ticket] = Claimed(session: session, claim: claim, client: arriving.client)
        host.sessions.install(session, state, arriving.dispatches, ticket: way.ticket)
        goOn(session, from: state)
        // The buffered events may have ended the session.
        guard session.life.isReady else { return }
        let seen = state.places.compactMap { place in place.position.map { StreamHead(key: place.key, position: $0) } }
        host.whenHandedOver(seen, before: host.now + host.limits.settlingMilliseconds) { [self] _ in reached(way.ticket)
        }
    }

    /// Continues the streams from where the session has seen them (I6).
    private func goOn(_ session: Session, from state: SessionState) {
        let places = Dictionary(state.places.map { ($0.key, $0) }) { first, _ in first }
        for key in session.subscriptions.keys.sorted(by: { $0.id < $1.id }) where places[key]?.position == nil {
            // It has left the guild since it was described.
            session.unsubscribe(from: key)
            host.stopWatching(key, as: session.userID)
        }
        for place in state.places {
            guard let position = place.position, let subscription = session.subscriptions[place.key] else { continue }
            host.registry.becomeLive(subscription, at: position, visibility: place.visibility)
        }
        for place in state.places where place.position == nil { session.joinGuild(place.key.id) }
        host.reopenRequests(of: session, state)
    }

    // MARK: Settling

    private func reached(_ ticket: UInt64) {
        claims[ticket]?.claim.reached()
        askToSettle(ticket)
    }

    private func askToSettle(_ ticket: UInt64) {
        guard let claimed = claims[ticket], claimed.claim.isReached else { return }
        host.send(.settle(ticket: ticket, key: claimed.session.key), to: claimed.claim.holder)
    }

    package func settled(_ ticket: UInt64, isYours: Bool, by peer: NodeID) {
        guard let claimed = claims[ticket], claimed.claim.holder == peer else { return }
        guard isYours else { return abandon(ticket, resumable: true) }
        claims[ticket] = nil
        host.sessions.settle(claimed.session)
        if let client = claimed.client { host.sessions.resume(claimed.session.key, for: client) }
    }

    /// A client comes for a session that is here and not settled. It takes the place of one that came before.
    func wait(_ client: ArrivingClient, for ticket: UInt64) {
        assert(claims[ticket] != nil, "an arriving session has no claim")
        let former = claims[ticket]?.client
        claims[ticket]?.client = client
        claims[ticket]?.claim.since = host.now
        former?.refuse(resumable: true)
        askToSettle(ticket)
    }

    /// Gives up a session that is not settled. It may live on at its holder.
    func abandon(_ ticket: UInt64, resumable: Bool) {
        guard let claimed = claims.removeValue(forKey: ticket) else { return }
        host.sessions.drop(claimed.session)
        claimed.client?.refuse(resumable: resumable)
    }

    // MARK: Failing

    private func fail(_ arriving: Arriving, resumable: Bool) {
        let way = arriving.way
        host.moveFailed(way, resumable: resumable)
        arrivals[way.ticket] = nil
        if let session = arriving.session { host.sessions.drop(session) }
        for key in way.heads.keys.sorted(by: { $0.id < $1.id }) { host.stopWatching(key, as: way.userID) }
        guard let client = arriving.client else { return }
        if resumable { client.refuse(resumable: true) } else { enqueue(way.key, client, isLost: true) }
    }

    package func linkLost(to peer: NodeID) {
        for ticket in arrivals.keys.sorted() { advance(ticket) { $0.linkLost(to: peer) } }
        // A session that has arrived stays until it is known which node owns it.
        for ticket in claims.keys.sorted() where claims[ticket]?.claim.holder == peer {
            claims[ticket]?.client?.refuse(resumable: true)
            claims[ticket]?.client = nil
        }
    }

    /// Once a second: nobody waits for ever, and who has not heard whether a session is settled asks again.
    package func sweep(at now: UInt64) {
        beginStranded()
        (stranded, lost) = (Deque(stranded.compactMap(keep)), Deque(lost.compactMap(keep)))
        for ticket in arrivals.keys.sorted() { advance(ticket) { $0.timedOut(at: now) } }
        for ticket in claims.keys.sorted() {
            guard let claimed = claims[ticket] else { continue }
            switch claimed.claim.step(at: now, isOver: host.isOver(claimed.claim.holder)) {
            case .abandon: abandon(ticket, resumable: false)
            case .wait: break
            case .askAgain(let keepsClient):
                askToSettle(ticket)
                guard !keepsClient else { continue }
                claimed.client?.refuse(resumable: true)
                claims[ticket]?.client = nil
            }
        }
        let kept = host.limits.resumeMilliseconds + SessionArrival.timeout
        host.directory.forgetDepartures(before: now > kept ? now - kept : 0)
    }
}
