/// Makes one unbroken stream for a receiver out of several: the layers of a video, or a sender's successive connections.
struct Renumbering {
    /// A longer jump is closed, because the receiver would ask for all of it, and SRTP could lose count.
    private static let jumpLimit = 1_000

    private(set) var timestampOffset: UInt32 = 0
    private let clockRate: Int
    private var sequenceOffset = 0
    /// The first number since the last switch. Lower ones belong to the stream before.
    private var first = 0
    private(set) var newest: (sequence: Int, timestamp: UInt32, at: Microseconds) = (0, 0, 0)

    init(clockRate: Int) { self.clockRate = clockRate }

    /// Lets this packet of another stream follow the newest one directly.
    mutating func follow(_ sequence: Int, timestamp: UInt32, at now: Microseconds) {
        first = newest.sequence + 1
        sequenceOffset = first - sequence
        let pause = min(max(now - newest.at, 20_000), 3_600_000_000)
        timestampOffset = newest.timestamp &+ ticks(in: pause, rate: clockRate) &- timestamp
    }

    /// The numbers for the receiver. Nil for a late packet from before the switch.
    mutating func map(_ sequence: Int, timestamp: UInt32, at now: Microseconds) -> (sequence: Int, timestamp: UInt32)? {
        if sequence + sequenceOffset > newest.sequence + Self.jumpLimit {
            follow(sequence, timestamp: timestamp, at: now)
        }
        let mapped = (sequence: sequence + sequenceOffset, timestamp: timestamp &+ timestampOffset)
        guard mapped.sequence >= max(first, newest.sequence - Self.jumpLimit) else { return nil }
        if mapped.sequence > newest.sequence { newest = (mapped.sequence, mapped.timestamp, now) }
        return mapped
    }
}

/// Does the same for VP8's frame counters. A decoder that sees them jump waits for frames that never come.
struct PictureRenumbering {
    private var offsets: (picture: UInt16, base: UInt8) = (0, 0)
    private var newest: (picture: UInt16, base: UInt8) = (0, 0)
    private var newestSequence = 0

    mutating func follow(_ payload: VP8Payload) {
        offsets.picture = newest.picture &+ 1 &- (payload.picture ?? 0)
        offsets.base = newest.base &+ 1 &- (payload.basePicture ?? 0)
    }

    /// - Parameter dropped: the frames before this one that were left out since the last switch.
    mutating func map(_ payload: VP8Payload, sequence: Int, dropped: UInt16) -> VP8Payload {
        var mapped = payload
        mapped.picture = payload.picture.map { ($0 &+ offsets.picture &- dropped) & 0x7FFF }
        mapped.basePicture = payload.basePicture.map { $0 &+ offsets.base }
        if sequence > newestSequence {
            (newestSequence, newest) = (sequence, (mapped.picture ?? 0, mapped.basePicture ?? 0))
        }
        return mapped
    }
}
