/// Finds how much the line to one receiver carries, sound included.
///
/// A full line shows as a growing queue or as heavy loss. Light loss is taken for a poor radio, which sending less would not help.
/// More is probed with padding, so a failed probe costs no picture.
///
/// When the queueing delay grows or loss is heavy, the estimate drops to 90% of what was delivered. Probes go up in
/// steps of 25%, and a failed one is retried after 1 to 4 s.
struct BandwidthEstimator {
    private struct Sent {
        var sequence = -1
        var at: Microseconds = 0
        var bytes = 0
        /// The sound that went out since the packet before. It gets no feedback, but waits in the same queue.
        var soundBytes = 0
    }

    /// The packets that arrived within `periodLength`.
    private struct Period {
        var videoBits = 0
        var soundBits = 0
        /// Arrival minus departure, on two clocks. The least one ignores the queue that a burst makes for itself.
        var leastDelay = Int.max
        var firstArrival: Microseconds?
    }

    static let range = 50_000...40_000_000
    private static let memory = 2_048
    private static let periodLength: Microseconds = 150_000
    private static let fullQueue: Microseconds = 60_000
    private static let heavyLoss = 0.15
    /// Bits a second of video below which the delivered rate says little about the line.
    private static let stillPicture = 100_000

    /// Bits a second.
    private(set) var estimate = 1_000_000
    /// The estimate has fallen, and the queue has not drained since.
    private(set) var isCongested = false
    private var sent: [Sent] = []
    private var nextSequence = 0
    private var unansweredSince: Microseconds?
    private var sound = BitrateMeter()
    private var soundBytes = 0
    private var period = Period()
    private var lastPeriodEnd: Microseconds?
    private var loss = 0.0
    /// The least delays of this and the last ten seconds. They expire because clocks drift and routes change.
    private var emptyLine = (current: Int.max, former: Int.max, since: 0)
    /// The shortest queue since the last fall. Only growth beyond it is new congestion.
    private var shortestQueue = 0
    /// Packets from before the last fall say nothing new.
    private var fellAt: Microseconds = -1
    private var limitedUntil: Microseconds = 0
    /// The rate that is being probed.
    private var probe: Int?
    private var probeEndedAt: Microseconds = 0
    private var backoff: Microseconds = 0
    private var owed = (bytes: 0, at: 0)
    /// The bytes that the line has room for.
    private var room = (bytes: 0, at: 0)

    /// The transport-wide number of the next packet.
    var upcoming: UInt16 { UInt16(truncatingIfNeeded: nextSequence) }

    /// The bits a second that the sound leaves.
    var forVideo: Int { estimate - sound.bitrate }

    /// Whether the line has been full lately. Otherwise it may carry far more than the estimate.
    func isLimited(at now: Microseconds) -> Bool { now < limitedUntil }

    mutating func didSend(bytes: Int, at now: Microseconds) {
        if sent.isEmpty { sent = Array(repeating: Sent(), count: Self.memory) }
        sent[nextSequence % Self.memory] = Sent(sequence: nextSequence, at: now, bytes: bytes, soundBytes: soundBytes)
        nextSequence += 1
        soundBytes = 0
        owed.bytes -= bytes
        room.bytes -= bytes
        unansweredSince = unansweredSince ?? now
    }

    mutating func didSend(soundBytes bytes: Int, at now: Microseconds) {
        sound.add(bytes: bytes, at: now)
        soundBytes += bytes
        owed.bytes -= bytes
        room.bytes -= bytes
    }

    mutating func take(_ feedback: TransportFeedback, at now: Microseconds) {
        guard !sent.isEmpty else { return }
        unansweredSince = nil
        for (sequence, arrival) in zip(feedback.firstSequence.unwrapped(near: nextSequence)..., feedback.arrivals) {
            guard sequence >= 0, case let packet = sent[sequence % Self.memory], packet.sequence == sequence else {
                continue
            }
            sent[sequence % Self.memory] = Sent()
            guard packet.at > fellAt else {
                lastPeriodEnd = arrival ?? lastPeriodEnd
                continue
            }
            loss += ((arrival == nil ? 1 : 0) - loss) / 64
            period.soundBits += 8 * packet.soundBytes
            guard let arrival else { continue }
            period.videoBits += 8 * packet.bytes
            period.leastDelay = min(period.leastDelay, arrival - packet.at)
            let first = period.firstArrival ?? arrival
            period.firstArrival = first
            // The receiver's clock may also wrap.
            guard abs(arrival - first) >= Self.periodLength else { continue }
            judge(span: max(arrival - (lastPeriodEnd ?? first), Self.periodLength), at: now)
            (period, lastPeriodEnd) = (Period(), arrival)
        }
    }

