import FluxCommands
import FluxCore

/// A snapshot from which any thread can count who would gain or lose VIEW_CHANNEL. Its member lists share the guild's storage.
///
/// Nearly every member may have a set of roles of their own. So members are grouped by what roles and overwrites say about their
/// view, which gives a few groups for each channel, and `PermissionComputation` is asked about one member of each.
///
/// A guild counts one preview at a time.
struct AccessPreview: Sendable, Equatable {
    struct Rules: Sendable, Equatable {
        var roles: [RoleID: Permissions]
        var overwrites: [ChannelID: [Overwrite]]

        /// The overwrites of a channel that allow or deny the view, without those of a deleted role.
        func viewOverwrites(of id: ChannelID) -> [Overwrite] {
            overwrites[id, default: []].filter {
                $0.allow.union($0.deny).contains(.viewChannel) && ($0.kind == .member || roles[$0.id] != nil)
            }
        }
    }

    /// Who reads a private thread, which no overwrites can say.
    struct Readers: Sendable, Equatable {
        let before: [UserID]
        let after: [UserID]
    }

    /// The most members whom the preview of a move names on each side.
    private static let namedLimit = 50

    let guildID: GuildID
    let ownerID: UserID
    let callerID: UserID
    /// Those that the caller may view. No other is counted.
    let channelIDs: Set<ChannelID>
    let memberIDs: [UserID]
    let roleHolders: [RoleID: [UserID]]
    let before: Rules
    let after: Rules
    /// Replaces the rules for the move of a private thread.
    var readers: Readers?
    /// Only the move of a thread has them.
    var warnings: [ThreadMove.Warning]?

    private typealias Holders = [RoleID: MemberSet]
    private typealias Difference = (gained: MemberSet, lost: MemberSet)

    func reply() -> CommandReply {
        var total: Difference = (MemberSet(of: memberIDs), MemberSet(of: memberIDs))
        var rows: [JSON] = []
        for (id, (gained, lost)) in differences() where gained.firstIndex != nil || lost.firstIndex != nil {
            total.gained.formUnion(gained)
            total.lost.formUnion(lost)
            rows.append([
                "id": JSON(id), "gained": JSON(gained.count), "lost": JSON(lost.count),
                "lost_by_me": .bool(lost.contains(index: memberIDs.place(for: callerID))),
            ])
        }
        var body: JSON = ["gained": JSON(total.gained.count), "lost": JSON(total.lost.count), "channels": .array(rows)]
        if let warnings {
            func ids(_ set: MemberSet) -> JSON { JSON(ids: set.indices(limit: Self.namedLimit).map { memberIDs[$0] }) }
            body = body.overlaid(with: [
                "gained_ids": ids(total.gained), "lost_ids": ids(total.lost),
                "warnings": .array(warnings.map { .string($0.rawValue) }),
            ])
        }
        return .ok { $0.json(body) }
    }

    private func differences() -> [(ChannelID, Difference)] {
        if let readers {
            let gained = MemberSet(Array(Set(readers.after).subtracting(readers.before)), of: memberIDs)
            let lost = MemberSet(Array(Set(readers.before).subtracting(readers.after)), of: memberIDs)
            return channelIDs.map { ($0, (gained, lost)) }
        }
        let holders = roleHolders.mapValues { MemberSet($0, of: memberIDs) }
        var byRoles: Set = [MemberSet([ownerID], of: memberIDs)]
        for rules in [before, after] {
            for permission in [Permissions.administrator, .viewChannel] {
                byRoles.insert(union(of: rules.roles.filter { $0.value.contains(permission) }.map(\.key), holders))
            }
        }
        let groups = split([MemberSet(memberIDs, of: memberIDs)], by: byRoles)
        let haveRolesChanged = before.roles != after.roles
        // Synced channels share their result.
        var known: [[[Overwrite]]: Difference] = [:]
        return channelIDs.sorted().compactMap { id in
            let (old, new) = (before.viewOverwrites(of: id), after.viewOverwrites(of: id))
            guard haveRolesChanged || old != new else { return nil }
            let found = known[[old, new]] ?? difference(from: old, to: new, groups, holders)
            known[[old, new]] = found
            return (id, found)
        }
    }

    private func difference(from old: [Overwrite], to new: [Overwrite], _ groups: [MemberSet], _ holders: Holders)
        -> Difference
    {
        var targets: Set<MemberSet> = []
        for overwrites in [old, new] {
            for alike in Dictionary(grouping: overwrites, by: { $0.allow.contains(.viewChannel) }).values {
                targets.insert(union(of: alike.filter { $0.kind == .role }.map(\.id), holders))
                targets.insert(MemberSet(alike.filter { $0.kind == .member }.map(\.id), of: memberIDs))
            }
        }
        var found: Difference = (MemberSet(of: memberIDs), MemberSet(of: memberIDs))
        for group in split(groups, by: targets) {
            guard let index = group.firstIndex else { continue }
            let roleIDs = Set(holders.lazy.filter { $0.value.contains(index: index) }.map(\.key))
            switch (mayView(memberIDs[index], roleIDs, before, old), mayView(memberIDs[index], roleIDs, after, new)) {
            case (false, true): found.gained.formUnion(group)
            case (true, false): found.lost.formUnion(group)
            default: break
            }
        }
        return found
    }

    private func mayView(_ userID: UserID, _ roleIDs: Set<RoleID>, _ rules: Rules, _ overwrites: [Overwrite]) -> Bool {
        let base = PermissionComputation.base(
            isOwner: userID == ownerID, everyone: rules.roles[guildID] ?? [],
            roles: roleIDs.compactMap { rules.roles[$0] })
        return PermissionComputation.inChannel(
            base: base, guildID: guildID, memberID: userID, hasRole: roleIDs.contains, overwrites: overwrites,
            isTimedOut: false
        ).contains(.viewChannel)
    }

    private func union(of roleIDs: [RoleID], _ holders: Holders) -> MemberSet {
        roleIDs.compactMap { holders[$0] }.reduce(into: MemberSet(of: memberIDs)) { $0.formUnion($1) }
    }

    private func split(_ groups: [MemberSet], by sets: Set<MemberSet>) -> [MemberSet] {
        sets.reduce(groups) { groups, set in set.firstIndex == nil ? groups : groups.flatMap { $0.split(by: set) } }
    }
}
