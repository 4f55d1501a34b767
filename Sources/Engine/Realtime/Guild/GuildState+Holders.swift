import FluxCore

/// Who holds a permission. The cost follows the roles that grant it, and no class is computed or kept for the answer.
///
/// Members without a session are included: a new owner publishes events before it knows who listens (I6).
extension GuildState {
    /// The members with permissions in a channel or thread, or with nil in the guild as a whole, by growing id.
    /// - Parameter now: nil if time-outs do not count.
    mutating func holders(of needed: Permissions, in channelID: ChannelID?, at now: Timestamp?) -> [UserID] {
        if let channelID, channels[channelID] == nil {
            guard let parentID = threads[channelID]?.parentID, let now else { return [] }
            return holders(of: .viewChannel, in: parentID, at: now)
                .filter { permissions(of: $0, in: channelID, at: now).isSuperset(of: needed) }
        }
        let overwrites = channelID.flatMap { channels[$0]?.overwrites }
        return candidates(for: needed, under: overwrites ?? []).filter { userID in
            guard let entry = members[userID] else { return false }
            var held = overwrites.map { permissions(of: entry.access, under: $0) } ?? basePermissions(of: entry.access)
            held = capped(held, of: entry.access, in: channelID)
            if let now, isSuspended(userID) || entry.member.isReadOnly(at: now) && !held.contains(.administrator) {
                held.formIntersection(.whileTimedOut)
            }
            return held.isSuperset(of: needed)
        }
    }

    /// The members who may view one channel and not another, by growing id. Nil stands for a place that all members see.
    mutating func viewers(of shown: ChannelID?, butNot hidden: ChannelID?) -> [UserID] {
        guard let hidden, hidden != shown else { return [] }
        let viewed = shown.map { channels[$0] }
        guard let closed = channels[hidden] else {
            return shown == nil ? memberIDs : holders(of: .viewChannel, in: shown, at: nil)
        }
        func mayView(_ key: AccessKey, _ channel: Channel?) -> Bool {
            channel.map { permissions(of: key, in: $0).contains(.viewChannel) } ?? false
        }
        let candidates =
            ceiling == nil && mayView(AccessKey(roles: []), closed)
            ? targets(closed.overwrites.filter { $0.deny.contains(.viewChannel) }.map(\.id))
            : viewed.map { self.candidates(for: .viewChannel, under: $0?.overwrites ?? []) } ?? memberIDs
        return candidates.filter { userID in
            guard let key = members[userID]?.access, !mayView(key, closed) else { return false }
            return viewed.map { mayView(key, $0) } ?? true
        }
    }

    /// The members who have one of these roles or are one of these users, by growing id.
    func targets(_ ids: [Snowflake]) -> [UserID] {
        if ids.contains(guild.id) { return memberIDs }
        let lists = Set(ids).map { roleHolders[$0] ?? (isMember($0) ? [$0] : []) }
        return lists.count == 1 ? lists[0] : Set(lists.joined()).sorted()
    }

    /// The members whom the new overwrites of these channels may give or deny something else than the present ones, by growing id.
    func membersAffected(byOverwritesOf changed: [Channel]) -> [UserID] {
        targets(
            changed.flatMap { channel in
                let (put, gone) = channel.overwrites.changes(from: channels[channel.id]?.overwrites ?? [])
                return (put + gone).map(\.id)
            })
    }

    /// Those whom a role or an overwrite gives a part of `needed` that `@everyone` lacks. Every holder is among them.
    func candidates(for needed: Permissions, under overwrites: [Overwrite]) -> [UserID] {
        let common = overwrites.first { $0.id == guild.id }
        let denied = common?.deny ?? []
        let lacking = needed.subtracting(
            (roles[guild.id]?.permissions ?? []).subtracting(denied).union(common?.allow ?? []))
        guard !lacking.isEmpty else { return memberIDs }
        // Many may view a private channel, and few of them may do more.
        let rare = lacking == .viewChannel ? lacking : lacking.subtracting(.viewChannel)
        let granting = roles.values.filter {
            !$0.permissions.isDisjoint(with: rare.subtracting(denied).union(.administrator))
        }
        return targets(
            [guild.ownerID] + granting.map(\.id) + overwrites.filter { !$0.allow.isDisjoint(with: rare) }.map(\.id))
    }
}
