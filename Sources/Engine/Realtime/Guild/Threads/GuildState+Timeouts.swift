import FluxCore

/// A timeout hides the private threads that only MANAGE_THREADS shows. Their readers are cached and clients hold lists of them, so
/// here a timeout lasts until `endTimeouts` announces its end.
extension GuildState {
    /// Whether a member is timed out or pending.
    func isRestricted(_ userID: UserID) -> Bool { timeouts[userID] != nil || members[userID]?.member.pending == true }

    /// Members with equal keys have equal sight of threads.
    func sightKey(of userID: UserID) -> AccessKey? {
        var key = members[userID]?.access
        if isRestricted(userID) { key?.individual = userID }
        return key
    }

    /// Forgets the timeouts that are over, and returns the events for those who see more threads now.
    mutating func endTimeouts(at now: Timestamp, listens: (UserID) -> Bool) -> [GuildEvent] {
        let ended = timeouts.filter { $0.value <= now }.keys
        guard !ended.isEmpty else { return [] }
        let changes = ended.compactMap { members[$0]?.member }.map(GuildChange.memberUpdated)
        let sights = threadSights(before: changes, listens: listens)
        for userID in ended { timeouts[userID] = nil }
        threads.forgetViewers()
        return threadSyncs(since: sights)
    }
}
