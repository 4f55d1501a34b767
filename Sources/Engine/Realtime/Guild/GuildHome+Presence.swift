import FluxCore
import NIOCore

/// How members' presences enter the guild's stream: the shell around `PresenceBacklog`.
extension GuildHome {
    /// A member's presence changed. It goes only where somebody listens.
    func receive(_ presence: Presence, isLearned: Bool = false) {
        guard state?.apply(presence) == true, loop.relays.hasSubscribers(publisher.key) else { return }
        if presenceBacklog.admit(presence.userID, isLearned: isLearned, memberCount: state?.members.count ?? 0) {
            publishPresence(of: presence.userID)
        } else {
            hasUnpublishedPresence = true
            scheduleBacklog()
        }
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
