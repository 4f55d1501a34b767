import FluxCommands
import FluxCore

/// The call of a DM, as its recipients see it. A value without I/O; `now` is milliseconds of the engine's clock.
struct DirectCall {
    /// A state that was wished for longer ago begins no message: an earlier owner has left it behind. It exceeds the window of
    /// `VoiceLimits.calls`, so a call beyond that limit gets its message late.
    private static let wishSeconds: Int64 = 90

    private(set) var states: [UserID: VoiceState] = [:]
    private var rings: [UserID: (callerID: UserID, until: UInt64)] = [:]
    /// The rings of those who have blocked their caller. Only the others see them, so that the block does not show.
    private var silentRings: [UserID: (callerID: UserID, until: UInt64)] = [:]
    private var windows: [UserID: (messages: RateWindow, rings: RateWindow)] = [:]
    /// Those whom the last news may not have reached.
    var untold: Set<UserID> = []
    var journal = CallJournal()

    mutating func show(_ changed: [VoiceState], time: Timestamp) {
        for state in changed { states[state.userID] = state.channelID == nil ? nil : state }
        stopRinging(changed.map(\.userID), as: .stopped)
        journal.noteParticipants(Array(states.keys))
        guard states.isEmpty else { return }
        stopRinging(Array(rings.keys) + silentRings.keys, as: .missed)
        journal.end(at: time)
    }

    /// Rings those who are not in the call. Ringing somebody again only prolongs their ring, and is free.
    mutating func ring(_ userIDs: [UserID], by callerID: UserID, blockedBy blockers: Set<UserID> = [], at now: UInt64)
        throws(APIError)
    {
        let absent = userIDs.filter { states[$0] == nil && $0 != callerID }
        if absent.contains(where: { rings[$0] == nil && silentRings[$0] == nil }) {
            let decision = windows[callerID, default: (RateWindow(), RateWindow())].rings
                .take(VoiceLimits.calls, at: now)
            guard decision.isAllowed else {
                throw .rateLimited(retryAfter: Double(decision.resetAfterMilliseconds) / 1000)
            }
        }
        for id in absent {
            guard !blockers.contains(id) else {
                silentRings[id] = (callerID, now + VoiceLimits.ringMilliseconds)
                continue
            }
            if rings[id] == nil { journal.noteRing(.ringing, of: id, by: callerID) }
            rings[id] = (rings[id]?.callerID ?? callerID, now + VoiceLimits.ringMilliseconds)
        }
    }

    mutating func decline(by userID: UserID) {
        if rings[userID] != nil { journal.noteDecline(by: userID) }
        stopRinging([userID], as: .stopped)
    }

    mutating func stopRinging(_ userIDs: [UserID], as state: RingChange.State) {
        for id in userIDs {
            silentRings[id] = nil
            if let ring = rings.removeValue(forKey: id) { journal.noteRing(state, of: id, by: ring.callerID) }
        }
    }

    /// Ends the rings that have timed out, and begins the message of a call that has none.
    mutating func advance(to now: UInt64, time: Timestamp) {
        let lasting = silentRings.filter { now < $0.value.until }
        stopRinging(rings.filter { now >= $0.value.until }.map(\.key), as: .missed)
        silentRings = lasting
        windows = windows.filter { !$0.value.messages.isOver(at: now) || !$0.value.rings.isOver(at: now) }
        guard journal.canBegin else { return }
        let callers = Set(rings.values.map(\.callerID)).union(silentRings.values.map(\.callerID))
        let recent = states.values.filter {
            callers.contains($0.userID) || time < $0.wishedAt.adding(seconds: Self.wishSeconds)
        }
        guard let authorID = recent.min(by: { $0.wishedAt < $1.wishedAt })?.userID else { return }
        let decision = windows[authorID, default: (RateWindow(), RateWindow())].messages
            .take(VoiceLimits.calls, at: now)
        guard decision.isAllowed else { return }
        journal.begin(by: authorID)
        journal.noteParticipants([authorID] + states.keys.sorted())
        for (id, ring) in rings { journal.noteRing(.ringing, of: id, by: ring.callerID) }
    }

    func news(of channelID: ChannelID, for recipient: UserID) -> CallUpdate {
        CallUpdate(
            channelID: channelID, states: states.values.sorted { $0.userID < $1.userID },
            ringing: Set(silentRings.keys).subtracting([recipient]).union(rings.keys).sorted())
    }
}
