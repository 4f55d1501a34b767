import FluxCore

/// A guild's members in the order of the member list: by group, then by name. One order serves all channels. A value without I/O.
///
/// The members stand in blocks, and each block remembers how many of its members view a channel. So a change costs one block, and a
/// range costs a step for each block and the blocks that it touches.
///
/// The owner sorts the members and finds a channel's viewers over many turns, while the requests wait. A new owner
/// refuses for up to 30 s while it asks who is online, because the list would show people as offline.
struct MemberOrder {
    /// A block with more members is split.
    static let blockSize = 512

    struct Entry {
        let userID: UserID
        var group: Int
        let name: NameKey
        /// The index of the member's class in `classes`.
        let access: Int
        /// Differs whenever anything in the member's row does.
        let revision: UInt64

        func precedes(_ other: Entry) -> Bool { name == other.name ? userID < other.userID : name < other.name }
    }

    /// The members who view some channel.
    struct Viewers {
        /// Their key in the blocks' counts.
        let number: Int
        /// Whether each class does.
        var classes: [Bool] = []
    }

    /// What an overwrite says about VIEW_CHANNEL. Channels with equal rules have the same viewers.
    private struct Rule: Hashable {
        let id: Snowflake
        let kind: Overwrite.Kind
        let allows: Bool
    }

    private struct Block {
        /// At least one.
        var entries: [Entry] { didSet { counts.removeAll(keepingCapacity: true) } }
        var counts: [Int: Int] = [:]

        mutating func count(of viewers: Viewers) -> Int {
            if let known = counts[viewers.number] { return known }
            let count = entries.count { viewers.classes[$0.access] }
            counts[viewers.number] = count
            return count
        }
    }

    /// The hoisted roles, highest first. Each is a group; those who are online and those who are offline are the last two.
    let hoisted: [RoleID]
    /// The members at the order's start, and those of a change to many, who are yet to be placed. A set of them would take too long to make in one turn.
    var unplaced: ArraySlice<UserID>
    /// The members who came, changed or left since they were placed. However often that was, they are placed once.
    var changed: Set<UserID> = []
    /// Whether roles or the owner have changed, so that `hoisted` and the viewers may be outdated.
    var haveRolesChanged = false
    private(set) var classes: [AccessKey] = []

    private let groupOfRole: [RoleID: Int]
    private var groups: [[Block]]
    private var placed: [UserID: Entry] = [:]
    private var classIndices: [AccessKey: Int] = [:]
    private var knownViewers: [[Rule]: Viewers] = [:]
    private var revision: UInt64

    /// An order in which all members are yet to be placed.
    /// - Parameter revision: far from those of any earlier order of this guild.
    init(of members: [UserID], hoisted: [RoleID], revision: UInt64) {
        self.hoisted = hoisted
        self.revision = revision
        unplaced = members[...]
        groupOfRole = Dictionary(uniqueKeysWithValues: zip(hoisted, 0...))
        groups = Array(repeating: [], count: hoisted.count + 2)
        placed.reserveCapacity(members.count)
    }

    // MARK: Changes

    /// Notes a change to many members. The backlog never grows beyond all members.
    mutating func placeAgain(_ userIDs: [UserID], of all: [UserID]) {
        unplaced = unplaced.count + userIDs.count < all.count ? (Array(unplaced) + userIDs)[...] : all[...]
    }

    /// Adds a member who is not in the order.
    mutating func insert(_ member: MemberEntry, isOnline: Bool) {
        let entry = makeEntry(member, isOnline: isOnline)
        insert(entry)
    }

    private mutating func insert(_ entry: Entry) {
        placed[entry.userID] = entry
        let group = entry.group
        guard !groups[group].isEmpty else { return groups[group].append(Block(entries: [entry])) }
        let (block, index) = place(for: entry)
        groups[group][block].entries.insert(entry, at: index)
        guard groups[group][block].entries.count > Self.blockSize else { return }
        let upper = Array(groups[group][block].entries.suffix(Self.blockSize / 2))
        groups[group][block].entries.removeLast(upper.count)
        groups[group].insert(Block(entries: upper), at: block + 1)
    }

