import FluxCommands
import FluxCore
import FluxStore

/// A role that has just been created again returns to its holders and emoji.
///
/// All holders have it at once. Their rows and their GUILD_MEMBER_UPDATE follow in steps (`GuildHome.cleanUp`), so that a large role
/// holds up no lane and overruns no session (I8).
struct RestoredRole: SubjectChange {
    let id: RoleID
    /// By growing id.
    let holders: [UserID]
    let emojis: [GuildEmoji]
    /// The channels that have its overwrite again, and those of them that are open again.
    let placed, reopened: [ChannelID]

    private var first: [UserID] { holders.suffix(GuildLimits.cleanupRows) }
    private var rest: [UserID] { holders.dropLast(GuildLimits.cleanupRows) }

    func statements(_ state: GuildState) -> [Statement] {
        var statements: [Statement] = [
            .takeDeletedItem(id, guildID: state.id), .forgetDeletedOverwrites(of: id, in: placed),
            .forgetDeletedOverwrites(of: state.id, in: reopened),
        ]
        if !holders.isEmpty {
            statements.append(.listHolders(holders, ofRestored: id, guildID: state.id))
            statements += Statement.giveRestoredRole(id, to: first, rest: rest.last, guildID: state.id)
        }
        return statements + emojis.map { .putEmoji($0) }
    }

    func deeds(of operation: GuildOperation, _ state: GuildState) -> [Deed] { [] }

    func apply(at now: Timestamp, listens: (UserID) -> Bool, _ state: inout GuildState) -> [GuildEvent] {
        let (first, rest) = (first, rest)
        var events = state.changingAccess(of: holders, listens: listens) { state in
            state.give(restoredRole: id, to: holders)
            // A holder who listens needs their own roles before the channels that these reveal.
            return first.map { state.memberEvent(.guildMemberUpdate, of: $0) }
                + rest.filter(listens).map { userID in
                    var event = state.memberEvent(.guildMemberUpdate, of: userID)
                    event.audience = .users([userID])
                    return event
                }
        }
        state.unstoredRoles[id] = rest.isEmpty ? nil : rest
        events += GuildExpressions.replace(emojis, &state)
        let former = state.roles
        state.flagOfferedRoles()
        return events + state.roleUpdates(since: former) + [state.deletedItemsEvent]
    }
}

extension GuildState {
    func restoration(of deleted: DeletedRole, deletedAt: Timestamp) throws(APIError) -> Restoration {
        guard roles.count < GuildLimits.roles else { throw .tooManyRoles }
        var role = deleted.role
        role.position = position(of: deleted)
        let moves = roles.values.filter { !$0.isEveryone && $0.position >= role.position }.map {
            ($0.id, $0.position + 1)
        }

        var (placed, reopened, withheld) = ([Channel](), [Channel](), [ChannelID]())
        for former in deleted.overwrites {
            guard var channel = channels[former.channelID] else { continue }
            let everyone = channel.overwrites.overwrite(ofRole: id)
            let closure = former.closure.flatMap { $0.everyone.denying($0.closed) == everyone ? $0 : nil }
            var overwrite = former.overwrite
            overwrite.allow.subtract((closure?.everyone ?? everyone).deny.subtracting(former.everyoneDeny))
            if overwrite != former.overwrite { withheld.append(channel.id) }
            channel.overwrites.put(overwrite)
            guard channel.overwrites.count <= GuildLimits.overwrites else {
                throw .tooMany("permission overwrites", GuildLimits.overwrites, code: 30060)
            }
            guard let closure, closure.deniedByOthers.isDisjoint(with: closure.closed) else {
                placed.append(channel)
                continue
            }
            channel.overwrites.put(closure.everyone)
            channel.overwrites.removeAll { $0.id == id && $0.allow.isEmpty && $0.deny.isEmpty }
            reopened.append(channel)
        }
        try requireRoom(forChannels: placed + reopened)

        var (holders, leavers) = ([UserID](), [UserID]())
        for userID in deleted.holders {
            if hasStayed(userID, since: deletedAt) { holders.append(userID) } else { leavers.append(userID) }
        }
        let restored = RestoredRole(
            id: role.id, holders: holders, emojis: try emojis(of: deleted), placed: (placed + reopened).map(\.id),
            reopened: reopened.map(\.id))
        var restoration = Restoration(
            changes: [.roleCreated(role)], remarks: [.holders(holders.count, role.permissions)])
        if !moves.isEmpty { restoration.changes.append(.rolesMoved(Dictionary(uniqueKeysWithValues: moves))) }
        // The role's denials hold before its holders get its permissions, and those have it before a channel opens again.
        restoration.changes += placed.map(GuildChange.channelUpdated) + [.subject(restored)]
        restoration.changes += reopened.map(GuildChange.channelUpdated)
        restoration.changes.append(
            .subject(RemovalChange.roleRestored(role.id, holders: leavers, deletedAt: deletedAt)))
        if !withheld.isEmpty { restoration.remarks.append(.withheld(withheld)) }
        if !reopened.isEmpty { restoration.remarks.append(.reopens(reopened.map(\.id))) }
        return restoration
    }

    /// Just above the roles that were below it, but never above one that was higher.
    private func position(of deleted: DeletedRole) -> Int {
        let aboveLower = deleted.lower.compactMap { roles[$0]?.position }.max().map { $0 + 1 }
        let belowHigher = deleted.higher.compactMap { roles[$0]?.position }.min()
        return [aboveLower, belowHigher].compactMap(\.self).min() ?? 1
    }

    private func emojis(of deleted: DeletedRole) throws(APIError) -> [GuildEmoji] {
        let emojis = deleted.emojis.compactMap { id -> GuildEmoji? in
            var emoji = expressions.emojis[id]
            emoji?.roles.append(deleted.role.id)
            return emoji
        }
        guard
            emojis.isEmpty
                || expressions.emojis.values.reduce(emojis.count, { $0 + $1.roles.count }) <= GuildLimits.emojiRoles
        else { throw .tooMany("roles of emoji", GuildLimits.emojiRoles, code: 910_114) }
        return emojis
    }

    /// A member's row that is written with all their roles must not get a restored one later, which they may have lost.
    func unstoredRoleStatements(for change: GuildChange) -> [Statement] {
        guard !unstoredRoles.isEmpty else { return [] }
        return switch change {
        case .memberUpdated(let member): [.noteWrittenMember(member.userID, guildID: id)]
        case .memberRemoved(let userID): [.noteWrittenMember(userID, guildID: id)]
        default: []
        }
    }
}
