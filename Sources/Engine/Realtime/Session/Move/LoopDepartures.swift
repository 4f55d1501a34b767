import FluxCluster
import FluxCore

/// Lets sessions of one loop go to other nodes. Until the taker has it all and follows its streams, a session goes on here as one
/// that waits for its client, and whoever comes for it gets it. Confined to its loop.
package final class LoopDepartures<Host: SessionMoveHost> {
    /// How long a taker's positions are waited for, in milliseconds.
    private static var waiting: UInt64 { 3_000 }

    private unowned let host: Host

    package init(host: Host) { self.host = host }

    /// A client of the session has come to another node.
    package func asked(
        for key: SessionKey, by userID: UserID, after sequence: UInt64, _ ticket: UInt64, from peer: NodeID
    ) {
        guard let session = host.session(key) else { return refuse(ticket, whereabouts(of: key), to: peer) }
        // An offer is outdated once the client is back.
        let isOffered = sequence == SessionDeparture.unknownSequence && session.isDetached
        let standing = SessionDeparture.Standing(
            isReady: session.isReady, isClaimed: session.claim != nil, userID: session.userID,
            reachesBack: isOffered || session.ring.resumable.contains(sequence))
        switch SessionDeparture.begin(standing, by: userID, after: sequence, ticket: ticket, to: peer) {
        case .failure(let refusal): refuse(ticket, refusal, to: peer)
        case .success(let departure):
            session.departure = departure
            session.offeredAt = host.now
            let description = session.summary
            if !host.send(.described(ticket: ticket, description), to: peer), description.request.watch != nil {
                // The node is too old for it. If the link is down instead, this is not sent either.
                refuse(ticket, .impossible, to: peer)
            }
        }
    }

    /// The taker follows the session's streams: it is frozen when it has seen what came before that.
    package func take(_ key: SessionKey, _ heads: [StreamHead], _ ticket: UInt64, from peer: NodeID) {
        guard let session = departing(key, ticket, to: peer) else { return refuse(ticket, .notNow, to: peer) }
        // No sooner, because the taker may refuse its client once it knows the session's login.
        host.disconnect(session)
        session.offeredAt = host.now
        host.whenHandedOver(heads, before: host.now + Self.waiting) { [self] isReached in
            if isReached { freeze(key, heads, ticket, for: peer) } else { refuse(ticket, .notNow, to: peer) }
        }
    }

    /// Freezes the session's state and sends it. That copy becomes the session if the taker confirms in time. Meanwhile the session keeps
    /// running here.
    package func freeze(_ key: SessionKey, _ heads: [StreamHead], _ ticket: UInt64, for peer: NodeID) {
        guard let session = departing(key, ticket, to: peer), var departure = session.departure,
            session.uncheckedMarks.isEmpty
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
            var state = session.state(after: sequence)
            // The session has seen its streams up to there, whatever their last event for it was.
            for (index, place) in state.places.enumerated() {
                state.places[index].position = place.position.map { max($0, reached[place.key] ?? .none) }
            }
            guard host.send(state, missed.map(\.event), ticket: ticket, to: peer) else { return }
            session.departure = departure
            // The taker has it now, and may wait for its relays before it says so: nobody else is offered it meanwhile.
            session.offeredAt = host.now
        }
    }

    /// The taker has everything.
    package func settle(_ key: SessionKey, _ ticket: UInt64, from peer: NodeID) {
        if let session = departing(key, ticket, to: peer), session.departure?.isFrozen == true {
            // In this order, other loops always find it in the directory.
            host.directory.departed(key, to: peer, ticket: ticket, at: host.now)
            host.drop(session)
        }
        // Asked again, the answer is the same.
        let isYours = host.directory.departure(of: key).map { $0.ticket == ticket && $0.node == peer } ?? false
        host.send(.settled(ticket: ticket, isYours: isYours), to: peer)
    }

    /// The session, if this move is the latest of it.
    private func departing(_ key: SessionKey, _ ticket: UInt64, to peer: NodeID) -> Host.HostedSession? {
        guard let session = host.session(key), session.isReady,
            session.departure?.isFor(ticket, peer) == true
        else { return nil }
        return session
    }

    private func whereabouts(of key: SessionKey) -> SessionMoveRefusal {
        if host.directory.loop(of: key) != nil { return .notNow }
        return host.directory.departure(of: key).map { .movedTo($0.node) } ?? .unknown
    }

    private func refuse(_ ticket: UInt64, _ refusal: SessionMoveRefusal, to peer: NodeID) {
        host.send(.refused(ticket: ticket, refusal), to: peer)
    }
}