    /// A receiver that tells no arrival times is judged by its losses alone.
    mutating func take(reportedLoss: Double, at now: Microseconds) {
        guard sent.isEmpty else { return }
        if reportedLoss > Self.heavyLoss { fall(to: estimate * 7 / 10, at: now) } else { isCongested = false }
    }

    /// Starts and ends probes, about four times a second.
    /// - Parameters:
    ///   - wanted: the bits a second of video that the receiver could use.
    ///   - isStarved: a video is paused, so the next probe must not wait long.
    mutating func review(wanted: Int, isStarved: Bool, at now: Microseconds) {
        sound.add(bytes: 0, at: now)
        if let since = unansweredSince, now - since > 2_000_000 {
            unansweredSince = nil
            fall(to: estimate / 2, at: now)
        }
        if !isLimited(at: now) { backoff = 0 }
        let wantsMore = wanted > 0 && forVideo < wanted && estimate < Self.range.upperBound
        // While video is paused, only a probe can show that the queue has drained.
        let isDue = now >= probeEndedAt + (isStarved ? min(backoff, 1_500_000) : backoff) && (isStarved || !isCongested)
        guard wantsMore, isDue else {
            probe = nil
            return
        }
        if sent.isEmpty { estimate += estimate / 16 }
        probe = max(probe ?? estimate, sound.bitrate + Self.range.lowerBound)
    }

    /// Begins a probe at 2 Mbit/s or more, unless the line has been full lately. A large key frame then takes about a second.
    mutating func hurry(at now: Microseconds) {
        if let rate = probe, !isLimited(at: now) { probe = max(rate, 2_000_000) }
    }

    /// Whether a packet that could also wait fits into the estimate, or into the rate that is being probed.
    mutating func hasRoom(at now: Microseconds) -> Bool {
        let rate = max(estimate, probe ?? 0) / 8
        let bytes = room.bytes + rate * min(now - room.at, 100_000) / 1_000_000
        room = (min(max(bytes, -rate / 4), rate / 16), now)
        return room.bytes > 0
    }

    /// The bytes of padding that fill the line up to the rate that is being probed.
    mutating func padding(at now: Microseconds) -> Int {
        let rate = (probe ?? 0) / 8
        let bytes = owed.bytes + rate * min(now - owed.at, 100_000) / 1_000_000
        owed = (min(max(bytes, -rate / 4), rate / 10), now)
        return max(0, owed.bytes)
    }

    private mutating func judge(span: Microseconds, at now: Microseconds) {
        if now - emptyLine.since > 10_000_000 { emptyLine = (.max, emptyLine.current, now) }
        emptyLine.current = min(emptyLine.current, period.leastDelay)
        let queue = period.leastDelay - min(emptyLine.current, emptyLine.former)
        let delivered = (period.videoBits + period.soundBits) * 1_000_000 / span
        shortestQueue = min(shortestQueue, queue)
        if queue > shortestQueue + Self.fullQueue || loss > Self.heavyLoss {
            // Behind a queue that our video fills, the delivered rate is the line's. Otherwise one fall halves at most.
            let isMeasured = queue > Self.fullQueue && period.videoBits * 1_000_000 / span > Self.stillPicture
            fall(to: max(delivered * 9 / 10, isMeasured ? 0 : estimate / 2), at: now)
        } else if queue < Self.fullQueue / 2 {
            isCongested = false
            guard let rate = probe else { return }
            estimate = max(estimate, min(delivered, rate) * 9 / 10)
            if delivered > rate * 87 / 100 { probe = rate * 5 / 4 }
        } else if probe != nil {
            endProbe(at: now)
        }
    }

    private mutating func fall(to rate: Int, at now: Microseconds) {
        estimate = max(min(estimate, rate), Self.range.lowerBound)
        (isCongested, fellAt, shortestQueue, loss, period) = (true, now, .max / 2, 0, Period())
        endProbe(at: now)
    }

    private mutating func endProbe(at now: Microseconds) {
        if probe != nil || backoff == 0 { backoff = min(max(2 * backoff, 1_000_000), 4_000_000) }
        (probe, probeEndedAt, limitedUntil) = (nil, now, now + 30_000_000)
    }
}
