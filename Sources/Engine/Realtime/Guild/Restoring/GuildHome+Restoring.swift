import FluxCluster
import FluxCore
import FluxStore

/// What a restoration needs beyond the guild's state.
extension GuildHome {
    func announceDeletedItems() {
        if let event = state?.deletedItemsEvent { publish(event) }
    }

    /// Tells the relays the restored heads, because one without them would seem to have missed all those messages (I6).
    func restored(_ changes: [GuildChange]) {
        for id in changes.compactMap(\.restoredChannel).flatMap(\.ids) {
            threadUses.storedAsUnloaded.remove(id)
            guard let channel = channel(id), channel.lastSeq > 0 else { continue }
            let head = ChannelHead(channelID: id, sequence: channel.lastSeq, epoch: channel.epoch)
            publish(GuildEvent(.guildUpdate, body: [], audience: .nobody), .headAndVersion(head, version: version))
        }
        guard let heads = state?.deletedHeads, !heads.isEmpty else { return }
        // `channel` reads `state`, which an assignment through `state?` already holds exclusively.
        let inUse = heads.filter { threadUses.uses[$0.key] != nil && channel($0.key) == nil }
        state?.deletedHeads = inUse
    }

    /// Loads a restored channel's archived threads whose actors have stayed active, because those do not ask again.
    func reloadThreadsInUse(isolation: isolated (any Actor)? = #isolation) async throws(APIError) {
        let missing = threadUses.uses.keys.filter { channel($0) == nil }
        for id in missing { threadUses.uses[id]?.wasLoaded = false }
        try await retain(missing)
        release(missing)
    }

    /// The next step of writing a restored role into members' rows. Its events come first, so that a crash can only repeat them.
    /// - Returns: its statements, and what to call once they are committed.
    func nextUnstoredRole() -> (statements: [Statement], done: (GuildHome) -> Void) {
        guard let (id, holders) = state?.unstoredRoles.first else { return ([], { _ in }) }
        let (step, rest) = (Array(holders.suffix(GuildLimits.cleanupRows)), holders.dropLast(GuildLimits.cleanupRows))
        for userID in step where state?.isMember(userID) == true {
            guard var event = state?.memberEvent(.guildMemberUpdate, of: userID) else { continue }
            event.isSummarized = sendsSummaries
            publish(event)
        }
        return (
            Statement.giveRestoredRole(id, to: step, rest: rest.last, guildID: guildID),
            { home in
                guard home.state?.unstoredRoles[id] == holders else { return }
                home.state?.unstoredRoles[id] = rest.isEmpty ? nil : Array(rest)
                // The restoration had a summary, but the moderators' lists show the role only now.
                if rest.isEmpty, home.sendsSummaries, let event = home.state?.membersSummary { home.publish(event) }
            }
        )
    }
}
