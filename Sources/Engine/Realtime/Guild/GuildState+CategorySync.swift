import FluxCore

/// Category syncing (protocol 4). No flag is stored: a channel is synced while its overwrites equal its category's.
extension GuildState {
    /// The changes that store a channel's new state, and that of the channels which follow it.
    ///
    /// Those need no permission check of their own, because equal overwrites give the caller equal permissions.
    func updates(to channel: Channel) throws(APIError) -> [GuildChange] {
        guard channel != channels[channel.id] else { return [] }
        try checkLimits(ofChannels: [channel])
        let changed = withSyncedChannels([channel])
        let (put, gone) = channel.overwrites.changes(from: channels[channel.id]?.overwrites ?? [])
        guard (put.count + gone.count) * (changed.count - 1) <= GuildLimits.syncedOverwritesPerRequest else {
            throw .tooMany(
                "overwrites of synced channels in one request", GuildLimits.syncedOverwritesPerRequest, code: 30060)
        }
        try requireRoom(forChannels: changed)
        return changed.map(GuildChange.channelUpdated)
    }

    /// Adds the synced channels of the categories among these, each with its category's new overwrites.
    func withSyncedChannels(_ changed: [Channel]) -> [Channel] {
        let listed = Set(changed.map(\.id))
        var all = changed
        for category in changed where category.kind == .category {
            guard let old = channels[category.id], Set(old.overwrites) != Set(category.overwrites) else { continue }
            for var child in orderedChannels where child.parentID == category.id && !listed.contains(child.id) {
                guard child.isSynced(with: old) else { continue }
                child.overwrites = category.overwrites
                all.append(child)
            }
        }
        return all
    }
}

extension Channel {
    /// The order of overwrites does not count, and neither do those that allow and deny nothing.
    func isSynced(with category: Channel) -> Bool {
        Set(overwrites).symmetricDifference(category.overwrites).allSatisfy { $0.allow.isEmpty && $0.deny.isEmpty }
    }
}
