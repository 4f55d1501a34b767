import Distributed
import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// The effects of the guild's changes on other actors, and of their changes on the guild (I11).
extension GuildActor: OutboxReader {
    /// Up to how many people a caller's answer waits for; the deletion of a large guild reaches its members later.
    static var awaitedNotices: Int { GuildOperation.bulkBanLimit }

    /// How far the clock of a notice's sender may be ahead.
    private static var clockSkewSeconds: Int64 { 5 }

    var outboxKey: StreamKey { .guild(home.guildID) }

    func take(waiting: [OutboxEntry]) async throws {
        for entry in waiting { try await take(entry) }
    }

    private func take(_ entry: OutboxEntry) async throws {
        switch GuildNotice(entry) {
        case .userChanged(let userID)?: try await take(entry, changed: userID)
        case .purge?, .formerMembers?, .task?, .restoreMessages?: startCleanup(entry)
        case .ruleHit?: startActions(entry)
        case nil:
            services.logger.error("guild \(home.guildID): outbox entry \(entry.id) says nothing that is known")
            try await commit([.takeFromOutbox(entry.id)])
        }
    }

    /// Takes in that a member's account looks different, or blocks other people.
    private func take(_ entry: OutboxEntry, changed userID: UserID) async throws {
        let user = try await services.userReads.find(userID)
        // An owner that has read the new account with the guild sees no change, but its sessions still hold the old one.
        let mayBeLoaded = home.loadedAt.map { entry.createdAt < $0.adding(seconds: Self.clockSkewSeconds) } ?? false
        var changes = user.flatMap { home.state?.changes(with: $0, evenIfKnown: mayBeLoaded) } ?? []
        if user?.isBot == false, user?.isDeleted == false, home.state?.isDeleted == false,
            home.state?.isMember(userID) == true
        {
            let blocked = try await Contacts(services.database).blocks(of: [userID])[userID] ?? []
            if mayBeLoaded || blocked != home.state?.blocks.blocked[userID] ?? [] {
                let isUncertain = mayBeLoaded || home.owesOfflineMembers
                changes.append(.subject(BlocksChange(userID: userID, blocked: blocked, isUncertain: isUncertain)))
            }
        }
        // A message's batch may have stored a read mark while its author's account was being deleted.
        let taken: [Statement] =
            [.takeFromOutbox(entry.id)] + (user?.isDeleted == true ? [.deleteReadStates(of: userID)] : [])
        guard !changes.isEmpty else { return try await commit(taken) }
        var plan = GuildPlan(changes: changes, reply: .nothing)
        home.addSuspensions(to: &plan)
        let notices = try notices(for: plan)
        try await commit(taken + home.statements(for: plan) + (notices.isEmpty ? [] : [.insertOutbox(notices)]))
        home.apply(plan)
        guard !notices.isEmpty else { return }
        services.hintLater(Array(Set(notices.compactMap(\.target))))
    }

    /// The outbox entries that are written with a plan's changes. A large prune, and a large guild's deletion or restoration, have one for each batch of members.
    func notices(for plan: GuildPlan) throws(APIError) -> [OutboxEntry] {
        let (identifiers, members) = (services.identifiers, home.state?.memberIDs ?? [])
        let concernsAll = plan.changes.contains { if case .guildDeleted = $0 { true } else { $0.restoresGuild } }
        let isPrune = plan.changes.contains {
            if case .audited(let entry) = $0 { entry.action == .prune } else { false }
        }
        let crowd: [UserID] = concernsAll ? members : isPrune ? plan.removedMembers : []
        let batched: [UserID] = crowd.count > Self.awaitedNotices ? crowd : []
        // The batches may take minutes, and the owner waits to see the result.
        let later = Set(batched).subtracting(home.state.map { [$0.guild.ownerID] } ?? [])
        var entries = try plan.notices(of: home.guildID, members: members, except: later, at: .now()) {
            () throws(APIError) in try identifiers.next()
        }
        for start in stride(from: 0, to: batched.count, by: GuildLimits.cleanupRows) {
            let batch = GuildNotice.formerMembers(Array(batched[start...].prefix(GuildLimits.cleanupRows)))
            entries.append(batch.entry(id: try identifiers.next(), to: home.guildID, at: .now()))
        }
        return entries
    }
}

extension GuildPlan {
    /// The outbox entries that are written with the plan's changes.
    /// - Parameters:
    ///   - members: the guild's members before.
    ///   - later: those who are told by a batch.
    func notices(
        of guildID: GuildID, members: [UserID], except later: Set<UserID> = [], at now: Timestamp,
        mint: () throws(APIError) -> Snowflake
    ) throws(APIError) -> [OutboxEntry] {
        var entries: [OutboxEntry] = []
        for userID in usersConcerned(among: members) where !later.contains(userID) {
            entries.append(UserNotice.membership(guildID).entry(id: try mint(), to: userID, at: now))
        }
        for case .subject(let change as NewMemberChange) in changes {
            guard let (request, kind, body) = change.event(forModerators: false) else { continue }
            entries.append(UserNotice.joinRequest(kind, body).entry(id: try mint(), to: request.userID, at: now))
        }
        for (channelID, task) in errands {
            entries.append(GuildNotice.task(channelID, task).entry(id: try mint(), to: guildID, at: now))
        }
        if let purge { entries.append(GuildNotice.purge(purge).entry(id: try mint(), to: guildID, at: now)) }
        if restoresMessages { entries.append(GuildNotice.restoreMessages.entry(id: try mint(), to: guildID, at: now)) }
        return entries
    }
}
