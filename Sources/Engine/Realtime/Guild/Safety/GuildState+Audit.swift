import FluxCommands
import FluxCore
import FluxStore

/// Derives audit entries from a plan's changes, so that no operation can forget its entry.
extension GuildState {
    /// An entry without its id, user and reason.
    struct Deed {
        var action: AuditEntry.Action
        var target: Snowflake?
        var changes: [JSON] = []
        var options = JSON.null
    }

    /// The entries to commit with a command's changes. Asked before these are applied.
    func auditEntries(for changes: [GuildChange], _ request: GuildRequest) throws(APIError) -> [AuditEntry] {
        let operation = request.command.operation
        switch operation {
        case .leave, .acceptInvite, .safety(.enforce, _), .thread(.archiveIdle, _, _), .thread(.reopen, _, _): return []
        case .scheduledEvent(.advance, _, _), .imports(.add, _), .thread(.expire, _, _): return []
        case .newMembers(.answerOnboarding, _): return []
        // A webhook's token names nobody.
        case .integration where request.command.caller == .nobody: return []
        default: break
        }
        var entries: [AuditEntry] = []
        for change in changes {
            for deed in deeds(of: change, operation) {
                var entry = AuditEntry(
                    id: try request.mint(), guildID: guild.id, action: deed.action, userID: request.callerID,
                    targetID: deed.target, changes: deed.changes, options: deed.options, reason: request.reason)
                entry.scope = auditScope(of: change, named: entry.namedChannelIDs)
                entries.append(entry)
            }
        }
        return entries
    }

    /// Nil if the channels that the entry names say it all.
    private func auditScope(of change: GuildChange, named: [ChannelID]) -> AuditScope? {
        switch change {
        case .threadCreated(let thread), .threadUpdated(let thread): thread.auditScope
        case .threadDeleted(let id): threads[id]?.auditScope
        // Nobody views a deleted channel, so its name stays readable only if it was no secret.
        case .channelDeleted(let id): channels[id].map(isViewedByAll) == true ? AuditScope() : nil
        case .scheduledEvent(.saved(let event)): AuditScope(channelIDs: named + [event.channelID].compactMap(\.self))
        case .webhookChanged(let webhook, _): AuditScope(channelIDs: named + [webhook.channelID])
        default: nil
        }
    }

    private func isViewedByAll(_ channel: Channel) -> Bool {
        roles[guild.id]?.permissions.contains(.viewChannel) == true
            && !channel.overwrites.contains { $0.deny.contains(.viewChannel) }
    }

    private func deeds(of change: GuildChange, _ operation: GuildOperation) -> [Deed] {
        switch change {
        case .guildUpdated(let new): difference(.guildUpdate, id, guild, new)
        case .safetyChanged(let new): difference(.guildUpdate, id, safety, new)
        case .newMembers(let change): deeds(of: change)
        case .channelCreated(let new): difference(.channelCreate, new.id, nil, new) + overwriteDeeds(new)
        case .channelUpdated(let new):
            operation.removesMember
                ? [] : difference(.channelUpdate, new.id, channels[new.id], new) + overwriteDeeds(new)
        case .channelDeleted(let id): difference(.channelDelete, id, channels[id], nil)
        case .threadCreated(let new): difference(.threadCreate, new.id, nil, new)
        // It is archived to make room for another.
        case .threadUpdated(let new) where new.post != nil && operation.channelID != new.id: []
        case .threadUpdated(let new): difference(.threadUpdate, new.id, threads[new.id], new)
        case .threadDeleted(let id): difference(.threadDelete, id, threads[id], nil)
        case .roleCreated(let new): difference(.roleCreate, new.id, nil, new)
        case .roleUpdated(let new): difference(.roleUpdate, new.id, roles[new.id], new)
        case .roleDeleted(let id): difference(.roleDelete, id, roles[id], nil)
        case .rolesMoved(let positions):
            operation == .reorderRoles ? positions.sorted { $0.key < $1.key }.map { move($0, to: $1) } : []
        case .emojiChanged(let new):
            difference(emojis[new.id] == nil ? .emojiCreate : .emojiUpdate, new.id, emojis[new.id], new)
        case .emojiDeleted(let id): difference(.emojiDelete, id, emojis[id], nil)
        case .stickerChanged(let new):
            difference(stickers[new.id] == nil ? .stickerCreate : .stickerUpdate, new.id, stickers[new.id], new)
        case .stickerDeleted(let id): difference(.stickerDelete, id, stickers[id], nil)
        case .soundChanged(let new):
            difference(sounds[new.id] == nil ? .soundCreate : .soundUpdate, new.id, sounds[new.id], new)
        case .soundDeleted(let id): difference(.soundDelete, id, sounds[id], nil)
        case .memberAdded(_, let user): user.isBot ? [Deed(action: .botAdd, target: user.id)] : []
        case .memberUpdated(let new):
            difference(.memberUpdate, new.userID, members[new.userID]?.member, new) + roleDeeds(new)
        case .memberRemoved(let id): operation == .kick(id) ? [Deed(action: .kick, target: id)] : []
        case .banAdded(let ban, _, _): [Deed(action: .ban, target: ban.userID)]
        case .banRemoved(let id, _): [Deed(action: .unban, target: id)]
        case .inviteCreated(let new): difference(.inviteCreate, nil, nil, new)
        case .inviteDeleted(let code):
            operation == .deleteInvite(code: code) ? difference(.inviteDelete, nil, invites[code], nil) : []
        case .ruleChanged(let new):
            difference(operation == .safety(.createRule) ? .ruleCreate : .ruleUpdate, new.id, try? rule(new.id), new)
        case .ruleDeleted(let old): difference(.ruleDelete, old.id, old, nil)
        case .stageChanged(let new):
            difference(
                stages[new.channelID] == nil ? .stageCreate : .stageUpdate, new.id, stages[new.channelID], new,
                options: ["channel_id": JSON(new.channelID)])
        case .stageClosed(let old):
            difference(.stageDelete, old.id, old, nil, options: ["channel_id": JSON(old.channelID)])
        case .scheduledEvent(let change): eventDeeds(change, operation)
        case .webhookChanged(let new, let old):
            difference(old == nil ? .webhookCreate : .webhookUpdate, new.id, old, new)
        case .webhookDeleted(let old): difference(.webhookDelete, old.id, old, nil)
        case .commandPermissionsChanged(let new, let old):
            [
                Deed(
                    action: .commandPermissionUpdate, target: new.id, changes: new.auditChanges(from: old),
                    options: ["application_id": JSON(new.applicationID)])
            ]
        case .integrationCreated(let new): difference(.integrationCreate, new.bot.id, nil, new)
        case .integrationDeleted(let old): difference(.integrationDelete, old.bot.id, old, nil)
        case .guildCreated, .guildDeleted, .userChanged, .inviteUsed, .threadJoined, .threadLeft, .postCreated,
            .audited, .threadImported,
            .absentMuteSet:
            []
        }
    }

