import FluxCluster
import FluxCore

/// The user's part of voice: one state for a person, none without a session, and the calls that the sessions are shown.
extension UserActor {
    /// Passes an op 4 on to its hosts.
    func pass(_ asked: VoiceStateRequest) {
        var wish = asked
        (wish.state.wishedAt, wish.isBot) = (.now(), user.isBot)
        if let host = wish.host, !belongs(to: host) { return emit(.voiceRefusal, body: wish.refusal(.missingAccess)) }
        for host in voicePlaces.route(wish) {
            loop.ask(host, .wish(wish)) { [weak self] error in
                self?.assumeIsolated { user in
                    if user.loop.userActors[user.userID] === user {
                        user.emit(.voiceRefusal, body: asked.refusal(error))
                    }
                }
            }
        }
    }

    private func belongs(to host: VoiceHost) -> Bool {
        if host.isGuild { return guildIDs.contains(host.id) }
        return !user.isBot && (directs[host.id] != nil || openDirects.contains(host.id) || calls[host.id] != nil)
    }

    func answer(_ claim: VoiceClaim) -> SessionStanding {
        let standing = presence.standing(of: claim.session)
        if standing != .unknown, let (host, moment) = voicePlaces.take(claim, isBot: user.isBot) {
            loop.ask(host, .yield(userID, before: moment))
        }
        return standing
    }

    /// Ends the voice states of a session that is over.
    func leaveVoice(_ session: SessionKey) {
        for host in voicePlaces.forget(session) {
            loop.ask(host, .wish(VoiceStateRequest(state: VoiceState(userID: userID, session: session))))
        }
    }

    /// Shows the sessions how a call has changed. A new call opens its DM, as a message does.
    func receive(_ news: CallUpdate) {
        guard !user.isBot else { return }
        let (id, known) = (news.channelID, calls[news.channelID])
        calls[id] = news.states.isEmpty ? nil : news
        guard !state.isMessageRequest(id) else { return }
        if !news.states.isEmpty, known == nil || news.ringing.contains(userID), !leftGroups.contains(id) {
            openIfClosed(id, body: news.opening, shown: .all)
        }
        for (kind, body) in news.events(since: known) { emit(kind, body: body) }
        // The end of a state names no call. If its user has moved on, the other call's news may have come first.
        let left = Set(known?.states.map(\.userID) ?? []).subtracting(news.states.map(\.userID))
        for call in calls.values where !left.isEmpty && !state.isMessageRequest(call.channelID) {
            for moved in call.states where left.contains(moved.userID) {
                emit(.voiceStateUpdate, body: moved.encoded(in: nil))
            }
        }
    }

    /// Shows the call of a message request that has just been accepted, as if it began now.
    func revealCall(in channelID: ChannelID) {
        if let call = calls.removeValue(forKey: channelID) { receive(call) }
    }

    /// Shows a new session the calls that are going on.
    func showCalls(to session: SessionKey) {
        for call in calls.values where !state.isMessageRequest(call.channelID) {
            emit(.callCreate, body: call.body(for: session))
        }
    }
}
