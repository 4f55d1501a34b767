import FluxCore

/// A guild's overwrites by role and member, so that a member's permissions cost only the overwrites that concern them.
struct OverwriteIndex {
    private var byTarget: [Snowflake: [(slot: Int, overwrite: Overwrite)]] = [:]
    private let slotCount: Int

    init(_ channels: [ChannelID: Channel], slots: ChannelSlots) {
        slotCount = slots.count
        for (slot, id) in slots.channels.enumerated() {
            for overwrite in id.flatMap({ channels[$0]?.overwrites }) ?? [] {
                byTarget[overwrite.id, default: []].append((slot, overwrite))
            }
        }
    }

    /// The overwrites for these targets, by the channel's dense index.
    func overwrites(for targets: [Snowflake]) -> [[Overwrite]] {
        var found = [[Overwrite]](repeating: [], count: slotCount)
        for target in targets {
            for (slot, overwrite) in byTarget[target] ?? [] { found[slot].append(overwrite) }
        }
        return found
    }
}
