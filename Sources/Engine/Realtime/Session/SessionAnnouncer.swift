import FluxCluster
import FluxCore

/// Tells the User actors what becomes of the sessions of one loop, in order. Confined to its loop.
final class SessionAnnouncer {
    private unowned let loop: RealtimeLoop

    init(loop: RealtimeLoop) { self.loop = loop }

    func presenceChanged(_ presence: SessionPresence, of session: Session) {
        let rule = loop.services.settings.rules().presenceChanges
        guard session.life.isAnnounced, session.presenceBudget.take(rule, at: loop.now).isAllowed else { return }
        session.presence = presence
        tell(.presence(presence), of: session)
    }

    func report(_ report: SessionLife.Report, of session: Session) {
        if report == .arrival { tell(.presence(session.presence), of: session) }
        // Unlike a presence, a status cannot revive a session whose end has overtaken it.
        tell(report == .end ? .ended : session.life.countsAsOffline ? .absent : .returned, of: session)
    }

    /// A session that the guild counts listens to it no longer.
    func stopWatching(_ guild: GuildID, as userID: UserID) {
        loop.services.system.invoke(
            GuildCalls.unwatch, on: .guild(guild), GuildWatch(userID: userID, node: loop.services.system.identity.id),
            replyOn: loop.index
        ) { _ in }
    }

    /// The user may have a new owner, who knows nothing of the session, or one that could not be told of it for a while.
    func ownerIsBack(for session: Session) { if session.life.isAnnounced { report(.arrival, of: session) } }

    /// A session that has moved listens to a guild here. - Parameter completion: on this loop, whether the guild knows.
    func startWatching(
        _ guild: GuildID, as userID: UserID, _ completion: @escaping @Sendable (_ isKnown: Bool) -> Void
    ) {
        loop.services.system.invoke(
            GuildCalls.watch, on: .guild(guild), GuildWatch(userID: userID, node: loop.services.system.identity.id),
            replyOn: loop.index
        ) { result in
            if case .success = result { completion(true) } else { completion(false) }
        }
    }

    private func tell(_ news: SessionUpdate.News, of session: Session) {
        let reference = session.actor.map { SessionReference(address: $0.id, loginID: session.loginID) }
        loop.services.system.invoke(
            UserCalls.session, on: .user(session.userID),
            SessionUpdate(session: session.key, home: session.home, news: news, reference: reference),
            replyOn: loop.index
        ) { _ in }
    }
}
