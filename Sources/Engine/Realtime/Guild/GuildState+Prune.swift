import FluxCommands
import FluxCore

/// Counting and removing inactive members, a `PruneBatch` at a time.
extension GuildState {
    func countPrune(_ request: GuildRequest, _ actor: ActingMember) throws(APIError) -> GuildPlan {
        GuildPlan(reply: DeletedCount(count: try prunable(request, actor).userIDs.count).reply)
    }

    func prune(_ request: GuildRequest, _ actor: ActingMember) throws(APIError) -> GuildPlan {
        let (userIDs, days) = try prunable(request, actor)
        var plan = GuildPlan(reply: DeletedCount(count: userIDs.count).reply)
        guard !userIDs.isEmpty else { return plan }
        let entry = AuditEntry(
            id: try request.mint(), guildID: guild.id, action: .prune, userID: actor.userID, targetID: nil,
            options: ["delete_member_days": .string(String(days)), "members_removed": .string(String(userIDs.count))],
            reason: request.reason)
        plan.changes = departure(of: userIDs, keepingRestrictionsFrom: request.now) + [.audited(entry)]
        return plan
    }

    /// Somebody may have come back, or got a role, since the edge read the batch.
    private func prunable(_ request: GuildRequest, _ actor: ActingMember) throws(APIError) -> (
        userIDs: [UserID], days: Int
    ) {
        try actor.require(PruneBatch.permissions)
        let batch = try PruneBatch(json: request.body)
        var reader = request.reader
        refuseUnknown(batch.roles, "include_roles", &reader)
        try reader.finish()
        let (included, since) = (Set(batch.roles), request.now.adding(seconds: -86_400 * Int64(batch.days)))
        let userIDs = batch.inactive.filter { id in
            guard let entry = members[id], !entry.user.isBot, entry.member.joinedAt < since,
                presences[id] == nil, voice.states[id] == nil, !request.planning.isConnected(id)
            else { return false }
            return included.isSuperset(of: entry.member.roles)
                && hierarchy.mayAct(on: place(of: entry.member), from: actor.place)
        }
        return (userIDs, batch.days)
    }
}
