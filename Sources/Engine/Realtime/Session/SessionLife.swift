/// The life of a session on one node. A state machine without I/O, whose shell is `LoopSessions`.
///
/// Guarantees:
/// - A session that another node may still serve takes no connection, and its end is not reported.
/// - A user's actor that has counted the session hears of its end once, unless the session lives on elsewhere.
/// - A session without a connection has a timeout, or is in the middle of a move.
///
/// An event that cannot happen in a phase fails an assertion, and a release build ignores it. Times are milliseconds of the node's clock.
package struct SessionLife {
    package enum Phase: Equatable {
        /// READY is being built. The session is announced once its user's actor has counted it.
        case opening(isAnnounced: Bool)
        case attached
        /// It waits for its client.
        case detached(since: UInt64)
        /// It is between two loops of its node, and belongs to neither.
        case switchingLoops
        /// Another node has asked for it. It goes on here until that node confirms, and a RESUME here cancels the move.
        indirect case leaving(SessionDeparture, detachedSince: UInt64?)
        /// It buffers events until another node has sent its state. Nobody can find it yet.
        case expected
        /// Its state is here, but the other node has not let go of it.
        case arriving(ticket: UInt64, since: UInt64)
        case ended
    }

    package enum Event {
        /// The user's actor has counted the session.
        case announced
        case ready
        case disconnected
        case resumed(byOtherLogin: Bool)
        /// Its loop lets go of it, and then another loop takes it.
        case released, adopted
        /// It was offered to another node.
        case offered
        /// Another node has asked for it, or that move has made a step.
        case requested(SessionDeparture)
        /// Its state has come from another node, and then that node has let go.
        case installed(ticket: UInt64, countsAsOffline: Bool)
        case settled
        case tick(offlineAfter: UInt64, endAfter: UInt64)
        case closed
        /// It lives on another node.
        case dropped
    }

    package enum Action: Equatable {
        /// Send it ticks until its client is back.
        case startTimeout
        case report(Report)
        case remove(reportsEnd: Bool)
        /// Remove it, and give up the move that brought it.
        case abandonMove(ticket: UInt64)
    }

    /// What the user's actor is told.
    package enum Report {
        /// The session's address, and whether it counts as offline.
        case status
        /// It has come from another node.
        case arrival
        case end
    }

    package private(set) var phase: Phase
    /// Whether it has waited so long that its user may be shown as offline.
    package private(set) var countsAsOffline = false
    /// When it was last offered to another node, or its departure made a step.
    private(set) var offeredAt: UInt64?

    package static let opening = SessionLife(phase: .opening(isAnnounced: false))
    package static let expected = SessionLife(phase: .expected)

    package mutating func handle(_ event: Event, at now: UInt64) -> Action? {
        switch (phase, event) {
        case (.opening(isAnnounced: false), .announced):
            phase = .opening(isAnnounced: true)
        case (.ended, .announced):
            return .report(.end)
        case (.opening(isAnnounced: true), .ready):
            phase = .attached

        case (.opening, .disconnected):
            // Only READY tells the session's id, so nobody could resume it.
            return handle(.closed, at: now)
        case (.attached, .disconnected), (.switchingLoops, .adopted):
            phase = .detached(since: now)
            return .startTimeout
        case (.leaving(let departure, detachedSince: nil), .disconnected):
            phase = .leaving(departure, detachedSince: now)
            return .startTimeout
        case (_, .resumed(let byOtherLogin)) where isSettled:
            defer { (phase, countsAsOffline) = (.attached, false) }
            return countsAsOffline || byOtherLogin ? .report(.status) : nil
        case (_, .tick(let offlineAfter, let endAfter)):
            guard let detachedSince else { break }
            if now >= detachedSince + endAfter { return handle(.closed, at: now) }
            guard now >= detachedSince + offlineAfter, !countsAsOffline else { break }
            countsAsOffline = true
            return .report(.status)

        case (_, .released) where isSettled:
            phase = .switchingLoops
        case (_, .offered) where isSettled && !isConnected:
            offeredAt = now
        case (_, .requested(let departure)) where isSettled:
            (phase, offeredAt) = (.leaving(departure, detachedSince: detachedSince), now)
        case (.expected, .installed(let ticket, let wasOffline)):
            (phase, countsAsOffline) = (.arriving(ticket: ticket, since: now), wasOffline)
            return .startTimeout
        case (.arriving(_, let since), .settled):
            phase = .detached(since: since)
            return .report(.arrival)

        case (.ended, .closed), (.ended, .dropped):
            break
        case (.arriving(let ticket, _), .closed):
            phase = .ended
            return .abandonMove(ticket: ticket)
        case (_, .closed) where phase != .switchingLoops:
            defer { phase = .ended }
            return .remove(reportsEnd: isAnnounced)
        case (_, .dropped):
            phase = .ended
            return .remove(reportsEnd: false)
        default:
            assertionFailure("\(event) in a session that is \(phase)")
        }
        return nil
    }

    /// Why another node cannot have the session; nil if it can.
    /// - Parameter reachesBack: whether the session holds all that the client lacks.
    func refusal(isSameUser: Bool, reachesBack: Bool) -> SessionMoveRefusal? {
        if ticket != nil { return .notNow }
        return isSettled && isSameUser && reachesBack ? nil : .impossible
    }

    package var isOpening: Bool { if case .opening = phase { true } else { false } }
    package var hasEnded: Bool { if case .ended = phase { true } else { false } }
    /// Whether READY has been dispatched and the session has not ended.
    package var isReady: Bool { !isOpening && !hasEnded }
    /// Whether it is ready, on a loop, and served by no other node.
    package var isSettled: Bool {
        switch phase {
        case .attached, .detached, .leaving: true
        case .opening, .switchingLoops, .expected, .arriving, .ended: false
        }
    }

    /// Whether the user's actor knows that the session is on this node.
    var isAnnounced: Bool { isSettled || phase == .opening(isAnnounced: true) }
    var isConnected: Bool { isOpening || isSettled && detachedSince == nil }
    var departure: SessionDeparture? { if case .leaving(let departure, _) = phase { departure } else { nil } }
    /// The move by which it is arriving.
    var ticket: UInt64? { if case .arriving(let ticket, _) = phase { ticket } else { nil } }

    private var detachedSince: UInt64? {
        switch phase {
        case .detached(let since), .arriving(_, let since): since
        case .leaving(_, let since): since
        case .opening, .attached, .switchingLoops, .expected, .ended: nil
        }
    }
}
