import FluxCluster
import FluxCore

/// Events that a user's owner sends again on behalf of an owner that died.
extension UserActor {
    /// Tells again what the owner before this one may have told in vain, and what does not show in `version`.
    func resendAfterFailover() {
        guard !isMadeUpFor else { return }
        isMadeUpFor = true
        if !user.isBot { correctMarks() }
        compareSoon()
        friends.uncertain = Set(state.friendIDs)
        askFriends(state.friendIDs, after: Self.friendsDelay)
    }

    /// Only the sessions know which marks they have missed, and which of theirs were never stored.
    private func correctMarks() {
        let marks = OwnerMarks(state.readMarks.mapValues { ($0.lastMessageID, $0.version) })
        emit(.messageAck, body: marks.body, audience: .nobody)
        // A correction clears a DM's count.
        recountUnreadDirects()
    }
}
