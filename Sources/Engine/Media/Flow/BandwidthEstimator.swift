/// Finds how much video the line to one receiver carries.
///
/// A full line shows as a growing queue or as heavy loss. Light loss is taken for a poor radio, which sending less would not help.
/// More is tried with padding, so a failed try costs no picture.
struct BandwidthEstimator {
    private struct Sent {
        var sequence = -1
        var at: Microseconds = 0
        var bytes = 0
    }

    /// The packets that arrived since the last review.
    private struct Period {
        var bits = 0
        /// Arrival minus departure, on two clocks. The least one ignores the queue that a burst makes for itself.
        var leastDelay = Int.max
        var lastArrival = 0
    }

    static let range = 50_000...40_000_000
    private static let memory = 2_048
    private static let fullQueue: Microseconds = 60_000
    private static let heavyLoss = 0.15

    /// Bits a second.
    private(set) var estimate = 1_000_000
    private var sent: [Sent] = []
    private var nextSequence = 0
    private var unansweredSince: Microseconds?
    private var period = Period()
    private var previous: Period?
    private var loss = 0.0
    /// The least delays of this and the last ten seconds. They expire because clocks drift and routes change.
    private var emptyLine = (current: Int.max, former: Int.max, since: 0)
    /// The rate that is being tried.
    private var trial: Int?
    private var nextTrial: Microseconds = 0
    private var backoff: Microseconds = 1_000_000
    private var owed = (bytes: 0, at: 0)

    /// The transport-wide number of the next packet.
    var upcoming: UInt16 { UInt16(truncatingIfNeeded: nextSequence) }

    mutating func didSend(bytes: Int, at now: Microseconds) {
        if sent.isEmpty { sent = Array(repeating: Sent(), count: Self.memory) }
        sent[nextSequence % Self.memory] = Sent(sequence: nextSequence, at: now, bytes: bytes)
        nextSequence += 1
        owed.bytes -= bytes
        unansweredSince = unansweredSince ?? now
    }

    mutating func take(_ feedback: TransportFeedback) {
        guard !sent.isEmpty else { return }
        unansweredSince = nil
        for (sequence, arrival) in zip(feedback.firstSequence.unwrapped(near: nextSequence)..., feedback.arrivals) {
            guard sequence >= 0, case let packet = sent[sequence % Self.memory], packet.sequence == sequence else {
                continue
            }
            sent[sequence % Self.memory] = Sent()
            loss += ((arrival == nil ? 1 : 0) - loss) / 64
            guard let arrival else { continue }
            period.bits += 8 * packet.bytes
            period.leastDelay = min(period.leastDelay, arrival - packet.at)
            period.lastArrival = max(period.lastArrival, arrival)
        }
    }

    /// A receiver that tells no arrival times is judged by its losses alone.
    mutating func take(reportedLoss: Double, at now: Microseconds) {
        if sent.isEmpty, reportedLoss > Self.heavyLoss { lower(to: estimate * 7 / 10, at: now) }
    }

    /// Revises the estimate, about four times a second.
    /// - Parameter wanted: the bits a second that the receiver could use.
    mutating func review(wanted: Int, at now: Microseconds) {
        let wantsMore = estimate < min(wanted, Self.range.upperBound)
        if sent.isEmpty, wantsMore, now >= nextTrial { estimate += estimate / 16 }
        if let since = unansweredSince, now - since > 2_000_000 {
            unansweredSince = nil
            lower(to: 0, at: now)
        }
        if period.bits > 0 {
            if let previous { judge(after: previous, at: now) }
            (previous, period) = (period, Period())
        }
        trial = wantsMore && now >= nextTrial ? trial ?? estimate : nil
        if now > nextTrial + 30_000_000 { backoff = 1_000_000 }
    }

    /// The bytes of padding that fill the line up to the rate on trial.
    mutating func padding(at now: Microseconds) -> Int {
        let rate = (trial ?? 0) / 8
        let bytes = owed.bytes + rate * min(now - owed.at, 100_000) / 1_000_000
        owed = (min(max(bytes, -rate / 4), rate / 10), now)
        return max(0, owed.bytes)
    }

    private mutating func judge(after previous: Period, at now: Microseconds) {
        if now - emptyLine.since > 10_000_000 { emptyLine = (.max, emptyLine.current, now) }
        emptyLine.current = min(emptyLine.current, period.leastDelay, previous.leastDelay)
        let queue = period.leastDelay - min(emptyLine.current, emptyLine.former)
        let delivered = period.bits * 1_000_000 / max(period.lastArrival - previous.lastArrival, 100_000)
        // A longer route looks like a queue too, but one that neither grows nor overflows.
        let growth = period.leastDelay - previous.leastDelay
        let isFilling = growth > 5_000 || (growth > -20_000 && loss > 0.02)
        if loss > Self.heavyLoss || (queue > Self.fullQueue && isFilling) {
            lower(to: delivered * 85 / 100, at: now)
        } else if queue < Self.fullQueue / 2, let rate = trial {
            estimate = max(estimate, min(delivered, rate) * 85 / 100)
            if delivered > rate * 7 / 10 { trial = rate * 115 / 100 }
        }
    }

    /// One step halves at most, because a still picture delivers little on any line.
    private mutating func lower(to rate: Int, at now: Microseconds) {
        estimate = max(min(estimate, rate), estimate / 2, Self.range.lowerBound)
        if now >= nextTrial { backoff = min(2 * backoff, 16_000_000) }
        (trial, nextTrial, loss) = (nil, now + backoff, loss / 2)
    }
}
