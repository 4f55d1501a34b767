import FluxCore

/// A change of a voice state that was asked for over REST. The guild has checked the caller's permissions.
enum VoiceCommand: Sendable, Equatable {
    case disconnect
    case move(to: ChannelID)
    case stage(ChannelID, suppress: Bool, requestedAt: Timestamp?)
}

/// The voice states of a guild or a DM, and the decisions about them. A value without I/O. No decision looks at the other states.
struct VoiceTable {
    private struct Counts: Equatable {
        var people = 0
        var speakers = 0
        var streams = 0
    }

    /// Of the users who are in a channel.
    private(set) var states: [UserID: VoiceState] = [:]
    private var rooms: [ChannelID: Counts] = [:]

    mutating func put(_ state: VoiceState) {
        if let old = states[state.userID] { count(old, by: -1) }
        count(state, by: 1)
        states[state.userID] = state.channelID == nil ? nil : state
    }

    /// Decides an op 4 with a channel. A refused camera or screen does not hold up the rest, which may be a mute.
    func decide(_ wish: VoiceState, _ rights: VoiceRights) throws(APIError) -> (state: VoiceState, refusal: APIError?) {
        var state = try seated(wish, rights, passesUserLimit: rights.permissions.contains(.moveMembers))
        guard state.isStreaming else { return (state, wish.isStreaming ? .mayNotStream : nil) }
        guard present(wish.userID, rights)?.isStreaming != true, counts(rights).streams >= VoiceLimits.streams else {
            return (state, nil)
        }
        (state.selfVideo, state.selfStream) = (false, false)
        return (state, .tooManyStreams)
    }

    func decide(
        _ command: VoiceCommand, for userID: UserID, rights: (ChannelID) throws(APIError) -> VoiceRights
    ) throws(APIError) -> VoiceState {
        guard var state = states[userID] else { throw .notInVoice }
        switch command {
        case .disconnect: return state.ended
        case .move(let channelID):
            // Camera and screen stop, because the user has not chosen these viewers.
            return state.channelID == channelID
                ? state : try seated(state.ended, rights(channelID), passesUserLimit: true)
        case .stage(let channelID, let suppress, let requestedAt):
            guard state.channelID == channelID else { throw .unknownVoiceState }
            let rights = try rights(channelID)
            if state.suppress, !suppress, counts(rights).speakers >= VoiceLimits.speakersOnStage {
                throw .tooManySpeakers
            }
            (state.suppress, state.requestedToSpeakAt) = (suppress, requestedAt)
            return state.fitted(to: rights)
        }
    }

    /// Lets the key of a login stream into the user's channel. The stream of another login's key stops.
    func allowEncoder(of loginID: LoginID, for userID: UserID, _ rights: VoiceRights) throws(APIError) -> VoiceState {
        guard let old = present(userID, rights) else { throw .notInVoice }
        guard old.encoder?.loginID != loginID else { return old }
        var state = old.withIdleEncoder
        state.encoder = VoiceState.Encoder(loginID: loginID)
        guard state.fitted(to: rights).encoder != nil else { throw .mayNotStream }
        return state
    }

    /// The state while the key of a login streams.
    func startEncoder(of loginID: LoginID, for userID: UserID, _ rights: VoiceRights) throws(APIError) -> VoiceState {
        guard var state = present(userID, rights)?.withIdleEncoder else { throw .encoderNotAllowed }
        guard rights.permissions.contains(.stream), !(rights.isStage && state.suppress) else { throw .mayNotStream }
        guard state.encoder?.loginID == loginID else { throw .encoderNotAllowed }
        guard !state.selfStream else { throw .screenIsShared }
        guard states[userID]?.isStreaming == true || counts(rights).streams < VoiceLimits.streams else {
            throw .tooManyStreams
        }
        state.selfStream = true
        state.encoder?.isLive = true
        return state
    }

    private func seated(_ wish: VoiceState, _ rights: VoiceRights, passesUserLimit: Bool) throws(APIError) -> VoiceState
    {
        let old = present(wish.userID, rights)
        var limit = rights.isStage ? VoiceLimits.peopleOnStage : VoiceLimits.people
        if rights.channel.userLimit > 0, !passesUserLimit { limit = min(limit, rights.channel.userLimit) }
        guard old != nil || counts(rights).people < limit else { throw .roomIsFull(limit) }
        var state = wish
        state.channelID = rights.channel.id
        (state.suppress, state.requestedToSpeakAt) = (old?.suppress ?? true, old?.requestedToSpeakAt)
        // A person has one stream. A screen that they begin to share replaces their encoder, which must not come back by itself.
        state.encoder = wish.selfStream && old?.withIdleEncoder.selfStream != true ? nil : old?.encoder
        if state.encoder?.isLive == true { state.selfStream = true }
        return state.fitted(to: rights)
    }

    private func present(_ userID: UserID, _ rights: VoiceRights) -> VoiceState? {
        states[userID].flatMap { $0.channelID == rights.channel.id ? $0 : nil }
    }

    private func counts(_ rights: VoiceRights) -> Counts { rooms[rights.channel.id] ?? Counts() }

    private mutating func count(_ state: VoiceState, by step: Int) {
        guard let channelID = state.channelID else { return }
        var counts = rooms[channelID] ?? Counts()
        counts.people += step
        if !state.suppress { counts.speakers += step }
        if state.isStreaming { counts.streams += step }
        rooms[channelID] = counts.people == 0 ? nil : counts
    }
}
