/// Collects arrival times for a sender, which finds its own bandwidth from them.
struct ArrivalLog {
    /// One feedback packet holds this many, whatever their times.
    private static let limit = 400

    private var first: Int?
    private var arrivals: [Microseconds?] = []
    private var ssrc: UInt32 = 0
    private var number: UInt8 = 0

    mutating func note(_ sequence: UInt16, of ssrc: UInt32, at now: Microseconds) {
        var start = first ?? Int(sequence)
        let unwrapped = sequence.unwrapped(near: start)
        if abs(unwrapped - start) >= Self.limit { (start, arrivals) = (unwrapped, []) }
        (first, self.ssrc) = (start, ssrc)
        guard unwrapped >= start else { return }
        while arrivals.count <= unwrapped - start { arrivals.append(nil) }
        arrivals[unwrapped - start] = now
    }

    /// The arrivals since the last call.
    mutating func feedback() -> TransportFeedback? {
        guard let start = first, !arrivals.isEmpty else { return nil }
        defer { (first, arrivals, number) = (start + arrivals.count, [], number &+ 1) }
        return TransportFeedback(
            ssrc: ssrc, firstSequence: UInt16(truncatingIfNeeded: start), number: number, arrivals: arrivals)
    }
}
