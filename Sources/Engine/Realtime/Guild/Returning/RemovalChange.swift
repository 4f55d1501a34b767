import FluxCommands
import FluxCore
import FluxStore

/// What an undo or a restoration adds to its plan, for people who were kicked, banned or pruned. It does nothing by itself:
/// `Returns.hooks` adds the changes that follow, at once for those who are members again, and otherwise when they join.
enum RemovalChange: SubjectChange {
    /// The audit entry of a kick, a ban or a prune is undone. Add one for each entry, also for a repeated ban.
    case undone(entry: Snowflake)
    /// An undo corrects what somebody had when they were removed, such as a role that the moderator gave or took before.
    /// Take it from `GuildState.removal(of:covering:_:)`, and change its `member` or `overwrites`.
    case amended(Removal)
    /// A role is restored. `holders` had it, and may lack those who have stayed (`hasStayed`), to whom the restoration itself gives it.
    case roleRestored(RoleID, holders: [UserID], deletedAt: Timestamp)
    /// A channel is restored. It is given here as it was deleted. The restoration itself keeps only the denials of those who
    /// have not stayed (`Overwrite.denial`).
    case channelRestored(Channel, deletedAt: Timestamp)

    func statements(_ state: GuildState) -> [Statement] { [] }
    func deeds(of operation: GuildOperation, _ state: GuildState) -> [Deed] { [] }
    func apply(at now: Timestamp, listens: (UserID) -> Bool, _ state: inout GuildState) -> [GuildEvent] { [] }
}

extension GuildState {
    /// Whether somebody has been a member since that time. One who has returned after an undo has their former `joinedAt`.
    func hasStayed(_ userID: UserID, since moment: Timestamp) -> Bool {
        // By index, which copies no entry. A restoration asks this of every holder in one turn.
        members.index(forKey: userID).map { members.values[$0].member.joinedAt <= moment } ?? false
    }

    /// The removal that ended the membership which somebody had at that time, unless they have got it back.
    func removal(of userID: UserID, covering moment: Timestamp, _ request: GuildRequest) throws(APIError) -> Removal? {
        try request.lookups.find(Returns.removals, userID)?.first { $0.returnedTo == nil && $0.covers(moment) }
    }

    /// Whether somebody who joins now gets an earlier membership back.
    func isReturning(_ userID: UserID, _ request: GuildRequest) throws(APIError) -> Bool {
        try request.lookups.find(Returns.removals, userID)?.awaitingReturn(at: request.now) != nil
    }

    /// An undone removal stands for an invite. The return uses it up, and a later kick or ban holds it back.
    func rejoin(_ request: GuildRequest) throws(APIError) -> GuildPlan {
        let userID = request.callerID
        if isMember(userID) { return GuildPlan(reply: .nothing) }
        guard try isReturning(userID, request), bans[userID] == nil else { throw .cannotRejoin }
        try requireOpen(to: userID, request)
        guard let user = try request.planning.user(userID), !user.isBot else { throw .onlyPeople }
        var member = newMember(user, roles: [], request)
        // It stays set only if they were a guest.
        member.isGuest = true
        return GuildPlan(changes: arrival(of: user, as: member), reply: .nothing)
    }

    func removalStatements(for changes: [GuildChange]) -> [Statement] {
        let removals = removals(in: changes)
        return removals.isEmpty ? [] : [.insertRemovals(removals, from: id)]
    }

    /// What a plan's kicks, bans and prunes take, as far as the guild has it in memory. It follows from the plan's audit entries.
    func removals(in changes: [GuildChange]) -> [Removal] {
        var removals: [Removal] = []
        for case .audited(let entry) in changes {
            let userIDs: [UserID] =
                switch entry.action {
                case .kick, .ban: entry.targetID.map { [$0] } ?? []
                // The bots that are suspended with them are not pruned.
                case .prune: GuildPlan(changes: changes, reply: .nothing).removedMembers.filter { !botIDs.contains($0) }
                default: []
                }
            removals += userIDs.map { Removal(of: $0, entryID: entry.id, member: members[$0]?.member) }
        }
        guard !removals.isEmpty else { return [] }
        let places = Dictionary(zip(removals.map(\.userID), removals.indices)) { first, _ in first }
        for channel in channels.values {
            for overwrite in channel.overwrites where overwrite.kind == .member && isMember(overwrite.id) {
                if let index = places[overwrite.id] { removals[index].overwrites[channel.id] = overwrite }
            }
        }
        return removals
    }
}

extension Overwrite {
    /// What stays of a member's overwrite when they leave; nil if it denies nothing.
    var denial: Overwrite? {
        // An overwrite that both allows and denies a permission allows it.
        let denied = deny.subtracting(allow)
        return denied.isEmpty ? nil : Overwrite(id: id, kind: .member, allow: [], deny: denied)
    }
}
