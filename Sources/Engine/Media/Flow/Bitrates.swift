/// A stream's bits a second, smoothed over about two seconds, so that a key frame does not change a choice of layers.
struct BitrateMeter {
    private(set) var bitrate = 0
    private var bits = 0
    private var start: Microseconds?

    mutating func add(bytes: Int, at now: Microseconds) {
        let span = now - (start ?? now)
        bits += 8 * bytes
        if start == nil { start = now }
        guard span >= 500_000 else { return }
        let latest = bits * 1_000_000 / span
        bitrate = bitrate == 0 ? latest : (3 * bitrate + latest) / 4
        (bits, start) = (0, now)
    }
}

/// Lets a bit rate pass, and a burst of so many microseconds' worth at once.
struct BitrateLimit {
    var bitrate: Int
    private let burst: Microseconds
    private var busyUntil: Microseconds = 0

    init(_ bitrate: Int, burst: Microseconds = 1_000_000) { (self.bitrate, self.burst) = (bitrate, burst) }

    mutating func admits(bytes: Int, at now: Microseconds) -> Bool {
        guard busyUntil < now + burst else { return false }
        // A tiny packet is as much work as a usual one.
        busyUntil = max(busyUntil, now) + max(bytes, 300) * 8_000_000 / bitrate
        return true
    }
}
