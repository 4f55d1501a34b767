import FluxCore

/// Stays subscribed for a session that changes loops, on the loop that it leaves, until the stream's relay knows the new one.
///
/// Without it, the relay could be dropped as unused (I6), or leave the user out of the listeners that it names to a new owner, who
/// would then not tell the session of a loss of access (I7). It takes no events, because the session gets them from the relay.
final class SessionPlaceholder: StreamSubscriber {
    let sessionKey: SessionKey
    let userID: UserID

    init(for session: some HostedSession) { (sessionKey, userID) = (session.key, session.userID) }

    func receive(_ event: StreamEvent) {}
    func perform(_ control: StreamControl) {}
    func subscriptionEnded(_ key: StreamKey, isUnconfirmed: Bool) {}
    /// The session finds that out when the relay cannot continue from its position.
    func subscriptionBroken(_ key: StreamKey) {}
}
