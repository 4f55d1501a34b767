import FluxCommands
import FluxCore
import FluxStore

/// Whom a guild's members have blocked, so that the guild asks `Contact` without a query. A value without I/O.
///
/// It also has the blocks of people who are no members, because those may join.
///
/// Blocks are read again when a member's actor reports a change. A presence and a shared page of the member list name
/// the blocked members, so only their sessions need extra work. A session gets no page that is older than its snapshot
/// of the guild, because that page may not know the member yet.
struct GuildBlocks {
    /// Whom each member has blocked. No set is empty.
    private(set) var blocked: [UserID: Set<UserID>] = [:]
    /// The same, by the blocked person.
    private(set) var blockers: [UserID: Set<UserID>] = [:]
    /// The blocked people who are members.
    private(set) var members: Set<UserID> = [] { didSet { revision += 1 } }
    /// Those of them who moderate the guild.
    fileprivate(set) var moderators: Set<UserID> = [] { didSet { revision += 1 } }
    /// Grows with every change.
    private(set) var revision = 0

    mutating func set(_ new: Set<UserID>, of userID: UserID) {
        let old = blocked[userID] ?? []
        guard new != old else { return }
        blocked[userID] = new.isEmpty ? nil : new
        revision += 1
        for id in new.subtracting(old) { blockers[id, default: []].insert(userID) }
        for id in old.subtracting(new) {
            blockers[id]?.remove(userID)
            guard blockers[id]?.isEmpty == true else { continue }
            memberLeft(id)
            blockers[id] = nil
        }
    }

    mutating func memberJoined(_ userID: UserID) {
        if blockers[userID] != nil { members.insert(userID) }
    }

    mutating func memberLeft(_ userID: UserID) {
        guard members.contains(userID) else { return }
        members.remove(userID)
        moderators.remove(userID)
    }
}

/// A member's blocks, as they have joined with them or changed them. The member's own actor has stored them.
struct BlocksChange: SubjectChange {
    let userID: UserID
    let blocked: Set<UserID>
    /// Whether sessions may show something else than this owner knows of.
    var isUncertain = false

    func statements(_ state: GuildState) -> [Statement] { [] }

    func deeds(of operation: GuildOperation, _ state: GuildState) -> [Deed] { [] }

    func apply(at now: Timestamp, listens: (UserID) -> Bool, _ state: inout GuildState) -> [GuildEvent] {
        guard state.isMember(userID) else { return [] }
        let before = Set(state.excludedViewers(of: userID))
        state.setBlocks(blocked, of: userID)
        let (after, isOnline) = (state.excludedViewers(of: userID), state.presences[userID] != nil)
        var events: [GuildEvent] = []
        let excluded = isUncertain ? after : isOnline ? after.filter { !before.contains($0) } : []
        if !excluded.isEmpty { events.append(state.offlineEvent(of: userID, for: excluded)) }
        if isOnline, isUncertain || !before.isSubset(of: after), let event = state.presenceEvent(of: userID) {
            events.append(event)
        }
        return events
    }
}

extension GuildState {
    /// What a member is to another.
    func contact(of actorID: UserID, with otherID: UserID) -> Contact {
        Contact(
            theirs: blocks.blocked[otherID]?.contains(actorID) == true ? .blocked : nil, isAcquainted: true,
            moderates: blocks.moderators.contains(actorID))
    }

    /// The members who may not see a member's status.
    func excludedViewers(of userID: UserID) -> [UserID] {
        blocks.blocked[userID]?.filter { isMember($0) && !contact(of: $0, with: userID).allows(.seeStatus) }.sorted()
            ?? []
    }

    /// The members who are online, but whose status a viewer may not see.
    func hiddenPresences(from viewerID: UserID) -> Set<UserID> {
        blocks.blockers[viewerID]?.filter {
            presences[$0] != nil && !contact(of: viewerID, with: $0).allows(.seeStatus)
        } ?? []
    }

    mutating func setBlocks(_ blocked: Set<UserID>, of userID: UserID) {
        blocks.set(blocked, of: userID)
        for id in blocked where isMember(id) {
            blocks.memberJoined(id)
            if moderates(id) { blocks.moderators.insert(id) }
        }
    }

    /// Follows the blocked members who have begun or ceased to moderate by these applied changes, and so see other statuses.
    mutating func reviewBlockedModerators(after changes: [GuildChange]) -> [GuildEvent] {
        guard !blocks.members.isEmpty else { return [] }
        var (concerned, isEverybody) = (Set<UserID>(), false)
        for change in changes {
            switch change {
            case .memberAdded(let member, _), .memberUpdated(let member): concerned.insert(member.userID)
            case .guildUpdated, .roleUpdated, .roleDeleted: isEverybody = true
            case .subject(let subject) where subject is RestoredRole || subject is UndoChange: isEverybody = true
            default: break
            }
        }
        var events: [GuildEvent] = []
        for id in (isEverybody ? blocks.members : concerned.intersection(blocks.members)).sorted() {
            let isModerator = moderates(id)
            guard isModerator != blocks.moderators.contains(id) else { continue }
            let before = hiddenPresences(from: id)
            blocks.moderators.formSymmetricDifference([id])
            events += before.sorted().compactMap { presenceEvent(of: $0) }
            events += hiddenPresences(from: id).sorted().map { offlineEvent(of: $0, for: [id]) }
        }
        return events
    }

    private mutating func moderates(_ userID: UserID) -> Bool { !permissions(of: userID).isDisjoint(with: .moderating) }

    fileprivate func offlineEvent(of userID: UserID, for viewerIDs: [UserID]) -> GuildEvent {
        GuildEvent(.presenceUpdate, audience: .users(viewerIDs)) {
            Presence.offline(userID).write(to: &$0, guildID: guild.id)
        }
    }
}
