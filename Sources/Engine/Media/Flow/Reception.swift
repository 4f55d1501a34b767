/// The account of one incoming stream: which packets are new, which are missing, and how many were lost.
struct Reception {
    private struct Gap {
        var sequence: Int
        var asked = 0
        var due: Microseconds = 0
    }

    /// A longer run of losses is cheaper to mend by a key frame.
    private static let gapLimit = 128
    private static let askLimit = 6
    /// Sound is too late after 15 packets, which are 300 ms. More gaps than three mean a full line, which retransmissions would keep full.
    private static let soundLimit = (age: 15, gaps: 3)

    /// The share of packets that did not come at first, smoothed.
    private(set) var loss = 0.0
    /// The share of packets that no repair brought, smoothed.
    private(set) var unmendedLoss = 0.0
    private let clockRate: Int
    private var highest: Int?
    private var gaps: [Gap] = []
    private var expected = 0
    private var received = 0
    private var repaired = 0
    private var totalLost = 0
    private var transit: UInt32?
    private var jitter = 0

    init(clockRate: Int) { self.clockRate = clockRate }

    /// Returns the packet's unwrapped number, or nil if it came before or is too late.
    /// - Parameter isRepair: it is a second copy, so the sender is still told of the loss.
    mutating func take(_ number: UInt16, timestamp: UInt32, isRepair: Bool, at now: Microseconds) -> Int? {
        let known = highest ?? Int(number) - 1
        let sequence = number.unwrapped(near: known)
        if sequence > known {
            if sequence - known <= Self.gapLimit { gaps += (known + 1..<sequence).map { Gap(sequence: $0) } }
            gaps.removeFirst(max(0, gaps.count - Self.gapLimit))
            expected += sequence - known
            highest = sequence
        } else if let place = gaps.lastIndex(where: { $0.sequence == sequence }) {
            gaps.remove(at: place)
        } else {
            return nil
        }
        guard !isRepair else {
            repaired += 1
            return sequence
        }
        received += 1
        let transit = ticks(in: now, rate: clockRate) &- timestamp
        jitter += (abs(Int(Int32(bitPattern: transit &- (self.transit ?? transit)))) - jitter) / 16
        self.transit = transit
        return sequence
    }

    /// The packets to ask for. Each is asked for once a round trip, and given up after a few times.
    mutating func missing(at now: Microseconds, roundTrip: Microseconds) -> [UInt16] {
        var numbers: [UInt16] = []
        gaps.removeAll { $0.asked == Self.askLimit && $0.due <= now }
        for index in gaps.indices where gaps[index].due <= now {
            gaps[index].asked += 1
            gaps[index].due = now + roundTrip + 20_000
            numbers.append(UInt16(truncatingIfNeeded: gaps[index].sequence))
        }
        return numbers
    }

    /// As `missing`, for sound.
    mutating func missingSound(at now: Microseconds, roundTrip: Microseconds) -> [UInt16] {
        guard !gaps.isEmpty, let highest else { return [] }
        gaps.removeAll { $0.sequence < highest - Self.soundLimit.age }
        return gaps.count > Self.soundLimit.gaps ? [] : missing(at: now, roundTrip: roundTrip)
    }

    func hasAsked(for number: UInt16) -> Bool {
        gaps.contains { $0.asked > 0 && UInt16(truncatingIfNeeded: $0.sequence) == number }
    }

    /// Whatever is missing now is neither asked for nor taken.
    mutating func forgetGaps() { gaps = [] }

    /// Ends a period. Nil if nothing came in it.
    mutating func report(on ssrc: UInt32) -> ReportBlock? {
        guard let highest, expected > 0 else { return nil }
        defer { (expected, received, repaired) = (0, 0, 0) }
        loss += (Double(max(0, expected - received)) / Double(expected) - loss) / 2
        unmendedLoss += (Double(max(0, expected - received - repaired)) / Double(expected) - unmendedLoss) / 2
        totalLost += expected - received
        return ReportBlock(
            ssrc: ssrc, fractionLost: UInt8(clamping: (expected - received) * 256 / expected),
            totalLost: UInt32(clamping: min(totalLost, 0x7F_FFFF)),
            highestSequence: UInt32(truncatingIfNeeded: highest),
            jitter: UInt32(clamping: jitter), lastReport: 0, sinceLastReport: 0)
    }
}

/// A span of time in the units of an RTP clock, whose rate is a multiple of 1,000.
func ticks(in span: Microseconds, rate: Int) -> UInt32 {
    UInt32(truncatingIfNeeded: span * (rate / 1_000) / 1_000)
}
