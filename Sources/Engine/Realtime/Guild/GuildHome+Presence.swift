import FluxCore
import NIOCore

/// How members' presences enter the guild's stream: the shell around `PresenceBacklog`.
extension GuildHome {
    /// A member's presence changed. It is published even if nobody listens, because a relay may be about to return.
    func receive(_ presence: Presence, isLearned: Bool = false) {
        if state?.apply(presence) == true { announce(presence.userID, isLearned: isLearned) }
    }

    private func announce(_ userID: UserID, isLearned: Bool) {
        if presenceBacklog.admit(userID, isLearned: isLearned, memberCount: state?.members.count ?? 0) {
            publishPresence(of: userID)
        } else {
            hasUnpublishedPresence = true
            scheduleBacklog()
        }
    }

    /// Sessions of an owner that has died may show members who have gone since, and nobody knows which. So the guild repeats who is
    /// offline, once the others have had time to return.
    func repeatOfflineMembers() {
        guard !exchange(&knowsShownPresences, with: true) else { return }
        owesOfflineMembers = true
        announceOfflineMembers(in: loop.services.limits.offlineDelay)
    }

    private func announceOfflineMembers(in delay: TimeAmount) {
        loop.executor.eventLoop.scheduleTask(in: delay) { [weak self, weak loop] in
            guard let self, loop != nil, isCurrent else { return }
            // Those who have not been asked yet would go offline and come back.
            guard !presenceQuestions.isLearning else { return announceOfflineMembers(in: .seconds(1)) }
            owesOfflineMembers = false
            for id in state?.memberIDs ?? [] where state?.presences[id] == nil { announce(id, isLearned: true) }
        }
    }

    /// The presences for the next owner. None while sessions may show others, so that it goes on as after a death.
    var presencesToHandOver: [MemberPresence] {
        if owesOfflineMembers || presenceBacklog.isHeard && presenceBacklog.isPending { return [] }
        return state?.presences.values.map(MemberPresence.init) ?? []
    }

    private func publishPresence(of userID: UserID) {
        if let event = state?.presenceEvent(of: userID) { publish(event) }
    }

    private func scheduleBacklog() {
        guard !exchange(&isBacklogScheduled, with: true) else { return }
        loop.executor.eventLoop.scheduleTask(in: .seconds(1)) { [weak self] in self?.publishBacklog() }
    }

    private func publishBacklog() {
        isBacklogScheduled = false
        guard loop.guilds[guildID] === self else { return }
        // No client gets this. It moves the stream, so that member lists are read again.
        if exchange(&hasUnpublishedPresence, with: false) {
            publish(GuildEvent(.presenceUpdate, body: [], audience: .nobody))
        }
        for userID in presenceBacklog.takeDue(at: loop.now) { publishPresence(of: userID) }
        if presenceBacklog.isPending { scheduleBacklog() }
    }
}
