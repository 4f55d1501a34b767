import FluxCore

/// The call of a DM, as its recipients see it. A value without I/O; times are milliseconds of the engine's clock.
struct DirectCall {
    private(set) var states: [UserID: VoiceState] = [:]
    private var ringsUntil: [UserID: UInt64] = [:]
    /// Those whom the last news may not have reached.
    var untold: Set<UserID> = []

    mutating func show(_ changed: [VoiceState]) {
        for state in changed {
            states[state.userID] = state.channelID == nil ? nil : state
            ringsUntil[state.userID] = nil
        }
        if states.isEmpty { ringsUntil = [:] }
    }

    mutating func ring(_ userIDs: [UserID], at now: UInt64) {
        for id in userIDs where states[id] == nil { ringsUntil[id] = now + VoiceLimits.ringMilliseconds }
    }

    mutating func stopRinging(_ userIDs: [UserID]) { for id in userIDs { ringsUntil[id] = nil } }

    func news(of channelID: ChannelID, at now: UInt64) -> CallUpdate {
        CallUpdate(
            channelID: channelID, states: states.values.sorted { $0.userID < $1.userID },
            ringing: ringsUntil.filter { now < $0.value }.keys.sorted())
    }
}
