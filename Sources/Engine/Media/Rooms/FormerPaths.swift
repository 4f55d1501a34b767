import FluxCore

/// The proven addresses of bots that have just left. A value without I/O.
///
/// discord.py reconnects with a new UDP socket, while its reading thread still waits on the old one for up to 30 s. It misses the
/// answer to its IP discovery, unless a datagram to the old address wakes it.
struct FormerPaths {
    private static let lifetime: Microseconds = 30_000_000

    private var paths: [MediaSeat: (path: Path, until: Microseconds)] = [:]
    private var nextSweep: Microseconds = 0

    mutating func note(_ path: Path, of seat: MediaSeat, at now: Microseconds) {
        if now >= nextSweep { (paths, nextSweep) = (paths.filter { now < $0.value.until }, now + Self.lifetime) }
        paths[seat] = (path, now + Self.lifetime)
    }

    mutating func take(of seat: MediaSeat, at now: Microseconds) -> Path? {
        paths.removeValue(forKey: seat).flatMap { now < $0.until ? $0.path : nil }
    }
}
