import FluxCore
import FluxStore

/// One guild: its members, roles, channels and permissions, and the state of each feature. It has no I/O, clock or randomness.
///
/// `plan` checks a command in the order of protocol 3.5 and says what would change; `apply` changes it and gives the events
/// in the order in which the guild's stream carries them. Rights are kept computed for each class of members with equal
/// roles and are brought up to date by exactly the changes that touch them.
///
/// Invariants: one owner, who is a member; every member's roles exist; role positions are 0 (`@everyone`), 1, 2 … without
/// gaps; nobody's visibility holds a channel that the computation of protocol 4 denies.
package struct GuildState: Sendable {
    private final class Marker: Sendable {}

    private(set) var guild: Guild
    private(set) var isDeleted = false
    private(set) var roles: [RoleID: Role] = [:]
    private(set) var channels: [ChannelID: Channel] = [:]
    private(set) var members: [UserID: MemberEntry] = [:]
    /// The members' ids in growing order.
    private(set) var memberIDs: [UserID] = []
    /// Nil only while the members are loaded.
    private(set) var names: NameIndex?
    /// Who has each role, by growing id.
    private(set) var roleHolders: [RoleID: [UserID]] = [:]
    /// Deleted roles, with the members whose rows still name them.
    var staleRoles: [RoleID: [UserID]] = [:]
    /// Restored roles, with the holders whose rows may not name them yet, by growing id.
    var unstoredRoles: [RoleID: [UserID]] = [:]
    private(set) var botIDs: Set<UserID> = []
    private(set) var guestIDs: Set<UserID> = []
    /// When the time-outs end of people who have left: who comes back is met by theirs.
    private(set) var absentTimeOuts: [UserID: Timestamp] = [:]
    var absentMutes: [UserID: AbsentMute] = [:]
    /// Of members who are not offline.
    private(set) var presences: [UserID: Presence] = [:]

    package var mentionChanges = MentionChanges()
    /// The channels whose last message may be deleted. Postgres knows.
    var deletedTails: Set<ChannelID> = []
    /// The heads of deleted channels and threads whose actors are active.
    var deletedHeads: [ChannelID: LogHead] = [:]
    var threads = ThreadTable()
    /// When members' timeouts end. Each stays until `endTimeouts` has seen it.
    var timeouts: [UserID: Timestamp] = [:]

    var expressions = GuildExpressions()
    var invites = GuildInvites()
    var bans = GuildBans()
    var blocks = GuildBlocks()
    var voice = GuildVoice()
    var stages = GuildStages()
    var schedule = GuildSchedule()
    var autoMod = AutoMod()
    var newMembers = NewMembers()
    var pluginRoles = PluginRoles()
    var sponsors = Sponsors()
    var holds = Holds()

    /// Numbers of the channels in sets and tables.
    var slots = ChannelSlots()
    /// Rights by class, computed when first asked for.
    var classes: [AccessKey: AccessClass] = [:]
    /// Sets of channels that classes share.
    var sharedVisibility: [VisibleChannels: ChannelVisibility] = [:]
    /// In how many channels a user has an overwrite of their own.
    var individualOverwrites: [UserID: Int] = [:]
    /// Of all channels together.
    private(set) var overwriteCount = 0
    /// Built when first asked for.
    var overwriteIndex: OverwriteIndex?
    /// How many channels each category has.
    private(set) var childCounts: [ChannelID: Int] = [:]
    /// Parts of GUILD_CREATE that are encoded already.
    var bodies = GuildBodyCache()
    /// Kept while somebody looks at the member list.
    var memberOrder: MemberOrder?
    /// Kept while an undo runs, because each of its restorations would read the same entries.
    var undoneAccess: UndoneAccess?
    /// Set while an undo of roles, channels or threads runs.
    var ceiling: PermissionCeiling?
    /// Copies of this value share it, which tells whether there are any.
    private var marker = Marker()

    /// The guild as it was loaded.
    package init(_ loaded: LoadedGuild, invites: [Invite], bans: [Ban]) {
        guild = loaded.guild
        deletedTails = loaded.deletedTails
        ceiling = loaded.ceiling
        for role in loaded.roles { roles[role.id] = role.isEveryone ? Self.everyone(of: role) : role }
        for channel in loaded.channels { insert(channel) }
        members.reserveCapacity(loaded.members.count)
        for entry in loaded.members {
            var member = entry.member
            for id in entry.member.roles where roles.index(forKey: id) == nil {
                member.roles.removeAll { $0 == id }
                staleRoles[id, default: []].append(member.userID)
            }
            insert(member, entry.user)
        }
        for (id, holders) in loaded.unstoredRoles {
            give(restoredRole: id, to: holders)
            unstoredRoles[id] = holders
        }
        names = NameIndex(of: memberIDs, in: members)
        (self.invites, self.bans) = (GuildInvites(invites), GuildBans(bans))
        absentTimeOuts = loaded.absentTimeOuts
        absentMutes = loaded.absentMutes
        for thread in loaded.threads { load(thread: thread) }
        for subject in GuildSubject.all { subject.load(loaded, &self) }
        for (userID, blocked) in loaded.blocks where isMember(userID) { setBlocks(blocked, of: userID) }
    }

    /// The guild that a founding makes.
    init(_ founding: GuildFounding) {
        guild = founding.guild
        roles[founding.everyone.id] = founding.everyone
        for role in founding.roles { roles[role.id] = role }
        for channel in founding.channels { insert(channel) }
        names = NameIndex()
        insert(founding.owner, founding.user)
    }

    var id: GuildID { guild.id }

    var channelsAndThreads: some Sequence<Channel> { [channels.values, threads.all.values].joined() }

    /// Where the channels' logs stand; of those that have one.
    package var heads: [ChannelHead] {
        channelsAndThreads.lazy.filter { $0.lastSeq > 0 }.map { channel in
            ChannelHead(channelID: channel.id, sequence: channel.lastSeq, epoch: channel.epoch)
        }
    }

    /// The roles by position, `@everyone` first; of roles that share one the newer first.
    var orderedRoles: [Role] {
        roles.values.sorted { ($0.position, $1.id) < ($1.position, $0.id) }
    }

    /// The channels by position, older first.
    var orderedChannels: [Channel] {
        channels.values.sorted { ($0.position, $0.id) < ($1.position, $1.id) }
    }

    var hierarchy: RoleHierarchy {
        var hierarchy = RoleHierarchy(guildID: guild.id, ownerID: guild.ownerID)
        hierarchy.positions = ceiling?.positions
        return hierarchy
    }

    func isMember(_ userID: UserID) -> Bool { members.index(forKey: userID) != nil }

    /// The member's place in the hierarchy.
    func place(of member: Member) -> HierarchyPlace {
        formerPlace(of: member) ?? hierarchy.place(of: member.userID, roles: member.roles.lazy.compactMap { roles[$0] })
    }
}

