import FluxCore

/// Who sees a thread. Sessions know only the visibility of channels. So the events of a public thread go to the viewers of its
/// channel, and those of a private thread name their readers. Either way a loss of access holds for every later event (I7).
extension GuildState {
    /// How much a member sees of a channel's threads.
    enum ThreadSight { case nothing, publicAndJoined, all }

    /// A channel or a thread.
    func channel(_ id: ChannelID) -> Channel? { channels[id] ?? threads[id] }

    mutating func sight(of userID: UserID, under parentID: ChannelID?) -> ThreadSight {
        guard let key = members[userID]?.access, let parentID, let index = slots.index(of: parentID) else {
            return .nothing
        }
        let held = accessClass(key).permissions[index]
        if held.contains(.manageThreads), held.contains(.administrator) || !isRestricted(userID) { return .all }
        return held.contains(.viewChannel) ? .publicAndJoined : .nothing
    }

    mutating func sees(_ userID: UserID, _ thread: Channel) -> Bool {
        switch sight(of: userID, under: thread.parentID) {
        case .nothing: false
        case .publicAndJoined:
            thread.kind != .privateThread || thread.thread?.admits(userID) == true || isStaff(userID, of: thread)
        case .all: true
        }
    }

    /// The roles whose holders read a private thread because a plugin has started it. Nil for other threads.
    func staffRoles(of thread: Channel) -> Set<RoleID>? {
        thread.kind == .privateThread ? thread.ownerID.flatMap { pluginRoles.staff[$0] } : nil
    }

    func isStaff(_ userID: UserID, of thread: Channel) -> Bool {
        staffRoles(of: thread)?.isDisjoint(with: members[userID].map { cappedRoles(of: $0.access) } ?? []) == false
    }

    /// Whether a member reads a plugin's private thread as its staff, or as a moderator of its channel.
    mutating func readsByRole(_ userID: UserID, _ thread: Channel) -> Bool {
        guard staffRoles(of: thread) != nil else { return false }
        return isStaff(userID, of: thread) || sight(of: userID, under: thread.parentID) == .all
    }

    mutating func permissions(of userID: UserID, inThread id: ChannelID, at now: Timestamp) -> Permissions {
        guard let thread = threads[id], sees(userID, thread), let entry = members[userID],
            let overwrites = thread.parentID.flatMap({ channels[$0]?.overwrites })
        else { return [] }
        let (key, isTimedOut) = (entry.access, entry.member.isReadOnly(at: now))
        let held = PermissionComputation.inChannel(
            base: basePermissions(of: key), guildID: guild.id, memberID: userID, hasRole: key.has(role:),
            overwrites: overwrites, isTimedOut: isTimedOut, inThread: true)
        let granted = capped(held, of: key, in: thread.parentID, isTimedOut: isTimedOut, inThread: true)
        return isSuspended(userID) ? granted.intersection(.whileTimedOut) : granted
    }

    /// The readers of the events of a channel or a thread.
    mutating func audience(of id: ChannelID) -> Audience {
        guard let thread = threads[id], let parentID = thread.parentID else { return .viewers(of: id) }
        guard thread.kind == .privateThread else { return .viewers(of: parentID) }
        let viewers = threads.viewers[id] ?? readers(ofPrivate: thread)
        threads.viewers[id] = viewers
        return .threadReaders(viewers, parent: parentID)
    }

    /// The members who see a private thread, by growing id.
    mutating func readers(ofPrivate thread: Channel) -> [UserID] {
        guard let parentID = thread.parentID else { return [] }
        let moderators =
            threads.moderators[parentID]
            ?? holders(of: .manageThreads, in: parentID, at: nil).filter {
                !isRestricted($0) || sight(of: $0, under: parentID) == .all
            }
        let staff = targets(Array(staffRoles(of: thread) ?? [])).filter { sees($0, thread) }
        threads.moderators[parentID] = moderators
        return Set(presentMembers(of: thread) + staff).union(moderators).sorted()
    }

    /// The members of a thread who still see it, by growing id.
    mutating func presentMembers(of thread: Channel) -> [UserID] {
        (thread.thread?.members ?? [:]).keys.sorted().filter { sees($0, thread) }
    }

    /// The active threads that a member sees, newest first.
    mutating func activeThreads(seenBy userID: UserID) -> [Channel] {
        threads.orderedActive.filter { sees(userID, $0) }
    }

    /// The active threads that a member has joined and still sees.
    mutating func joinedThreads(of userID: UserID) -> [Channel] {
        threads.joined[userID, default: []].intersection(threads.active).compactMap { threads[$0] }
            .filter { sees(userID, $0) }
    }

    /// A member's sight of each channel with active threads. Members of one class share it.
    struct ThreadSights {
        let access: AccessKey
        let byParent: [ChannelID: ThreadSight]
        /// The bots whose private threads the member reads as staff.
        let staffOf: Set<UserID>
        let byRole: [ChannelID: ThreadSight]
    }

