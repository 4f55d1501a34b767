import FluxCore

/// Making changes that are durable, and telling of them (protocol 7.9).
extension GuildState {
    /// Applies the changes of one plan.
    /// - Parameter listens: the members who must be told of changes to what they see.
    /// - Returns: what the guild's stream carries next, in this order.
    mutating func apply(
        _ changes: [GuildChange], at now: Timestamp, listens: (UserID) -> Bool = { _ in true }
    ) -> [GuildEvent] {
        var events: [GuildEvent] = []
        var rest = changes[...]
        while let change = rest.first {
            // A run of these goes through the members once, not once for each.
            let channels: [Channel] = rest.popRun { if case .channelUpdated(let channel) = $0 { channel } else { nil } }
            let leavers: [UserID] = rest.popRun { if case .memberRemoved(let id) = $0 { id } else { nil } }
            if channels.isEmpty, leavers.isEmpty {
                events += apply(change, at: now, listens)
                rest.removeFirst()
            } else {
                events += update(channels, listens)
                events += remove(leavers)
            }
        }
        events += reviewBlockedModerators(after: changes)
        threads.forgetViewers()
        pruneClasses()
        return events
    }

    private mutating func apply(_ change: GuildChange, at now: Timestamp, _ listens: (UserID) -> Bool) -> [GuildEvent] {
        switch change {
        case .guildCreated: return []
        case .guildUpdated(let guild): return update(guild)
        case .guildDeleted:
            markDeleted()
            return [GuildEvent(.guildDelete, body: goneBody(), control: .streamEnded)]

        case .channelCreated(let channel): return create(channel, listens)
        case .channelUpdated(let channel): return update([channel], listens)
        case .channelDeleted(let id): return delete(channel: id, listens)

        case .roleCreated(let role):
            setRole(role)
            return [roleEvent(.guildRoleCreate, role)]
        case .roleUpdated(let role): return update(role, listens)
        case .rolesMoved(let positions): return move(positions)
        case .roleDeleted(let id): return delete(role: id, listens)

        case .memberAdded(let member, let user):
            insert(member, user)
            return [memberEvent(.guildMemberAdd, of: user.id)]
        case .memberUpdated(let member): return update(member)
        case .memberRemoved(let userID): return remove([userID])
        case .absentMuteSet(let userID, let mute):
            absentMutes[userID] = mute
            return []
        case .userChanged(let user):
            replaceUser(user)
            return [memberEvent(.guildMemberUpdate, of: user.id)]

        case .subject(let change): return change.apply(at: now, listens: listens, &self)
        case .audited(let entry): return auditEvents(entry, at: now)
        }
    }

    // MARK: The guild

    private mutating func update(_ changed: Guild) -> [GuildEvent] {
        let owners = guild.ownerID == changed.ownerID ? [] : [guild.ownerID, changed.ownerID]
        return changingAccess(of: owners) { state in
            state.setGuild(changed)
            for owner in owners {
                state.forgetAccess(ofIndividual: owner)
                state.refreshAccess(of: owner)
            }
            return [GuildEvent(.guildUpdate) { state.writeGuild(to: &$0, withCounts: false) }]
        }
    }

    private func goneBody() -> [UInt8] { (["id": JSON(id)] as JSON).encoded() }

    // MARK: Channels

    private mutating func create(_ channel: Channel, _ listens: (UserID) -> Bool) -> [GuildEvent] {
        changingAccess(of: memberIDs, listens: listens) { state in
            state.insert(channel)
            state.refreshAccess(in: channel)
            if let index = state.slots.index(of: channel.id) { state.recomputeAccess(at: index) }
            return []
        }
    }

    private mutating func update(_ changed: [Channel], _ listens: (UserID) -> Bool) -> [GuildEvent] {
        let changed = changed.filter { channels[$0.id] != nil }
        let touched = changed.filter { channels[$0.id]?.overwrites != $0.overwrites }
        let former = touched.compactMap { channels[$0.id] }
        let retagged = changed.filter { channels[$0.id]?.forum?.tags != $0.forum?.tags }
        return changingAccess(of: membersAffected(byOverwritesOf: touched), listens: listens) { state in
            for channel in changed { state.replace(channel) }
            for channel in former + touched { state.refreshAccess(in: channel) }
            if touched.count > 1 {
                state.classes = [:]
            } else if let index = touched.first.flatMap({ state.slots.index(of: $0.id) }) {
                state.recomputeAccess(at: index)
            }
            return changed.map { state.channelEvent($0.id) }
                + retagged.flatMap { GuildThreads.removeDeletedTags(of: $0, &state) }
        }
    }

    func channelEvent(_ id: ChannelID) -> GuildEvent {
        GuildEvent(.channelUpdate, audience: .viewers(of: id)) { channels[id]?.write(to: &$0) }
    }

