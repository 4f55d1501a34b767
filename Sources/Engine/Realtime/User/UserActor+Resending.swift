import FluxCluster
import FluxCore
import FluxStore

/// Events that a user's owner sends again on behalf of an owner that died.
extension UserActor {
    /// Tells again what the owner before this one may have told in vain, and what does not show in `version`.
    func resendAfterFailover() {
        guard !isMadeUpFor else { return }
        isMadeUpFor = true
        // A mark that has changed since is in this owner's part of the stream.
        for mark in lateMarks where state.readMarks[mark.channelID] == mark {
            let event = mark.event
            emit(event.kind, body: event.body)
        }
        if !user.isBot { correctMarks() }
        compareSoon()
        friends.uncertain = Set(state.friendIDs)
        askFriends(state.friendIDs, after: Self.friendsDelay)
    }

    /// Takes back the acks that were shown and never stored. Only the sessions know which those are.
    private func correctMarks() {
        emit(.messageAck, body: OwnerMarks(state.readMarks.mapValues(\.lastMessageID)).body, audience: .nobody)
        // A correction clears a DM's count, and may take back an own message's mark that is still on its way.
        recountUnreadDirects()
        expectMissedMessages()
    }

    /// How long before a death something may have been told in vain.
    private static var lateness: Int64 { 60_000_000 }
    /// The most acks that are told again.
    private static var maximumLateMarks: Int { 100 }

    /// Returns the user's recent read marks, as stored.
    static func lateMarks(in loaded: LoadedUser, at now: Timestamp) -> [ReadMark] {
        loaded.readStates
            .filter { $0.version > 0 && $0.state.updatedAt.microseconds > now.microseconds - lateness }
            .suffix(maximumLateMarks)
            .map(ReadMark.init)
    }
}
