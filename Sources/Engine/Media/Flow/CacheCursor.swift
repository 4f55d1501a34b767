/// One viewer's place in a `KeyFrameCache`. It hands out the packets in their order, and waits where one is missing.
///
/// It begins at the key frame, and catches up at no more than twice the video's speed. Meanwhile it gives each frame the time at which it is
/// sent, so that the browser shows it at once. A new key frame lets it skip whatever it has not sent, except the rest of a key frame.
///
/// A viewer who has lost a packet for good begins again. A packet that is lost on the way from the encoder holds up all
/// viewers, until it is repeated or the next key frame comes. A full connection first only delays its viewer, whose
/// video is paused when it has not fitted for 3 s.
struct CacheCursor {
    struct Step {
        /// With the timestamp for this viewer.
        var packet: KeyFrameCache.Packet
        var sequence: Int
        /// It begins a key frame, and does not follow the step before.
        var isJump: Bool
    }

    /// The viewer's line is not known to carry the video, so every packet waits for room on it.
    var isThrottled = true { didSet { if isThrottled { isLive = false } } }
    /// It has caught up, and passes packets on as they come.
    private(set) var isLive = false
    /// The viewer's timestamps minus the encoder's.
    private(set) var timestampOffset: UInt32 = 0
    private var next: Int?
    private var frame: (timestamp: UInt32, at: Microseconds)?
    /// The key frame to which it last jumped, and when its latest packet was sent.
    private var start: (timestamp: UInt32, at: Microseconds)?
    private var blockedSince: Microseconds?

    /// Whether it has long waited for a packet that is lost or was dropped. Only a new key frame helps then.
    func isStalled(at now: Microseconds) -> Bool { now - (blockedSince ?? now) > 1_000_000 }

    /// Begins again, for a viewer who cannot decode. A request that may have crossed the key frame is ignored.
    mutating func rewind(roundTrip: Microseconds, at now: Microseconds) {
        // A stalled viewer would only see the same frames again.
        guard let start, now - start.at > roundTrip + 500_000, !isStalled(at: now) else { return }
        (next, self.start, isLive) = (nil, nil, false)
    }

    /// The next packet to send now, if there is one.
    mutating func step(in cache: KeyFrameCache, hasRoom: Bool, at now: Microseconds) -> Step? {
        // Giving up a key frame would delay the first picture, on a slow line again and again.
        let isWithinFrame = next.flatMap { cache[$0] }.map { $0.timestamp == frame?.timestamp } ?? false
        let sequence = isWithinFrame ? next : cache.keyFrame.map { max(next ?? .min, $0.sequence) }
        guard let sequence, var packet = cache[sequence] else {
            let isAtEnd = sequence.map { $0 > cache.highest } ?? false
            blockedSince = isAtEnd ? nil : blockedSince ?? now
            if isAtEnd, !isThrottled { isLive = true }
            return nil
        }
        blockedSince = nil
        let isJump = sequence != next
        if isLive {
            frame = (packet.timestamp, now)
        } else {
            guard hasRoom, schedule(packet.timestamp, isJump: isJump, at: now) else { return nil }
        }
        if isJump || start?.timestamp == packet.timestamp { start = (packet.timestamp, now) }
        next = sequence + 1
        packet.timestamp &+= timestampOffset
        return Step(packet: packet, sequence: sequence, isJump: isJump)
    }

    /// Gives a new frame its time. False if that has not come yet.
    private mutating func schedule(_ timestamp: UInt32, isJump: Bool, at now: Microseconds) -> Bool {
        var due = now
        if let frame, !isJump {
            guard timestamp != frame.timestamp else { return true }
            let length = Int(Int32(bitPattern: timestamp &- frame.timestamp)) * 1_000 / 90
            due = max(frame.at + min(max(length / 2, 1_000), 500_000), now - Switchboard.tickInterval)
            guard due <= now else { return false }
            // From the former frame's time on, so that timestamps never go back after a live stretch.
            let stamp = frame.timestamp &+ timestampOffset &+ ticks(in: due - frame.at, rate: 90_000)
            timestampOffset = stamp &- timestamp
        }
        frame = (timestamp, due)
        return true
    }
}
