import Distributed
import FluxCluster
import FluxCore
import FluxStore

/// The work that follows a deletion or a ban. It runs in bounded steps outside the guild's turn, and the next owner finds what is left.
extension GuildActor {
    /// Carries out one of the guild's own outbox entries, after those before it. If it fails, `OutboxSweep` brings it back.
    @discardableResult
    func startCleanup(_ entry: OutboxEntry) -> Task<Void, Never> {
        if let running = cleanups[entry.id] { return running }
        let task = Task { await self.cleanUp(entry) }
        cleanups[entry.id] = task
        return task
    }

    private func cleanUp(_ entry: OutboxEntry) async {
        defer { cleanups[entry.id] = nil }
        guard await cleanupTurns.enter() else { return }
        defer { cleanupTurns.leave() }
        guard home.isCurrent else { return }
        do {
            switch GuildNotice(entry) {
            case .purge(let purge)?: try await carryOut(purge, entry.id)
            case .formerMembers(let userIDs)?: try await tell(formerMembers: userIDs, entry.id)
            case .userChanged?, nil: break
            }
        } catch {
            services.logger.warning("guild \(home.guildID) will try outbox entry \(entry.id) again: \(error)")
        }
    }

    private func carryOut(_ purge: MessagePurge, _ entry: Snowflake) async throws {
        // Messages that were accepted while the ban was being committed are stored after this.
        try await commit([])
        let now = try services.identifiers.next().timestamp
        let parts = home.state.map { $0.bans.extending(purge, to: now, $0) }
        for part in parts ?? [purge] { try await purgeChannels(part) }
        try await commitInTurn([.takeFromOutbox(entry)])
    }

    private func purgeChannels(_ purge: MessagePurge) async throws {
        let recent = RecentAuthors(purge.authorIDs, since: purge.since, until: purge.until, services.database)
        for (channelID, first) in try await recent.channels(of: home.guildID) {
            do {
                try await home.retain([channelID])
                defer { home.release([channelID]) }
                guard home.state?.isDeleted == false, home.channel(channelID) != nil else { continue }
                try await services.channel(channelID).purgeAuthors(
                    purge.authorIDs, since: purge.since, until: purge.until)
                if first == channelID {
                    try await applyUnaudited { GuildThreads.deletion(of: channelID, after: purge, $0) }
                }
            } catch let error as APIError where error.code == APIError.unknownChannel.code {
                // Deleted meanwhile, with its messages.
                continue
            }
        }
    }

    /// Commits the server's own changes. They get no audit entries, which would keep the texts that they remove.
    func applyUnaudited(_ decide: (GuildState) -> [GuildChange]) async throws {
        guard await turns.enter() else { throw APIError.notCommitted }
        defer { turns.leave() }
        guard let changes = home.state.map(decide), !changes.isEmpty else { return }
        let plan = GuildPlan(changes: changes, reply: .nothing)
        try await commit(home.statements(for: plan))
        home.apply(plan)
    }

    private func tell(formerMembers userIDs: [UserID], _ entry: Snowflake) async throws {
        let (identifiers, notice, begun) = (
            services.identifiers, UserNotice.membership(home.guildID), ContinuousClock.now
        )
        let notices = try userIDs.map { notice.entry(id: try identifiers.next(), to: $0, at: .now()) }
        try await commitInTurn([.takeFromOutbox(entry), .insertOutbox(notices)])
        await services.hint(notices.compactMap(\.target))
        try await Task.sleep(for: .now - begun)
    }

    /// The outbox is read in a turn too, so an entry that this takes out is not started again.
    private func commitInTurn(_ statements: [Statement]) async throws {
        guard await turns.enter() else { throw APIError.notCommitted }
        defer { turns.leave() }
        try await commit(statements)
    }
}
