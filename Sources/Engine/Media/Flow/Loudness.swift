/// A microphone's recent peak, in decibels above silence (127 minus the level of RFC 6464).
struct Loudness {
    /// -60 dB. Anything quieter is the room's noise.
    static let speech = 67
    /// The longest frame of Opus, so a voice does not count as silent between two packets.
    private static let hold: Microseconds = 120_000

    private var peak = (level: 0, at: 0)
    private var heardAt: Microseconds = 0

    mutating func note(_ level: Int, at now: Microseconds) {
        heardAt = now
        if level >= peak.level || now - peak.at > Self.hold { peak = (level, now) }
    }

    func level(at now: Microseconds) -> Int { now - heardAt > Self.hold ? 0 : peak.level }
}
