import FluxCommands
import FluxCore

/// Keeping people out.
extension GuildState {
    func banPage(before: UserID?, after: UserID?, limit: Int) -> [Ban] {
        let ordered = bans.keys.filter { id in (before.map { id < $0 } ?? true) && (after.map { id > $0 } ?? true) }
            .sorted()
        // Before a cursor the nearest ones are wanted, still by growing id.
        return (before != nil && after == nil ? ordered.suffix(limit) : ordered.prefix(limit)).compactMap { bans[$0] }
    }

    func listBans(
        before: UserID?, after: UserID?, limit: Int, _ request: GuildRequest, _ actor: ActingMember
    ) throws(APIError) -> GuildPlan {
        try actor.require(.banMembers)
        let page = banPage(before: before, after: after, limit: limit)
        return GuildPlan(
            reply: .ok { writer in
                writer.beginArray()
                for ban in page {
                    if let user = request.planning.users[ban.userID] { ban.write(to: &writer, user: user) }
                }
                writer.endArray()
            })
    }

    func showBan(_ userID: UserID, _ request: GuildRequest, _ actor: ActingMember) throws(APIError) -> GuildPlan {
        try actor.require(.banMembers)
        guard let ban = bans[userID], let user = request.planning.users[userID] else { throw .unknownBan }
        return GuildPlan(reply: .ok { ban.write(to: &$0, user: user) })
    }

    func ban(_ userID: UserID, _ request: GuildRequest, _ actor: ActingMember) throws(APIError) -> GuildPlan {
        try actor.require(.banMembers)
        let target = members[userID]
        guard let user = target?.user ?? request.planning.users[userID] else { throw .unknownUser }
        if let target {
            guard hierarchy.mayAct(on: place(of: target.member), from: actor.place) else { throw .missingPermissions }
        }
        var reader = request.reader
        let seconds = reader.integer("delete_message_seconds", in: GuildLimits.purge).value
        let days = reader.integer("delete_message_days", in: 0...7).value
        try reader.finish()
        guard bans[userID] == nil else { return GuildPlan(reply: .nothing) }
        guard bans.count < GuildLimits.bans else {
            throw APIError(status: 400, code: 30035, message: "Maximum number of bans reached (\(GuildLimits.bans))")
        }
        return ban([user], purging: seconds ?? days.map { $0 * 86_400 } ?? 0, request, reply: .nothing)
    }

    /// Bans those whom the caller may ban, in one change, and lists the others as failed.
    func bulkBan(_ request: GuildRequest, _ actor: ActingMember) throws(APIError) -> GuildPlan {
        try actor.require([.banMembers, .manageGuild])
        var reader = request.reader
        let ids =
            reader.require("user_ids", reader.snowflakes("user_ids", count: 1...GuildOperation.bulkBanLimit)) ?? []
        let seconds = reader.integer("delete_message_seconds", in: GuildLimits.purge).value ?? 0
        try reader.finish()
        let users = ids.compactMap { id -> User? in
            guard let target = members[id] else { return bans[id] == nil ? request.planning.users[id] : nil }
            return hierarchy.mayAct(on: place(of: target.member), from: actor.place) ? target.user : nil
        }.prefix(max(0, GuildLimits.bans - bans.count))
        guard !users.isEmpty else { throw APIError(status: 400, code: 500_000, message: "Failed to ban users") }
        let banned = users.map(\.id)
        let reply = CommandReply.ok { writer in
            writer.beginObject()
            writer.field("banned_users", banned)
            writer.field("failed_users", ids.filter { !banned.contains($0) })
            writer.endObject()
        }
        return ban(Array(users), purging: seconds, request, reply: reply)
    }

    private func ban(_ users: [User], purging seconds: Int, _ request: GuildRequest, reply: CommandReply) -> GuildPlan {
        let (ids, now) = (users.map(\.id), request.now)
        let added = users.map { user in
            let ban = Ban(guildID: guild.id, userID: user.id, reason: request.reason, createdAt: now)
            return GuildChange.banAdded(ban, user: user, by: request.callerID)
        }
        let purge = MessagePurge(
            authorIDs: ids, since: now.adding(seconds: -Int64(seconds)), until: endOfMessages(at: now))
        return GuildPlan(
            changes: added + departure(of: ids.filter(isMember), keepingRestrictionsFrom: now), reply: reply,
            purge: seconds > 0 ? purge : nil)
    }

    /// Ids run ahead of the clock for minutes after a node's restart, and messages are found by theirs.
    private func endOfMessages(at now: Timestamp) -> Timestamp {
        max(now, channelsAndThreads.compactMap(\.lastMessageID).max()?.timestamp ?? now)
    }

    /// A ban's cut-off is set before its commit, during which a raider goes on writing. So it moves to now for those who are still
    /// under that ban.
    func extending(_ purge: MessagePurge, to now: Timestamp) -> [MessagePurge] {
        let banned = purge.authorIDs.filter { bans[$0].map { $0.createdAt <= purge.until } ?? false }
        var unbanned = purge
        unbanned.authorIDs.removeAll(where: Set(banned).contains)
        let extended = MessagePurge(
            authorIDs: banned, since: purge.since, until: endOfMessages(at: max(now, purge.until)))
        return [extended, unbanned].filter { !$0.authorIDs.isEmpty }
    }

    func unban(_ userID: UserID, _ request: GuildRequest, _ actor: ActingMember) throws(APIError) -> GuildPlan {
        try actor.require(.banMembers)
        guard bans[userID] != nil, let user = request.planning.users[userID] else { throw .unknownBan }
        return GuildPlan(changes: [.banRemoved(userID, user: user)], reply: .nothing)
    }
}
