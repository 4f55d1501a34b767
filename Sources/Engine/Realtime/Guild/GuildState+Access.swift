import FluxCore

/// Who may do what, and who may see what (protocol 4).
extension GuildState {
    /// Returns a member's guild-wide permissions; empty for non-members.
    mutating func permissions(of userID: UserID) -> Permissions {
        guard let key = members[userID]?.access else { return [] }
        return accessClass(key).base
    }

    /// Returns a member's permissions in a channel at a given time; empty for non-members and for channels that do not exist.
    mutating func permissions(of userID: UserID, in channelID: ChannelID, at now: Timestamp) -> Permissions {
        guard let index = slots.index(of: channelID) else {
            return self.permissions(of: userID, inThread: channelID, at: now)
        }
        guard let place = members.index(forKey: userID) else { return [] }
        let access = accessClass(members.values[place].access)
        let permissions = access.permissions[index]
        let isTimedOut = members.values[place].member.isReadOnly(at: now) && !access.base.contains(.administrator)
        return isTimedOut || isSuspended(userID) ? permissions.intersection(.whileTimedOut) : permissions
    }

    /// The same, having checked in the order of protocol 3.5 that the channel exists and may be viewed.
    package mutating func checkedPermissions(
        of userID: UserID, in channelID: ChannelID, at now: Timestamp
    ) throws(APIError) -> Permissions {
        guard channels.index(forKey: channelID) != nil || threads[channelID] != nil else { throw .unknownChannel }
        let permissions = permissions(of: userID, in: channelID, at: now)
        guard permissions.contains(.viewChannel) else { throw .missingAccess }
        return permissions
    }

    /// Whether a member is timed out, pending or suspended. Only the last holds for an administrator.
    mutating func isReadOnly(_ userID: UserID, at now: Timestamp) -> Bool {
        if isSuspended(userID) { return true }
        guard let entry = members[userID], entry.member.isReadOnly(at: now) else { return false }
        return !accessClass(entry.access).base.contains(.administrator)
    }

    /// Whether the guild's verification level keeps a member from writing yet: from 2 on an account has to be five minutes old, from
    /// 3 on a membership ten. Whoever has a role that they could not choose themselves is trusted.
    func isNewcomer(_ userID: UserID, at now: Timestamp) -> Bool {
        guard guild.verificationLevel >= 2, let entry = members[userID],
            entry.member.roles.allSatisfy(isSelfAssigned),
            entry.member.flags & Member.bypassesVerification == 0, userID != guild.ownerID
        else { return false }
        return entry.user.createdAt.adding(seconds: 300) > now
            || guild.verificationLevel >= 3 && entry.member.joinedAt.adding(seconds: 600) > now
    }

    /// The channels that a member may view; nil for those who are none.
    package mutating func visibility(of userID: UserID) -> ChannelVisibility? {
        guard let key = members[userID]?.access else { return nil }
        return accessClass(key).visibility
    }

    /// The class to which a member belongs.
    func accessKey(of member: Member) -> AccessKey {
        let id = member.userID
        let isAlone =
            id == guild.ownerID || individualOverwrites[id] != nil || ceiling?.individuals.contains(id) == true
        return AccessKey(
            roles: member.roles.sorted(), individual: isAlone ? id : nil, formerRoles: ceiling?.memberRoles[id])
    }

    mutating func voiceRights(of userID: UserID, in channelID: ChannelID, at now: Timestamp) throws(APIError)
        -> VoiceRights
    {
        guard !isDeleted else { throw .unknownChannel }
        var held = try checkedPermissions(of: userID, in: channelID, at: now)
        guard let channel = channels[channelID], channel.kind.hasVoice else { throw .wrongChannelKind }
        guard held.contains(.connect), let member = members[userID]?.member else { throw .missingPermissions }
        if let refusal = silence(of: userID, at: now) { throw refusal }
        if channelID == guild.afkChannelID { held.subtract([.speak, .stream]) }
        return VoiceRights(
            channel: channel, permissions: held, mute: member.mute, deaf: member.deaf, isBot: botIDs.contains(userID))
    }
}

// MARK: - Classes

