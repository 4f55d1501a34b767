/// Decides how many extra copies of each frame of sound a receiver gets: none, unless it loses sound and its line has room.
struct Redundancy {
    private static let hold: Microseconds = 30_000_000
    /// Browsers report on sound about every five seconds, so a report may tell of losses this long ago.
    private static let reportAge: Microseconds = 8_000_000
    private static let fullQueue: Microseconds = 150_000

    private(set) var copies = 0
    private var wanted = (copies: 0, until: 0)
    private var ignoresLossUntil: Microseconds = 0
    private var sound = BitrateMeter()
    private var roundTrips = (least: Int.max / 2, last: 0)

    /// Counts a frame, without its copies.
    mutating func didSend(bytes: Int, at now: Microseconds) { sound.add(bytes: bytes, at: now) }

    /// Takes the share of a sound that was lost on the way to the receiver.
    mutating func note(loss: Double, at now: Microseconds) {
        let isOn = now < wanted.until
        // Copies hide most losses from a receiver without RED, so any loss keeps them on.
        guard isOn ? loss > 0 : loss >= 0.01 && now >= ignoresLossUntil else { return }
        wanted = (loss >= 0.1 ? 2 : 1, now + Self.hold)
    }

    /// The losses of a full line call for sending less, not for copies.
    mutating func noteCongestion(at now: Microseconds) {
        ignoresLossUntil = max(ignoresLossUntil, now + Self.reportAge)
    }

    /// Without video, a long round trip is the only sign of a full line.
    mutating func note(roundTrip: Microseconds, at now: Microseconds) {
        // The least one creeps up, because routes change.
        let least = min(roundTrips.least + 1_000, roundTrip)
        if min(roundTrip, roundTrips.last) > least + Self.fullQueue {
            (wanted.until, ignoresLossUntil) = (0, now + 2 * Self.reportAge)
        }
        roundTrips = (least, roundTrip)
    }

    /// - Parameter room: the bits a second that sound may take; nil if the line has shown no limit.
    mutating func review(room: Int?, at now: Microseconds) {
        sound.add(bytes: 0, at: now)
        let fitting = room.map { $0 / max(sound.bitrate, 1) - 1 } ?? .max
        copies = now < wanted.until ? max(0, min(wanted.copies, fitting)) : 0
    }
}

/// Finds in a receiver's reports the share of one stream that was lost behind the server.
struct LossCounter {
    private var lost = 0
    private var highest: UInt32 = 0

    /// - Parameter gaps: the packets that never reached the server, so far. The receiver counts them too.
    mutating func loss(in block: ReportBlock, gaps: Int) -> Double {
        // The total is a signed number of 24 bits.
        let total = Int(Int32(bitPattern: block.totalLost << 8) >> 8) - gaps
        defer { (lost, highest) = (max(lost, total), block.highestSequence) }
        // One loss in a few words is no rate.
        return Double(max(0, total - lost)) / Double(max(block.highestSequence &- highest, 150))
    }
}
