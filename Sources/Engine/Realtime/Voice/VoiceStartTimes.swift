import FluxCore

/// Since when each voice channel of a guild has been occupied. It is not stored: a new owner takes the oldest state's time.
struct VoiceStartTimes: Sendable {
    private var rooms: [ChannelID: (people: Int, since: Timestamp)] = [:]

    subscript(channelID: ChannelID) -> Timestamp? { rooms[channelID]?.since }

    /// Counts a person who changes channels. Nil is outside of voice.
    mutating func move(from old: ChannelID?, to new: ChannelID?, at time: Timestamp) {
        guard old != new else { return }
        if let old, let room = rooms[old] { rooms[old] = room.people > 1 ? (room.people - 1, room.since) : nil }
        if let new { rooms[new] = ((rooms[new]?.people ?? 0) + 1, min(rooms[new]?.since ?? time, time)) }
    }
}
