import FluxCommands
import FluxCore
import FluxStore

/// Restores a deleted channel, thread or role as it was before all of the undo's entries, not as it was when it was deleted.
extension UndoPlanner {
    static let accessEntries = GuildLookup<UndoSelection, [AuditEntry]>(each: { selection, guild in
        try await AuditLog(guild.services.database).accessEntries(selection, of: guild.home.guildID)
    })

    /// - Parameter id: the guild does not have it.
    mutating func restore(_ id: Snowflake) throws(APIError) {
        guard !item.isNew else { return }
        guard let deletion = item.deletion else {
            result.verdict = .changedSince
            return
        }
        guard var deleted = try state.deletedItem(id, request) else {
            result.verdict = .impossible
            return result.remark("purged")
        }
        guard deleted.summary.deletedBy == deletion.userID else {
            result.verdict = .changedSince
            return
        }
        result.action = .restore
        let others = AccessEntries(
            all: try request.lookups.find(Self.accessEntries, selection) ?? [], deletion: deletion.id)
        switch deleted.content {
        case .channel(let channel):
            var former = try undoingChanges(of: channel)
            others.revertRoles(in: &former.access)
            deleted.content = .channel(former)
            try add(restorationOf: deleted)
            if former.channel.retention != channel.channel.retention {
                add([.subject(UndoChange.retentionReset(id, former.channel.retention))])
            }
        case .role(var role):
            role.role = try undoingChanges(of: role.role)
            for index in role.overwrites.indices {
                guard let channel = state.channels[role.overwrites[index].channelID] else { continue }
                role.overwrites[index].everyoneDeny.formUnion(others.laterDenials(in: channel))
            }
            deleted.content = .role(role)
            try add(restorationOf: deleted)
        case .thread(let thread, var access):
            others.revertRoles(in: &access)
            if let parentID = thread.parentID { others.revertOverwrites(of: parentID, in: &access) }
            deleted.content = .thread(thread, access)
            try add(restorationOf: deleted)
            guard !item.updates.isEmpty else { return }
            settle()
            if let restored = state.threads[id] { try undoChanges(of: restored) }
        }
    }

    private mutating func add(restorationOf deleted: DeletedItem) throws(APIError) {
        let restoration = try state.restoration(of: deleted, request)
        result.remarks += restoration.remarks.map(\.json)
        add(restoration.changes)
    }

    /// Plans the changes on a guild that has the channel, and takes only their result.
    private mutating func undoingChanges(of deleted: DeletedChannel) throws(APIError) -> DeletedChannel {
        guard item.entries.count > 1 else { return deleted }
        var (former, channel, original) = (deleted, deleted.channel, state)
        channel.overwrites = deleted.access.overwrites
        add([.channelCreated(channel)])
        settle()
        try undoChanges(of: channel)
        settle()
        former.channel = state.channels[channel.id] ?? channel
        former.access.overwrites = exchange(&former.channel.overwrites, with: [])
        let amendments = plan.changes.filter { if case .subject(is RemovalChange) = $0 { true } else { false } }
        startOver(from: original)
        add(amendments)
        return former
    }

    private mutating func undoingChanges(of role: Role) throws(APIError) -> Role {
        guard item.entries.count > 1 else { return role }
        let original = state
        state.setRole(role)
        try undoChanges(of: role)
        var former = role
        for case .roleUpdated(let updated) in plan.changes { former = updated }
        startOver(from: original)
        return former
    }
}

/// The changes of roles and overwrites that the same undo takes back.
///
/// A restoration keeps out whoever has gained access since the deletion. Those who lost it only by these entries must not count as such.
private struct AccessEntries {
    /// Newest first.
    let all: [AuditEntry]
    /// The id of the entry that deleted the item.
    let deletion: Snowflake

    func revertRoles(in access: inout FormerAccess) {
        for entry in all where entry.id < deletion {
            guard let id = entry.targetID else { continue }
            if entry.action == .roleDelete { access.deletedRoles.remove(id) }
            if entry.action == .roleUpdate, let held = access.roles[id], let change = entry.change(of: "permissions") {
                access.roles[id] = FieldHistory(changes: [change]).former(bits: held)
            }
        }
    }

    func revertOverwrites(of channelID: ChannelID, in access: inout FormerAccess) {
        for history in OverwriteHistory.all(in: all.filter { $0.id < deletion && $0.targetID == channelID }) {
            let former = history.former(access.overwrites.first { $0.id == history.targetID }).overwrite
            access.overwrites.removeAll { $0.id == history.targetID }
            if let former { access.overwrites.append(former) }
        }
    }

    /// What a channel denies to `@everyone` only by the entries after the deletion.
    func laterDenials(in channel: Channel) -> Permissions {
        guard let everyone = channel.overwrites.first(where: { $0.id == channel.guildID }),
            let history = OverwriteHistory.all(in: all.filter { $0.id > deletion && $0.targetID == channel.id })
                .first(where: { $0.targetID == everyone.id })
        else { return [] }
        return everyone.deny.subtracting(history.former(everyone).overwrite?.deny ?? [])
    }
}