    private mutating func delete(channel id: ChannelID, _ listens: (UserID) -> Bool) -> [GuildEvent] {
        guard let old = channels[id] else { return [] }
        noteHead(ofDeleted: old)
        for thread in threads.all.values.filter({ $0.parentID == id }) {
            noteHead(ofDeleted: thread)
            forget(thread: thread.id)
        }
        return changingAccess(of: memberIDs, listens: listens) { state in
            if let index = state.removeChannel(id) { state.recomputeAccess(at: index) }
            state.refreshAccess(in: old)
            return []
        }
    }

    /// Members with an overwrite of their own in a channel may have come to be in a class of their own, or left it.
    private mutating func refreshAccess(in channel: Channel) {
        for overwrite in channel.overwrites where overwrite.kind == .member { refreshAccess(of: overwrite.id) }
    }

    // MARK: Roles

    private mutating func update(_ role: Role, _ listens: (UserID) -> Bool) -> [GuildEvent] {
        let touchesAccess = roles[role.id]?.permissions != role.permissions
        return changingAccess(of: changesSight(role) ? targets([role.id]) : [], listens: listens) { state in
            state.setRole(role)
            if touchesAccess { state.forgetAccess(ofRole: role.id) }
            return [state.roleEvent(.guildRoleUpdate, role)]
        }
    }

    private mutating func move(_ positions: [RoleID: Int]) -> [GuildEvent] {
        positions.sorted { $0.value < $1.value }.compactMap { id, position in
            guard var role = roles[id] else { return nil }
            role.position = position
            setRole(role)
            return roleEvent(.guildRoleUpdate, role)
        }
    }

    private mutating func delete(role id: RoleID, _ listens: (UserID) -> Bool) -> [GuildEvent] {
        changingAccess(of: targets([id]), listens: listens) { state in
            state.removeRole(id)
            let channels = state.removeOverwrites(of: id)
            state.forgetAccess(ofRole: id)
            let event = GuildEvent.object(.guildRoleDelete) { writer in
                writer.field("guild_id", state.id)
                writer.field("role_id", id)
            }
            return [event] + channels + GuildExpressions.remove(role: id, &state)
        }
    }

    /// Overwrites for what is gone mean nothing to anybody else: nobody's rights change by this.
    private mutating func removeOverwrites(of target: Snowflake) -> [GuildEvent] {
        var events: [GuildEvent] = []
        for var channel in orderedChannels where channel.overwrites.contains(where: { $0.id == target }) {
            channel.overwrites.removeAll { $0.id == target }
            replace(channel)
            events.append(channelEvent(channel.id))
        }
        return events
    }

    func roleEvent(_ kind: EventKind, _ role: Role) -> GuildEvent {
        GuildEvent.object(kind) { writer in
            writer.field("guild_id", guild.id)
            writer.key("role")
            role.write(to: &writer)
        }
    }

    // MARK: Members

    private mutating func update(_ member: Member) -> [GuildEvent] {
        changingAccess(of: [member.userID]) { state in
            state.replace(member)
            return [state.memberEvent(.guildMemberUpdate, of: member.userID)]
        }
    }

    /// GUILD_DELETE to the one who goes is the last they hear; the others hear of it then.
    private mutating func remove(_ userIDs: [UserID]) -> [GuildEvent] {
        var events: [GuildEvent] = []
        var threadLeavers: [ChannelID: [UserID]] = [:]
        for userID in userIDs {
            for subject in GuildSubject.all { events += subject.memberRemoval(userID, &self) }
        }
        for user in removeMembers(userIDs) {
            let userID = user.id
            for id in threads.joined[userID, default: []] { threadLeavers[id, default: []].append(userID) }
            events.append(
                GuildEvent(
                    .guildDelete, body: goneBody(), audience: .users([userID]), subject: userID,
                    control: .memberRemoved(userID)))
            events.append(userEvent(.guildMemberRemove, user))
        }
        for (id, leavers) in threadLeavers.sorted(by: { $0.key < $1.key }) {
            events += GuildThreads.remove(formerMembers: leavers, fromThread: id, &self)
        }
        return events
    }

    func memberEvent(_ kind: EventKind, of userID: UserID) -> GuildEvent {
        GuildEvent(kind, subject: kind == .guildMemberUpdate ? userID : nil) { writer in
            if let entry = members[userID] { entry.member.write(to: &writer, user: entry.user, withGuildID: true) }
        }
    }

    func userEvent(_ kind: EventKind, _ user: User) -> GuildEvent {
        GuildEvent.object(kind) { writer in
            writer.field("guild_id", guild.id)
            writer.key("user")
            user.write(to: &writer)
        }
    }
}

extension ArraySlice<GuildChange> {
    /// Takes the first changes for as long as `read` finds a value in them.
    mutating func popRun<Value>(_ read: (GuildChange) -> Value?) -> [Value] {
        var values: [Value] = []
        while let value = first.flatMap(read) {
            values.append(value)
            removeFirst()
        }
        return values
    }
}