    /// A member's sight of the channels in which they may follow a plugin's private thread that only their roles let them read.
    /// An archived one may be unread, so a change counts even where no thread is active.
    private mutating func sightsByRole(of userID: UserID, isStaff: Bool) -> [ChannelID: ThreadSight] {
        guard !pluginRoles.staff.isEmpty, let key = members[userID]?.access,
            isStaff || accessClass(key).permissions.contains(where: { $0.contains(.manageThreads) })
        else { return [:] }
        let texts = channels.values.filter { $0.kind == .text }.map(\.id)
        return Dictionary(uniqueKeysWithValues: texts.map { ($0, sight(of: userID, under: $0)) })
            .filter { isStaff || $0.value == .all }
    }

    /// The sights of the listeners whom the changes may concern.
    mutating func threadSights(before changes: [GuildChange], listens: (UserID) -> Bool) -> [UserID: ThreadSights] {
        let restored = changes.compactMap(\.restoredChannel).filter { !$0.threads.isEmpty }.map(\.channel.id)
        // An undo may bring a thread back, and only then open its channel.
        let receiving = changes.compactMap { $0.restoredChannel?.channel ?? $0.updatedThread }
            .filter(\.kind.isThread).compactMap(\.parentID)
        guard !threads.active.isEmpty || !restored.isEmpty || !receiving.isEmpty || !pluginRoles.staff.isEmpty else {
            return [:]
        }
        var users: Set<UserID> = []
        var changedChannels: [Channel] = []
        var concernsAll = !restored.isEmpty
        for change in changes {
            switch change {
            case .memberUpdated(let member): users.insert(member.userID)
            case .guildUpdated(let changed): users.formUnion([guild.ownerID, changed.ownerID])
            case .channelUpdated(let channel): changedChannels.append(channel)
            case .roleUpdated(let role) where !changesSight(role): break
            case .roleUpdated, .roleDeleted, .subject(NewMemberChange.pendingCleared), .subject(is RestoredRole),
                .subject(is LiftedCeiling):
                concernsAll = true
            case .subject(let change as PluginRolesChange) where change.changesStaff(self): concernsAll = true
            default: break
            }
        }
        let concerned = concernsAll ? memberIDs : users + membersAffected(byOverwritesOf: changedChannels)
        let listeners = concerned.filter(listens)
        guard !listeners.isEmpty else { return [:] }
        let parents = Set(threads.active.compactMap { threads[$0]?.parentID } + restored + receiving)
        var known: [AccessKey: ThreadSights] = [:]
        var sights: [UserID: ThreadSights] = [:]
        for userID in listeners {
            guard let access = sightKey(of: userID) else { continue }
            if known[access] == nil {
                let staffOf = pluginRoles.bots(staffedBy: cappedRoles(of: access))
                let byParent = Dictionary(uniqueKeysWithValues: parents.map { ($0, sight(of: userID, under: $0)) })
                known[access] = ThreadSights(
                    access: access, byParent: byParent, staffOf: staffOf,
                    byRole: sightsByRole(of: userID, isStaff: !staffOf.isEmpty))
            }
            sights[userID] = known[access]
        }
        return sights
    }

    /// THREAD_LIST_SYNC for those who see other threads than before. Equal members who have joined none of them share one event.
    mutating func threadSyncs(since sights: [UserID: ThreadSights]) -> [GuildEvent] {
        struct View: Hashable {
            var parents: [ChannelID: ThreadSight] = [:]
            var staffOf: Set<UserID> = []
            var member: UserID?
        }
        var groups: [View: [UserID]] = [:]
        // By the member's class before and after.
        var views: [[AccessKey]: View] = [:]
        for (userID, former) in sights {
            guard let access = sightKey(of: userID) else { continue }
            var view = views[[former.access, access]] ?? View()
            if views[[former.access, access]] == nil {
                view.staffOf = pluginRoles.bots(staffedBy: cappedRoles(of: access))
                let restaffed = threads.parents(startedBy: view.staffOf.symmetricDifference(former.staffOf))
                for (parentID, old) in former.byParent {
                    let new = sight(of: userID, under: parentID)
                    let isChanged = new != old || new != .all && restaffed.contains(parentID)
                    if isChanged, new != .nothing { view.parents[parentID] = new }
                }
                for (parentID, new) in sightsByRole(of: userID, isStaff: !view.staffOf.isEmpty) where new != .nothing {
                    let isChanged = new != former.byRole[parentID] || new != .all && view.staffOf != former.staffOf
                    if isChanged { view.parents[parentID] = new }
                }
                views[[former.access, access]] = view
            }
            guard !view.parents.isEmpty else { continue }
            let own = threads.joined[userID, default: []].intersection(threads.active).compactMap {
                threads[$0]?.parentID
            }
            if own.contains(where: view.parents.keys.contains) { view.member = userID }
            groups[view, default: []].append(userID)
        }
        return groups.map { view, users in
            let shown = activeThreads(seenBy: users[0]).filter { $0.parentID.map(view.parents.keys.contains) == true }
            return GuildEvent.object(.threadListSync, audience: .users(users)) { writer in
                writer.field("guild_id", guild.id)
                writer.field("channel_ids", view.parents.keys.sorted())
                GuildThreads.writeList(shown, for: users[0], to: &writer)
            }
        }
    }

    /// Refuses all but moderators in a locked thread.
    mutating func checkLock(of id: ChannelID, for userID: UserID) throws(APIError) {
        guard let channel = threads[id], channel.thread?.isLocked == true else { return }
        guard sight(of: userID, under: channel.parentID) == .all else { throw .threadLocked }
    }
}
