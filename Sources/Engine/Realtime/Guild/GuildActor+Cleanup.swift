import Distributed
import FluxCluster
import FluxCore
import FluxStore

/// The work that follows a change, such as a deletion or a ban. It runs in bounded steps outside the guild's turn, and the next owner finds what is left.
extension GuildActor {
    /// Carries out one of the guild's own outbox entries. If it fails, `OutboxSweep` brings it back.
    @discardableResult
    func startCleanup(_ entry: OutboxEntry) -> Task<Void, Never> {
        if let running = cleanups[entry.id] { return running }
        // A ban's purge may take longer than its request waits.
        let trace = EventCause.current?.trace ?? RequestTrace.current
        let task = Task { await RequestTrace.with(trace) { await self.cleanUp(entry) } }
        cleanups[entry.id] = task
        return task
    }

    private func cleanUp(_ entry: OutboxEntry) async {
        defer { cleanups[entry.id] = nil }
        do {
            // A join must not wait for a purge.
            if case .task(let channelID, let task)? = GuildNotice(entry) {
                return try await run(task, in: channelID, entry.id)
            }
            if GuildNotice(entry) == .restoreMessages { return try await restoreMessages(entry.id) }
            guard await cleanupTurns.enter() else { return }
            defer { cleanupTurns.leave() }
            guard home.isCurrent else { return }
            switch GuildNotice(entry) {
            case .purge(let purge)?: try await carryOut(purge, entry.id)
            case .formerMembers(let userIDs)?: try await tell(formerMembers: userIDs, entry.id)
            case .userChanged?, .ruleHit?, .task?, .restoreMessages?, nil: break
            }
        } catch {
            services.logger.warning("guild \(home.guildID) will try outbox entry \(entry.id) again: \(error)")
        }
    }

    /// The entry's id is the idempotency key, so a second start does no harm.
    private func run(_ task: ChannelTask, in channelID: ChannelID, _ entry: Snowflake) async throws {
        do {
            _ = try await services.system.invoke(
                GuildCalls.errand, on: ChannelLocation(guildID: home.guildID).address(of: channelID),
                .once(key: entry, task))
        } catch let refusal as APIError where refusal.status < 500 {
            // The channel or the message has gone meanwhile.
        }
        // Outside the turn, so a look into the outbox may have read the entry already, and start it again.
        try await commit([.removeFromOutbox(entry)])
    }

    private func carryOut(_ purge: MessagePurge, _ entry: Snowflake) async throws {
        // Messages that were accepted while the ban was being committed are stored after this.
        try await commit([])
        let now = try services.identifiers.next().timestamp
        var webhookIDs: Set<WebhookID> = []
        for id in purge.authorIDs where home.state?.bans[id] == nil {
            if try await services.userReads.find(id) == nil { webhookIDs.insert(id) }
        }
        let parts = home.state.map { $0.bans.extending(purge, to: now, webhookIDs: webhookIDs, $0) }
        var withdrawals: [Statement] = []
        for part in parts ?? [purge] {
            try await remove(part)
            // An undo's messages take their copies along, and it touches nothing else.
            guard !part.keeping.isUndo else { continue }
            withdrawals.append(
                .withdrawPluginPosts(
                    for: part.authorIDs, keptIn: part.keeping.itemIDs, in: home.guildID, since: part.since,
                    until: part.until))
        }
        try await commitInTurn([.takeFromOutbox(entry)] + withdrawals)
    }

    private func remove(_ purge: MessagePurge) async throws {
        let (recent, isUndo) = (purge.recent(in: services.database), purge.keeping.isUndo)
        let guildPurge = isUndo ? GuildPurge(purge) : try await readAuditLog(for: purge, recent)
        try await applyUnaudited { $0.isDeleted || isUndo ? [] : guildPurge.changes($0) }
        let channelIDs = try await recent.channels(of: home.guildID)
        for channelID in guildPurge.threadIDs.union(channelIDs).sorted() {
            do {
                try await home.retain([channelID])
                defer { home.release([channelID]) }
                guard home.state?.isDeleted == false else { continue }
                try await services.channel(channelID).purgeAuthors(
                    purge.authorIDs, since: purge.since, until: purge.until, keeping: purge.keeping)
                guard home.state?.channels[channelID] == nil else { continue }
                let kept = try await keptThread(channelID)
                try await applyUnaudited { guildPurge.changes(toThread: channelID, kept: kept, $0) }
            } catch let error as APIError where error.code == APIError.unknownChannel.code {
                // Deleted meanwhile, with its messages.
                continue
            }
        }
        guard isUndo, let itemID = purge.keeping.itemIDs.first?.value else { return }
        // The account's own policy may have deleted some of them first.
        try await commit([])
        try await recent.moveKeptMessages(in: home.guildID, to: itemID)
        home.announceDeletedItems()
    }

    private func keptThread(_ id: ChannelID) async throws -> Channel? {
        guard home.channel(id) == nil else { return nil }
        // Its count of messages is stored after this.
        try await commit([])
        return try await DeletedItems(services.database).threads(among: [id]).first
    }

    private func readAuditLog(for purge: MessagePurge, _ recent: RecentAuthors) async throws -> GuildPurge {
        var (found, cursor) = (GuildPurge(purge), Snowflake(0))
        while true {
            let entries = try await recent.auditEntries(of: GuildPurge.actions, in: home.guildID, after: cursor)
            guard let last = entries.last else { return found }
            cursor = last.id
            found.read(entries)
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
        // An actor that is loaded later reads its user's guilds by itself.
        let loaded = await services.loadedUsers(among: userIDs, of: home.guildID)
        let affected = try await DeletedGuilds(services.database).affected(by: home.guildID, among: userIDs)
        let notices = try loaded.union(affected).map { notice.entry(id: try identifiers.next(), to: $0, at: .now()) }
        try await commitInTurn([.takeFromOutbox(entry), .insertOutbox(notices)])
        await services.hint(notices.compactMap(\.target))
        try await Task.sleep(for: .now - begun)
    }

    /// The outbox is read in a turn too, so an entry that this takes out is not started again.
    func commitInTurn(_ statements: [Statement]) async throws {
        guard await turns.enter() else { throw APIError.notCommitted }
        defer { turns.leave() }
        try await commit(statements)
    }
}