// MARK: - What changes are made of

extension GuildState {
    mutating func setGuild(_ guild: Guild) {
        if guild.ownerID != self.guild.ownerID { memberOrder?.haveRolesChanged = true }
        self.guild = guild
        bodies.forgetGuild()
    }

    /// A copy with only these members, and without threads. It shows cheaply what a plan does to their permissions.
    func reduced(to userIDs: Set<UserID>) -> GuildState {
        var state = self
        (state.members, state.memberIDs, state.roleHolders, state.botIDs, state.guestIDs) = ([:], [], [:], [], [])
        (state.names, state.memberOrder, state.presences, state.timeouts, state.classes) = (nil, nil, [:], [:], [:])
        (state.threads, state.blocks, state.bodies) = (ThreadTable(), GuildBlocks(), GuildBodyCache())
        (state.voice, state.schedule, state.autoMod) = (GuildVoice(), GuildSchedule(), AutoMod())
        for case let entry? in userIDs.sorted().map({ members[$0] }) { state.insert(entry.member, entry.user) }
        return state
    }

    mutating func markDeleted(_ isDeleted: Bool = true) { self.isDeleted = isDeleted }

    mutating func setRole(_ role: Role) {
        let old = roles[role.id]
        let movesGroups = role.hoist != (old?.hoist ?? false) || role.hoist && role.position != old?.position
        if movesGroups || changesSight(role) { memberOrder?.haveRolesChanged = true }
        roles[role.id] = role
        bodies.forgetGuild()
    }

    mutating func removeRole(_ id: RoleID) {
        roles[id] = nil
        unstoredRoles[id] = nil
        let holders = roleHolders.removeValue(forKey: id) ?? []
        setRole(id, isHeld: false, by: holders)
        if holders.count > GuildLimits.cleanupRows { staleRoles[id] = holders.dropLast(GuildLimits.cleanupRows) }
        bodies.forgetGuild()
        memberOrder?.haveRolesChanged = true
    }