extension GuildState {
    mutating func accessClass(_ key: AccessKey) -> AccessClass {
        if let known = classes[key] { return known }
        let base = basePermissions(of: key)
        var permissions: [Permissions] = []
        permissions.reserveCapacity(slots.count)
        var visible = VisibleChannels()
        let all = overwriteIndex ?? OverwriteIndex(channels, slots: slots, everyone: guild.id)
        overwriteIndex = all
        let overwrites = all.overwrites(for: key.roles + (key.individual.map { [$0] } ?? []))
        for (index, id) in slots.channels.enumerated() {
            let computed = id.map { capped(compute(key, base, under: overwrites[index]), of: key, in: $0) } ?? []
            permissions.append(computed)
            visible.set(computed, at: index)
        }
        let computed = AccessClass(
            base: capped(base, of: key, in: nil), permissions: permissions, visible: visible,
            visibility: shared(visible))
        classes[key] = computed
        return computed
    }

    /// A class's permissions in one channel, without computing those in all others.
    func permissions(of key: AccessKey, in channel: Channel) -> Permissions {
        capped(permissions(of: key, under: channel.overwrites), of: key, in: channel.id)
    }

    /// What its roles and some overwrites give a class. This and `basePermissions` ignore an undo's ceiling.
    func permissions(of key: AccessKey, under overwrites: [Overwrite]) -> Permissions {
        compute(key, basePermissions(of: key), under: overwrites)
    }

    func basePermissions(of key: AccessKey) -> Permissions {
        // A lazy sequence would capture the whole state, and so copy it for each call.
        let granted = key.roles.reduce(into: Permissions()) { $0.formUnion(roles[$1]?.permissions ?? []) }
        return PermissionComputation.base(
            isOwner: key.individual == guild.ownerID, everyone: roles[guild.id]?.permissions ?? [],
            roles: CollectionOfOne(granted))
    }

    private func compute(_ key: AccessKey, _ base: Permissions, under overwrites: [Overwrite]) -> Permissions {
        PermissionComputation.inChannel(
            base: base, guildID: guild.id, memberID: key.individual ?? UserID(0), hasRole: key.has(role:),
            overwrites: overwrites, isTimedOut: false)
    }

    private mutating func shared(_ set: VisibleChannels) -> ChannelVisibility {
        if let known = sharedVisibility[set] { return known }
        // Sets that no class has any more are dropped as soon as they are the greater part.
        if sharedVisibility.count > 2 * classes.count + 16 {
            let used = Set(classes.values.map(\.visible))
            sharedVisibility = sharedVisibility.filter { used.contains($0.key) }
        }
        let visibility = ChannelVisibility(ids(in: set.viewed), withoutHistory: ids(in: set.withoutHistory))
        sharedVisibility[set] = visibility
        return visibility
    }

    private func ids(in set: ChannelSet) -> Set<ChannelID> {
        Set(slots.channels.enumerated().compactMap { set.contains($0.offset) ? $0.element : nil })
    }

    /// A channel came, changed its overwrites or went: every class looks at this one channel again.
    mutating func recomputeAccess(at index: Int) {
        let channel = slots.channels[index].flatMap { channels[$0] }
        // The number may have belonged to another channel, whose id the shared sets still hold.
        if channel == nil { sharedVisibility = [:] }
        for (key, known) in classes {
            var access = known
            while access.permissions.count <= index { access.permissions.append([]) }
            let computed = channel.map { permissions(of: key, in: $0) } ?? []
            access.permissions[index] = computed
            access.visible.set(computed, at: index)
            if access.visible != known.visible || channel == nil { access.visibility = shared(access.visible) }
            classes[key] = access
        }
    }

    /// A role's permissions changed, or it went: the classes with it are computed again when they are next asked for.
    mutating func forgetAccess(ofRole roleID: RoleID) {
        if roleID == guild.id {
            classes = [:]
        } else {
            classes = classes.filter { !$0.key.roles.contains(roleID) }
        }
    }

    /// Keeps only these members' classes, so that a change of a channel updates no others.
    mutating func keepClasses(of userIDs: [UserID]) {
        let all = exchange(&classes, with: [:])
        for case let key? in userIDs.map({ members[$0]?.access }) { classes[key] = all[key] }
    }

    /// Whether a role's new permissions may alter which channels, history or threads its members see.
    func changesSight(_ role: Role) -> Bool {
        !role.permissions.symmetricDifference(roles[role.id]?.permissions ?? [])
            .isDisjoint(with: [.administrator, .viewChannel, .readMessageHistory, .manageThreads])
    }

    /// The owner changed.
    mutating func forgetAccess(ofIndividual userID: UserID) {
        classes = classes.filter { $0.key.individual != userID }
    }

    /// Classes that no member is in any more are dropped as soon as they are the greater part.
    mutating func pruneClasses() {
        guard classes.count > 2 * members.count + 16 else { return }
        let used = Set(members.values.lazy.map(\.access))
        classes = classes.filter { used.contains($0.key) }
    }
}
