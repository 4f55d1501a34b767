import FluxCore

/// A guild's overwrites by role and member, so that a member's permissions cost only the overwrites that concern them.
struct OverwriteIndex {
    private var byTarget: [Snowflake: [(slot: Int, overwrite: Overwrite)]] = [:]
    /// The overwrite of `@everyone`, if any, by the channel's dense index.
    private var common: [[Overwrite]]

    init(_ channels: [ChannelID: Channel], slots: ChannelSlots, everyone: RoleID) {
        common = Array(repeating: [], count: slots.count)
        for (slot, id) in slots.channels.enumerated() {
            for overwrite in id.flatMap({ channels[$0]?.overwrites }) ?? [] {
                byTarget[overwrite.id, default: []].append((slot, overwrite))
            }
        }
        common = overwrites(for: [everyone])
    }

    /// The overwrites for `@everyone` and these targets, by the channel's dense index.
    func overwrites(for targets: [Snowflake]) -> [[Overwrite]] {
        var found = common
        for target in targets {
            for (slot, overwrite) in byTarget[target] ?? [] { found[slot].append(overwrite) }
        }
        return found
    }
}