    mutating func give(restoredRole id: RoleID, to userIDs: [UserID]) {
        let given = setRole(id, isHeld: true, by: userIDs)
        // Only a guild that is being loaded has holders already.
        roleHolders[id] = (roleHolders[id].map { Array(Set($0).union(given)) } ?? given).sorted()
        staleRoles[id] = nil
    }

    /// It runs in one turn for a role of any size, so it finds each member once and changes them in place.
    /// - Returns: those who are members.
    @discardableResult
    private mutating func setRole(_ id: RoleID, isHeld: Bool, by userIDs: [UserID]) -> [UserID] {
        var changed: [UserID] = []
        for userID in userIDs {
            guard let index = members.index(forKey: userID) else { continue }
            members.values[index].setRole(id, isHeld: isHeld)
            changed.append(userID)
        }
        let all = memberIDs
        memberOrder?.placeAgain(changed, of: all)
        return changed
    }

    /// A channel comes; its members' overwrites are counted.
    mutating func insert(_ channel: Channel) {
        channels[channel.id] = channel
        _ = slots.insert(channel.id)
        countOverwrites(of: channel, by: 1)
        countChild(channel, by: 1)
        bodies.forgetChannelOrder()
    }

    /// A channel takes its new state; its log's head is kept.
    mutating func replace(_ channel: Channel) {
        guard let old = channels[channel.id] else { return }
        var new = channel
        new.lastMessageID = old.lastMessageID
        new.lastPinAt = old.lastPinAt
        new.lastSeq = old.lastSeq
        new.epoch = old.epoch
        channels[channel.id] = new
        if old.overwrites != new.overwrites {
            countOverwrites(of: old, by: -1)
            countOverwrites(of: new, by: 1)
        }
        countChild(old, by: -1)
        countChild(new, by: 1)
        bodies.forgetChannel(channel.id)
        if old.position != new.position { bodies.forgetChannelOrder() }
    }

    mutating func removeChannel(_ id: ChannelID) -> Int? {
        guard let old = channels.removeValue(forKey: id) else { return nil }
        countOverwrites(of: old, by: -1)
        countChild(old, by: -1)
        deletedTails.remove(id)
        bodies.forgetChannel(id)
        bodies.forgetChannelOrder()
        return slots.remove(id)
    }

    /// Changes a channel in place where rights are not touched.
    mutating func withChannel(_ id: ChannelID, _ change: (inout Channel) -> Void) {
        guard var channel = channels[id] else { return threads.modify(id, change) }
        change(&channel)
        channels[id] = channel
        bodies.forgetChannel(id)
    }

    mutating func insert(_ member: Member, _ user: User) {
        let entry = MemberEntry(member: member, user: user, access: accessKey(of: member))
        memberIDs.insertSorted(member.userID)
        let former = members.updateValue(entry, forKey: member.userID)
        index(roles: member.roles, was: former?.member.roles, of: member.userID)
        names?.replace(former, with: entry)
        absentTimeOuts[member.userID] = nil
        timeouts[member.userID] = member.timedOutUntil
        if user.isBot { botIDs.insert(user.id) }
        if member.isGuest { guestIDs.insert(user.id) }
        blocks.memberJoined(user.id)
        memberOrder?.changed.insert(user.id)
    }

    mutating func replace(_ member: Member) {
        guard let former = members[member.userID] else { return }
        index(roles: member.roles, was: former.member.roles, of: member.userID)
        let access = accessKey(of: member)
        if member.timedOutUntil != former.member.timedOutUntil {
            timeouts[member.userID] = member.timedOutUntil
        }
        if !member.isGuest { guestIDs.remove(member.userID) }
        members[member.userID]?.member = member
        members[member.userID]?.access = access
        names?.replace(former, with: members[member.userID])
        memberOrder?.changed.insert(member.userID)
    }

    mutating func replaceUser(_ user: User) {
        let former = members[user.id]
        members[user.id]?.user = user
        names?.replace(former, with: members[user.id])
        memberOrder?.changed.insert(user.id)
    }

    mutating func refreshAccess(of userID: UserID) {
        guard let member = members[userID]?.member else { return }
        let access = accessKey(of: member)
        members[userID]?.access = access
        memberOrder?.changed.insert(userID)
    }

