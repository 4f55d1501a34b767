import FluxCore

/// The rows of a channel's member list (protocol 10.8).
extension GuildState {
    /// Brings the order of the members nearer to their present state. - Returns: whether it has got there.
    /// - Parameters:
    ///   - limit: how many members to place at most.
    ///   - seed: a random number. It keeps the digests of one order apart from those of another.
    mutating func placeMembers(limit: Int, seed: UInt64) -> Bool {
        // Taken out, so that changing it copies nothing.
        var order =
            memberOrder.take().flatMap { isUsable($0) ? $0 : nil }
            ?? MemberOrder(of: memberIDs, hoisted: hoistedRoles, revision: seed)
        if exchange(&order.haveRolesChanged, with: false) { order.forgetViewers() }
        let first = order.unplaced.prefix(limit)
        order.unplaced = first.count < order.unplaced.count ? order.unplaced.dropFirst(limit) : []
        for userID in Array(first) + order.changed.prefix(limit - first.count) {
            order.changed.remove(userID)
            order.remove(userID)
            if let member = members[userID] { order.insert(member, isOnline: presences[userID] != nil) }
        }
        if order.changed.isEmpty { order.changed = [] }
        memberOrder = order
        return order.unplaced.isEmpty && order.changed.isEmpty
    }

    /// Goes on finding who views a channel, after `placeMembers` has finished. - Returns: whether nothing is left to find.
    /// - Parameter budget: how many more classes to check at most.
    mutating func findViewers(of channelID: ChannelID, budget: inout Int) -> Bool {
        guard let channel = channels[channelID] else { return true }
        return viewers(of: channel, budget: &budget) != nil
    }

    private mutating func viewers(of channel: Channel, budget: inout Int) -> MemberOrder.Viewers? {
        var order = memberOrder.take()
        defer { memberOrder = order }
        return order?.viewers(of: channel, budget: &budget) {
            permissions(of: $0, under: channel.overwrites).contains(.viewChannel)
        }
    }

    /// Returns a range, after `placeMembers` has finished; nil if there is no such channel.
    mutating func memberList(_ request: MemberListRequest) -> MemberListPage? {
        var budget = Int.max
        guard !isDeleted, let channel = channels[request.range.channelID],
            let viewers = viewers(of: channel, budget: &budget), var order = memberOrder.take()
        else { return nil }
        let hidden = request.viewerID.map { hiddenPresences(from: $0) } ?? []
        let (entries, counts) = order.rows(request.range.rows, of: viewers, asOffline: hidden)
        memberOrder = order

        let names = order.hoisted.map { JSON($0) } + ["online", "offline"]
        let groups: [JSON] = zip(names, counts).filter { $1 > 0 }.map { ["id": $0, "count": JSON($1)] }
        var hasher = Hasher()
        for entry in entries { hasher.combine(entry.revision) }
        hasher.combine(blocks.revision)
        var page = MemberListPage(
            memberCount: members.count, groups: JSON.array(groups).encoded(), digest: Int64(hasher.finalize()))
        guard page.digest != request.knownDigest else { return page }
        page.rows = entries.compactMap { row(of: $0.userID, asOffline: hidden.contains($0.userID)) }
        if request.viewerID == nil { page.blockedIDs = blocks.members }
        return page
    }

    private mutating func row(of userID: UserID, asOffline: Bool) -> MemberListPage.Row? {
        guard let member = fullBody(of: userID) else { return nil }
        let presence = asOffline ? nil : bodies.presence(of: userID, among: presences, in: guild.id)
        return MemberListPage.Row(userID: userID, member: member, presence: presence ?? [])
    }

    /// Whether an order has today's groups, and not mostly classes that nobody is in any more.
    private func isUsable(_ order: MemberOrder) -> Bool {
        (!order.haveRolesChanged || order.hoisted == hoistedRoles) && order.classes.count <= 2 * members.count + 16
    }

    private var hoistedRoles: [RoleID] { orderedRoles.reversed().filter { $0.hoist && !$0.isEveryone }.map(\.id) }
}
