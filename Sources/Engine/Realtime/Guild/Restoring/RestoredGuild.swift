import Distributed
import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// A deleted guild returns. Its stream has no listeners, so its members' actors bring it back to their sessions, as after a join.
///
/// Readers treat a restorable guild as deleted, its timed work waits, and no change of an account reaches it. So its
/// restoration removes the members who cannot return.
///
/// When a guild of over 200 members is deleted or restored, only the members whose actors are loaded get a notice. The
/// others read their guilds when they are loaded. A restoration also tells bots, people who close new guilds to DMs,
/// and people who were seen in the last hour, because after a node's death a session may be without its actor.
struct RestoredGuild: SubjectChange {
    func statements(_ state: GuildState) -> [Statement] { Statement.restoreGuild(state.id) }

    /// The deletion has no entry either.
    func deeds(of operation: GuildOperation, _ state: GuildState) -> [Deed] { [] }

    func apply(at now: Timestamp, listens: (UserID) -> Bool, _ state: inout GuildState) -> [GuildEvent] {
        state.markDeleted(false)
        return []
    }
}

extension GuildChange {
    var restoresGuild: Bool { if case .subject(is RestoredGuild) = self { true } else { false } }
}

extension GuildState {
    /// Plans the return of this guild, without the members who cannot come along.
    func restoration(without absentees: DeletedGuilds.Absentees, at now: Timestamp) throws(APIError) -> GuildPlan {
        guard !absentees.atLimit.contains(guild.ownerID) else { throw .guildLimit(Memberships.personLimit) }
        let deleted = Set(absentees.deleted.filter(isMember) + members.values.filter(\.user.isDeleted).map(\.user.id))
        let leavers = deleted.union(absentees.atLimit.filter(isMember)).sorted()
        let lost = leavers.count - deleted.count
        let remarks: [JSON] = lost == 0 ? [] : [Restoration.Remark.lostMembers(lost).json]
        let reply: JSON = ["id": JSON(id), "remarks": .array(remarks)]
        return GuildPlan(
            changes: [.subject(RestoredGuild())] + departure(of: leavers, keepingRestrictionsFrom: now),
            reply: .ok { $0.json(reply) })
    }
}

extension GuildActor {
    /// Loads the deleted guild, which stays hidden until the plan is applied. Call it in the guild's turn.
    func planRestoration(_ command: GuildCommand) async throws -> GuildPlan {
        let (id, callerID) = (home.guildID, command.caller.userID)
        let (absentees, stored): (DeletedGuilds.Absentees, StoredGuild)
        do {
            guard let found = try await DeletedGuilds(services.database).absentees(of: id, ownedBy: callerID) else {
                throw APIError.unknownGuild
            }
            absentees = found
            stored = try await StoredGuild.loadKept(id, at: home.epoch, services)
        } catch let error as StoreError {
            services.logger.warning("deleted guild \(id) could not be read: \(error)")
            throw APIError.notCommitted
        }
        guard let state = stored.state else { throw APIError.unknownGuild }
        var plan = try state.restoration(without: absentees, at: .now())
        let newest = state.channelsAndThreads.compactMap(\.lastMessageID).max()
        try await services.advanceIdentifiers(past: newest)
        home.newestMessageID = [home.newestMessageID, newest].compactMap(\.self).max()
        home.replaceState(with: state, version: stored.version)
        home.addSuspensions(to: &plan)
        home.state?.markDeleted()
        return plan
    }
}
