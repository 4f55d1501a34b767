import Distributed
import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// The effects of the guild's changes on other actors, and of their changes on the guild (I11).
extension GuildActor: OutboxReader {
    /// Up to how many people a caller's answer waits for; the deletion of a large guild reaches its members later.
    static var awaitedNotices: Int { GuildOperation.bulkBanLimit }

    var outboxKey: StreamKey { .guild(home.guildID) }

    func take(waiting: [OutboxEntry]) async throws -> Bool {
        for entry in waiting { try await take(entry) }
        return false
    }

    private func take(_ entry: OutboxEntry) async throws {
        switch GuildNotice(entry) {
        case .userChanged(let userID)?: try await take(entry.id, changed: userID)
        case .purge?: await carryOutPurge(entry)
        case nil:
            services.logger.error("guild \(home.guildID): outbox entry \(entry.id) says nothing that is known")
            try await commit([.takeFromOutbox(entry.id)])
        }
    }

    /// Takes in that a member's account looks different.
    private func take(_ entry: Snowflake, changed userID: UserID) async throws {
        let user = try await services.userReads.find(userID)
        let changes = user.flatMap { home.state?.changes(with: $0) } ?? []
        guard !changes.isEmpty else { return try await commit([.takeFromOutbox(entry)]) }
        let plan = GuildPlan(changes: changes, reply: .nothing)
        let identifiers = services.identifiers
        let notices = try plan.notices(of: home.guildID, members: home.state?.memberIDs ?? [], at: .now()) {
            () throws(APIError) in try identifiers.next()
        }
        try await commit(
            [.takeFromOutbox(entry)] + home.statements(for: plan) + (notices.isEmpty ? [] : [.insertOutbox(notices)]))
        home.apply(plan)
        guard !notices.isEmpty else { return }
        let services = services
        // Not waited for: they may be waiting for this guild.
        Task.detached { await services.hint(notices.compactMap(\.target)) }
    }

    /// Deletes the messages of a purge, if the entry is one. It leaves the outbox when all of them are deleted.
    func carryOutPurge(_ entry: OutboxEntry) async {
        guard case .purge(let purge)? = GuildNotice(entry) else { return }
        do {
            let threads =
                home.state?.threads.all.values.filter { $0.lastMessageID.map { $0.timestamp >= purge.since } ?? false }
                ?? []
            let channels = home.state?.isDeleted == false ? (home.state?.orderedChannels ?? []) + threads : []
            var ids = channels.filter(\.kind.holdsMessages).map(\.id)
            if case let forums = channels.filter(\.kind.isForum).map(\.id), !forums.isEmpty {
                let posts = try await Posts(services.database).ids(
                    in: forums, writtenInBy: purge.authorIDs, from: .lowest(atMilliseconds: purge.since.milliseconds))
                ids += Set(posts).subtracting(ids)
            }
            for id in ids {
                do {
                    try await services.channel(id)
                        .purgeAuthors(purge.authorIDs, since: purge.since, until: purge.until)
                } catch let error as APIError where error.code == APIError.unknownChannel.code {
                    // Deleted meanwhile, with its messages.
                    continue
                }
            }
            let plan = GuildPlan(changes: home.state?.deletions(after: purge) ?? [], reply: .nothing)
            try await commit([.takeFromOutbox(entry.id)] + (plan.changes.isEmpty ? [] : home.statements(for: plan)))
            if !plan.changes.isEmpty { home.apply(plan) }
        } catch {
            services.logger.warning("messages of a banned user stay for now in guild \(home.guildID): \(error)")
        }
    }
}

extension GuildPlan {
    /// The outbox entries that are written with the plan's changes.
    /// - Parameter members: the guild's members before.
    func notices(
        of guildID: GuildID, members: [UserID], at now: Timestamp, mint: () throws(APIError) -> Snowflake
    ) throws(APIError) -> [OutboxEntry] {
        var entries: [OutboxEntry] = []
        for userID in usersConcerned(among: members) {
            entries.append(UserNotice.membership(guildID).entry(id: try mint(), to: userID, at: now))
        }
        for case .newMembers(let change) in changes {
            guard let (request, kind, body) = change.event(forModerators: false) else { continue }
            entries.append(UserNotice.joinRequest(kind, body).entry(id: try mint(), to: request.userID, at: now))
        }
        if let purge { entries.append(GuildNotice.purge(purge).entry(id: try mint(), to: guildID, at: now)) }
        return entries
    }
}