    /// No deed if no audited field differs.
    func difference<Value: Audited>(
        _ action: AuditEntry.Action, _ target: Snowflake?, _ old: Value?, _ new: Value?, options: JSON = .null
    ) -> [Deed] {
        let changes = AuditEntry.changes(from: old?.auditedObject, to: new?.auditedObject, keys: Value.auditedKeys)
        return changes.isEmpty ? [] : [Deed(action: action, target: target, changes: changes, options: options)]
    }

    private func eventDeeds(_ change: ScheduledEventChange, _ operation: GuildOperation) -> [Deed] {
        if case .deleted(let id) = change { return difference(.eventDelete, id, scheduledEvents.all[id], nil) }
        guard case .saved(let new) = change else { return [] }
        let old = scheduledEvents.all[new.id]
        guard case .scheduledEvent(let operation, _, _) = operation,
            [.setException, .deleteException].contains(operation)
        else { return difference(old == nil ? .eventCreate : .eventUpdate, new.id, old, new) }
        let (before, after) = (old?.series?.exceptions ?? [], new.series?.exceptions ?? [])
        return Set((operation == .setException ? after : before).map(\.id)).flatMap { id in
            let (was, now) = (before.first { $0.id == id }, after.first { $0.id == id })
            let action: AuditEntry.Action =
                was == nil ? .eventExceptionCreate : now == nil ? .eventExceptionDelete : .eventExceptionUpdate
            return difference(action, new.id, was, now, options: ["event_exception_id": JSON(id)])
        }
    }

    private func move(_ id: RoleID, to position: Int) -> Deed {
        let change: JSON = [
            "key": "position", "old_value": JSON(roles[id]?.position ?? 0), "new_value": JSON(position),
        ]
        return Deed(action: .roleUpdate, target: id, changes: [change])
    }

    private func overwriteDeeds(_ channel: Channel) -> [Deed] {
        guard channels[channel.id]?.overwrites != channel.overwrites else { return [] }
        func byID(_ list: [Overwrite]) -> [Snowflake: Overwrite] {
            Dictionary(list.map { ($0.id, $0) }) { first, _ in first }
        }
        let (old, new) = (byID(channels[channel.id]?.overwrites ?? []), byID(channel.overwrites))
        return Set(old.keys).union(new.keys).sorted().filter { old[$0] != new[$0] }.flatMap { id in
            var options: JSON = ["id": JSON(id), "type": "1"]
            if let role = roles[id] { options = ["id": JSON(id), "type": "0", "role_name": .string(role.name)] }
            let action: AuditEntry.Action =
                old[id] == nil ? .overwriteCreate : new[id] == nil ? .overwriteDelete : .overwriteUpdate
            return difference(action, channel.id, old[id], new[id], options: options)
        }
    }

    private func roleDeeds(_ member: Member) -> [Deed] {
        let (old, new) = (Set(members[member.userID]?.member.roles ?? []), Set(member.roles))
        var changes: [JSON] = []
        for (key, ids) in [("$add", new.subtracting(old)), ("$remove", old.subtracting(new))] where !ids.isEmpty {
            let named = ids.sorted().map { id -> JSON in ["id": JSON(id), "name": .string(roles[id]?.name ?? "")] }
            changes.append(["key": .string(key), "new_value": .array(named)])
        }
        return changes.isEmpty ? [] : [Deed(action: .memberRolesUpdate, target: member.userID, changes: changes)]
    }
}

extension GuildOperation {
    /// The overwrites that go with the member need no entries of their own.
    fileprivate var removesMember: Bool {
        switch self {
        case .kick, .ban, .bulkBan, .prune, .deleteIntegration: true
        default: false
        }
    }
}

extension Channel {
    /// The scope of the audit entries about a thread; nil for other channels.
    var auditScope: AuditScope? {
        guard kind.isThread, let parentID else { return nil }
        return AuditScope(channelIDs: [parentID], privateThreadID: kind == .privateThread ? id : nil)
    }
}
