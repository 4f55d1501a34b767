import FluxCluster
import FluxCore

/// Lets sessions of one loop go to other nodes. Until the taker has it all and follows its streams, a session goes on here as one
/// that waits for its client, and whoever comes for it gets it. Confined to its loop.
package final class LoopDepartures<Host: SessionHost> {
    /// How long a taker's positions are waited for, in milliseconds.
    private static var waiting: UInt64 { 3_000 }
    /// How long a node that was offered a session, or is taking it, is waited for before another one is offered it, in milliseconds:
    /// longer than any step of a move (`waiting`, `SessionClaim.settling`).
    private static var offerTime: UInt64 { 4_000 }
    /// How long a session counts as moving before it is asked for, so that a silent node does not hold up the offers to others.
    private static var answerTime: UInt64 { 500 }
    /// Bytes of dispatches after which a message is closed and another one begun.
    private static var messageBytes: Int { 512 << 10 }

    private unowned let host: Host

    package init(host: Host) { self.host = host }

    /// This node ends: others may have the sessions that wait for their clients, so many at a time.
    /// - Parameter bytes: no more are offered while the moving sessions hold so many.
    package func offer(to nodes: [NodeID], atMost count: Int, bytes: Int) {
        let now = host.now
        var (waiting, room): ([Host.Session], Int) = ([], bytes)
        for session in host.sessions.all where session.life.isSettled && !session.life.isConnected {
            guard let last = session.life.offeredAt, now < last + Self.offerTime else {
                waiting.append(session)
                continue
            }
            if session.life.departure != nil || now < last + Self.answerTime { room -= session.ring.cost }
        }
        guard room > 0, !nodes.isEmpty else { return }
        // If the time runs out, the fewest sessions end this way.
        waiting.sort { ($0.ring.cost, $0.key.rawValue) < ($1.ring.cost, $1.key.rawValue) }
        for session in waiting.prefix(count) where room > 0 {
            room -= session.ring.cost
            let offer = SessionMoveMessage.offer(
                ticket: host.random(), key: session.key, userID: session.userID,
                sequence: SessionDeparture.unknownSequence)
            let node = nodes[Int(host.random() % UInt64(nodes.count))]
            if host.send(offer, to: node) { host.sessions.handle(.offered, in: session) }
        }
    }

    /// A client of the session has come to another node.
    package func asked(
        for key: SessionKey, by userID: UserID, after sequence: UInt64, _ ticket: UInt64, from peer: NodeID
    ) {
        guard let session = host.sessions[key] else { return refuse(ticket, whereabouts(of: key), to: peer) }
        // An offer is outdated once the client is back.
        let isOffered = sequence == SessionDeparture.unknownSequence && !session.life.isConnected
        let reachesBack = isOffered || session.ring.resumable.contains(sequence)
        if let refusal = session.life.refusal(isSameUser: session.userID == userID, reachesBack: reachesBack) {
            return refuse(ticket, refusal, to: peer)
        }
        host.sessions.handle(.requested(SessionDeparture(ticket: ticket, node: peer, sequence: sequence)), in: session)
        if !host.send(.described(ticket: ticket, session.summary), to: peer), session.request.watch != nil {
            // The node is too old for it. If the link is down instead, this is not sent either.
            refuse(ticket, .impossible, to: peer)
        }
    }

    /// The taker follows the session's streams: it is frozen when it has seen what came before that.
    package func take(_ key: SessionKey, _ heads: [StreamHead], _ ticket: UInt64, from peer: NodeID) {
        guard let (session, departure) = departing(key, ticket, to: peer) else {
            return refuse(ticket, .notNow, to: peer)
        }
        host.sessions.handle(.requested(departure), in: session)
        // No sooner, because the taker may refuse its client once it knows the session's login.
        host.sessions.detach(session)?.close(.unknownError)
        host.whenHandedOver(heads, before: host.now + Self.waiting) { [self] isReached in
            if isReached { freeze(key, heads, ticket, for: peer) } else { refuse(ticket, .notNow, to: peer) }
        }
    }

    /// Freezes the session's state and sends it. That copy becomes the session if the taker confirms in time. Meanwhile the session keeps
    /// running here.
    package func freeze(_ key: SessionKey, _ heads: [StreamHead], _ ticket: UInt64, for peer: NodeID) {
        // After a change of loops it has not seen what the relay has handed over, until its replay has come (I6).
        guard case (let session, var departure)? = departing(key, ticket, to: peer), session.uncheckedMarks.isEmpty,
            session.subscriptions.values.allSatisfy({ $0.continuesFrom == nil })
        else {
            return refuse(ticket, .notNow, to: peer)
        }
        let isOffered = departure.sequence == SessionDeparture.unknownSequence
        let sequence = isOffered ? session.ring.resumable.lowerBound : departure.sequence
        guard let missed = session.ring.dispatches(after: sequence) else {
            return refuse(ticket, .impossible, to: peer)
        }
        let reached = Dictionary(heads.map { ($0.key, $0.position) }) { max($0, $1) }
        let description = session.summary
        switch departure.freeze(description.streams, reached: reached) {
        case .describe: host.send(.described(ticket: ticket, description), to: peer)
        case .send:
            var state = SessionState(of: session, after: sequence)
            host.save(session, to: &state)
            // The session has seen its streams up to there, whatever their last event for it was.
            for (index, place) in state.places.enumerated() {
                state.places[index].position = place.position.map { max($0, reached[place.key] ?? .none) }
            }
            let parts = missed.map { MovedDispatch($0.event) }.chunks(upTo: Self.messageBytes, cost: \.event.cost)
            guard host.send(.state(ticket: ticket, state), to: peer),
                parts.allSatisfy({ host.send(.dispatches(ticket: ticket, Array($0)), to: peer) })
            else { return }
            host.sessions.handle(.requested(departure), in: session)
        }
    }

    /// The taker has everything.
    package func settle(_ key: SessionKey, _ ticket: UInt64, from peer: NodeID) {
        if let (session, departure) = departing(key, ticket, to: peer), departure.isFrozen {
            // In this order, other loops always find it in the directory.
            host.directory.departed(key, to: peer, ticket: ticket, at: host.now)
            host.sessions.drop(session)
        }
        // Asked again, the answer is the same.
        let isYours = host.directory.departure(of: key).map { $0.ticket == ticket && $0.node == peer } ?? false
        host.send(.settled(ticket: ticket, isYours: isYours), to: peer)
    }

    /// The session, if this move is the latest of it.
    private func departing(_ key: SessionKey, _ ticket: UInt64, to peer: NodeID) -> (
        session: Host.Session, departure: SessionDeparture
    )? {
        guard let session = host.sessions[key], let departure = session.life.departure else { return nil }
        return departure.isFor(ticket, peer) ? (session, departure) : nil
    }

    private func whereabouts(of key: SessionKey) -> SessionMoveRefusal {
        if host.directory.loop(of: key) != nil { return .notNow }
        return host.directory.departure(of: key).map { .movedTo($0.node) } ?? .unknown
    }

    private func refuse(_ ticket: UInt64, _ refusal: SessionMoveRefusal, to peer: NodeID) {
        host.send(.refused(ticket: ticket, refusal), to: peer)
    }
}