    /// Each sorted list is moved once, however many leave.
    /// - Returns: those who were members.
    @discardableResult
    mutating func removeMembers(_ userIDs: [UserID]) -> [User] {
        var (users, holders): ([User], [RoleID: [UserID]]) = ([], [:])
        for userID in userIDs {
            guard let entry = members.removeValue(forKey: userID) else { continue }
            users.append(entry.user)
            for id in entry.member.roles { holders[id, default: []].append(userID) }
            absentTimeOuts[userID] = entry.member.timedOutUntil
            timeouts[userID] = nil
            botIDs.remove(userID)
            guestIDs.remove(userID)
            names?.replace(entry, with: nil)
            setPresence(.offline(userID))
            blocks.set([], of: userID)
            blocks.memberLeft(userID)
        }
        memberIDs.removeSorted(userIDs)
        for (id, leavers) in holders { roleHolders[id]?.removeSorted(leavers) }
        return users
    }

    /// The member object with its user, encoded; nil for those who are none.
    mutating func fullBody(of userID: UserID) -> [UInt8]? { body(of: userID) { $0.fullBody() } }

    /// The member object without its user, encoded; nil for those who are none.
    mutating func plainBody(of userID: UserID) -> [UInt8]? { body(of: userID) { $0.plainBody() } }

    /// It keeps no new body while the guild has a copy (`GuildCopy`), because that write would copy all members.
    private mutating func body(of userID: UserID, _ encode: (inout MemberEntry) -> [UInt8]) -> [UInt8]? {
        guard let index = members.index(forKey: userID) else { return nil }
        if isKnownUniquelyReferenced(&marker) { return encode(&members.values[index]) }
        var entry = members.values[index]
        return encode(&entry)
    }

    /// A channel's log went on.
    package mutating func advance(
        _ id: ChannelID, lastMessageID: MessageID?, lastSequence: SequenceNumber, epoch: Epoch
    ) {
        guard let index = channels.index(forKey: id) else {
            if threads.all.index(forKey: id) == nil {
                deletedHeads[id] = LogHead(seq: lastSequence, epoch: epoch, lastMessageID: lastMessageID)
            }
            return threads.modify(id) {
                ($0.lastMessageID, $0.lastSeq, $0.epoch) = (lastMessageID, lastSequence, epoch)
            }
        }
        channels.values[index].lastMessageID = lastMessageID
        channels.values[index].lastSeq = lastSequence
        channels.values[index].epoch = epoch
        bodies.forgetChannel(id)
    }

    mutating func setPresence(_ presence: Presence) {
        presences[presence.userID] = presence.status.shown == .offline ? nil : presence
        bodies.forgetPresence(presence.userID)
        memberOrder?.changed.insert(presence.userID)
    }

    private mutating func index(roles new: [RoleID], was old: [RoleID]?, of userID: UserID) {
        guard new != old else { return }
        for id in old ?? [] where !new.contains(id) { roleHolders[id]?.removeSorted([userID]) }
        for id in new { roleHolders[id, default: []].insertSorted(userID) }
    }

    private mutating func countChild(_ channel: Channel, by step: Int) {
        guard let parentID = channel.parentID else { return }
        let count = (childCounts[parentID] ?? 0) + step
        childCounts[parentID] = count == 0 ? nil : count
    }

    private mutating func countOverwrites(of channel: Channel, by step: Int) {
        overwriteIndex = nil
        overwriteCount += step * channel.overwrites.count
        for overwrite in channel.overwrites where overwrite.kind == .member {
            let count = (individualOverwrites[overwrite.id] ?? 0) + step
            individualOverwrites[overwrite.id] = count == 0 ? nil : count
        }
    }

    /// Takes in a thread from Postgres, without what has left the guild while it was read.
    mutating func load(thread stored: Channel) {
        guard let parent = stored.parentID.flatMap({ channels[$0] }) else { return }
        var thread = parent.forum.map(stored.keepingTags) ?? stored
        thread.thread?.members = stored.thread?.members.filter { isMember($0.key) } ?? [:]
        threads.insert(thread)
    }

    mutating func forget(thread id: ChannelID) {
        threads.remove(id)
        deletedTails.remove(id)
    }
}

extension [UserID] {
    /// Where an id stands, or would stand, in growing order.
    func place(for id: UserID) -> Int { partitionPoint { $0 >= id } }

    /// Adds an id at its place in growing order, unless it is there.
    fileprivate mutating func insertSorted(_ id: UserID) {
        guard let last, last >= id else { return append(id) }
        let place = place(for: id)
        if self[place] != id { insert(id, at: place) }
    }

    fileprivate mutating func removeSorted(_ ids: [UserID]) {
        let places = ids.compactMap { id in
            let place = place(for: id)
            return place < count && self[place] == id ? place : nil
        }
        guard let first = places.min(), let last = places.max() else { return }
        let gone = Set(ids)
        replaceSubrange(first...last, with: self[first...last].filter { !gone.contains($0) })
    }
}
