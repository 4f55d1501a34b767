import FluxCluster
import FluxCore

extension DirectConversation: VoiceHostContext {
    var voiceHost: VoiceHost { .direct(value.id) }

    func voiceRights(of userID: UserID, in channelID: ChannelID) throws(APIError) -> VoiceRights {
        let permissions = try permissions(of: userID, in: channelID)
        guard !isBlocked else { throw .cannotMessageUser }
        return VoiceRights(channel: value, permissions: permissions.union(.stream))
    }

    func show(_ states: [VoiceState]) {
        voiceCall.show(states)
        announceCall()
    }

    func invite(_ userID: UserID, body: [UInt8]) {
        let event = DirectEvent(
            channelID: value.id, kind: .voiceServerUpdate, body: body, head: DirectHead(), isLogged: false)
        loop.services.system.invoke(
            UserCalls.directEvent, on: .user(userID), event, replyOn: loop.index, deadline: VoiceCalls.deadline
        ) { _ in }
    }

    func voiceRoundPassed() { announceCall(isRepeat: true) }

    func announceCall(isRepeat: Bool = false) {
        var news = voiceCall.news(of: value.id, at: loop.now)
        let untold = exchange(&voiceCall.untold, with: [])
        for former in untold.subtracting(value.recipients) { tell(CallUpdate(channelID: value.id), to: former) }
        for recipient in value.recipients {
            news.isRepeat = isRepeat && !untold.contains(recipient)
            news.opening = announcement(for: recipient)
            tell(news, to: recipient)
        }
    }

    /// Brings the call in line with a block, or with other recipients.
    func reviewCall(without removed: [UserID] = []) {
        guard let coordinator = loop.voice[value.id] else { return }
        coordinator.reviewAll()
        voiceCall.stopRinging(removed)
        for userID in removed { tell(CallUpdate(channelID: value.id), to: userID) }
    }

    private func tell(_ news: CallUpdate, to userID: UserID) {
        loop.services.system.invoke(
            VoiceCalls.callNews, on: .user(userID), news, replyOn: loop.index, deadline: VoiceCalls.deadline
        ) { [loop] result in
            if case .failure = result, !news.isRepeat { loop.directs[news.channelID]?.voiceCall.untold.insert(userID) }
        }
    }
}
