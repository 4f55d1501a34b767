import FluxCore

/// Decides when a message moves its conversation up in a user's stored list, of which READY has only the most recently active.
struct DirectActivity {
    private var hour: UInt64 = 0
    private var stored: Set<ChannelID> = []
    private var omitted: Set<ChannelID> = []

    /// Notes the open conversations for which a READY had no room.
    mutating func omit(_ ids: Set<ChannelID>) {
        omitted.formUnion(ids)
        stored.subtract(ids)
    }

    /// Whether a session may lack the conversation. The caller then sends it.
    mutating func takeOmitted(_ id: ChannelID) -> Bool { omitted.remove(id) != nil }

    /// True for a conversation's first message in each hour.
    mutating func needsStoring(_ id: ChannelID, atMilliseconds now: UInt64) -> Bool {
        if now / 3_600_000 != hour { (hour, stored) = (now / 3_600_000, []) }
        return stored.insert(id).inserted
    }
}