    mutating func remove(_ userID: UserID) {
        guard let entry = placed.removeValue(forKey: userID) else { return }
        let (group, (block, index)) = (entry.group, place(for: entry))
        groups[group][block].entries.remove(at: index)
        if groups[group][block].entries.isEmpty { groups[group].remove(at: block) }
    }

    private mutating func makeEntry(_ member: MemberEntry, isOnline: Bool) -> Entry {
        let access = classIndices[member.access] ?? classes.count
        if access == classes.count {
            classIndices[member.access] = access
            classes.append(member.access)
        }
        let group =
            isOnline ? member.member.roles.compactMap { groupOfRole[$0] }.min() ?? hoisted.count : hoisted.count + 1
        let chosen = [member.member.nick, member.user.globalName].lazy.compactMap(\.self).first { !$0.isEmpty }
        revision &+= 1
        return Entry(
            userID: member.user.id, group: group, name: NameKey(chosen ?? member.user.username), access: access,
            revision: revision)
    }

    /// Where an entry stands, or would stand, in a group that is not empty.
    private func place(for entry: Entry) -> (block: Int, index: Int) {
        let blocks = groups[entry.group]
        let block = (0..<blocks.count - 1).partitionPoint { entry.precedes(blocks[$0 + 1].entries[0]) }
        return (block, blocks[block].entries.partitionPoint { !$0.precedes(entry) })
    }

    // MARK: Reading

    /// Nil if the budget ends first. The next call goes on from there.
    /// - Parameters:
    ///   - budget: how many more classes may be asked about.
    ///   - mayView: whether a class may view the channel. It is asked once for each class and set of rules.
    mutating func viewers(of channel: Channel, budget: inout Int, mayView: (AccessKey) -> Bool) -> Viewers? {
        let rules = channel.overwrites.filter { $0.allow.union($0.deny).contains(.viewChannel) }.map {
            Rule(id: $0.id, kind: $0.kind, allows: $0.allow.contains(.viewChannel))
        }
        // Only rules that no channel has any more can make so many.
        if knownViewers.count > GuildLimits.channels { forgetViewers() }
        var viewers = knownViewers.removeValue(forKey: rules) ?? Viewers(number: knownViewers.count)
        let next = classes[viewers.classes.count...].prefix(budget)
        budget -= next.count
        viewers.classes += next.map(mayView)
        knownViewers[rules] = viewers
        return viewers.classes.count == classes.count ? viewers : nil
    }

    mutating func forgetViewers() {
        knownViewers = [:]
        for group in groups.indices {
            for block in groups[group].indices { groups[group][block].counts = [:] }
        }
    }

    /// Returns rows and counts as they are for somebody to whom these members look offline. The order ends up as it was.
    mutating func rows(_ range: ClosedRange<Int>, of viewers: Viewers, asOffline userIDs: Set<UserID>) -> (
        entries: [Entry], counts: [Int]
    ) {
        let moved = userIDs.compactMap { placed[$0] }
        for var entry in moved {
            remove(entry.userID)
            entry.group = hoisted.count + 1
            insert(entry)
        }
        let result = rows(range, of: viewers)
        for entry in moved {
            remove(entry.userID)
            insert(entry)
        }
        return result
    }

    /// Returns some rows of the viewers' list, and how many rows each group has.
    mutating func rows(_ range: ClosedRange<Int>, of viewers: Viewers) -> (entries: [Entry], counts: [Int]) {
        var (entries, counts, start): ([Entry], [Int], Int) = ([], [], 0)
        for group in groups.indices {
            let groupStart = start
            for block in groups[group].indices {
                let count = groups[group][block].count(of: viewers)
                if count > 0, range.overlaps(start..<start + count) {
                    entries += groups[group][block].entries.filter { viewers.classes[$0.access] }
                        .dropFirst(max(0, range.lowerBound - start)).prefix(range.count - entries.count)
                }
                start += count
            }
            counts.append(start - groupStart)
        }
        return (entries, counts)
    }
}
