import FluxRealtime

/// The dispatches that a connection holds until its next write, by reference. Their sequence numbers follow each other.
///
/// They become frames only right before they are sent. So all connections of a loop use one buffer in turn, which stays in the
/// processor's cache.
struct WaitingRuns {
    /// Most writes have one run. It stands here, because reaching an array's storage would miss the cache.
    private var oldest: EventRun?
    private var later: [EventRun] = []
    private(set) var sequences: Range<UInt64> = 0..<0
    /// About as many bytes as their frames will have.
    private(set) var byteCount = 0

    var isEmpty: Bool { byteCount == 0 }

    mutating func append(_ run: EventRun, first: UInt64) {
        assert(isEmpty || first == sequences.upperBound)
        sequences = (isEmpty ? first : sequences.lowerBound)..<first + UInt64(run.events.count)
        if isEmpty { oldest = run } else { later.append(run) }
        byteCount += run.cost
    }

    /// Whether both hold the very same runs, under whatever numbers.
    func hasSameRuns(as other: WaitingRuns) -> Bool {
        oldest === other.oldest && later.elementsEqual(other.later, by: ===)
    }

    func forEachEvent(_ body: (StreamEvent) -> Void) {
        guard let oldest else { return }
        for event in oldest.events { body(event) }
        for run in later { for event in run.events { body(event) } }
    }

    func write(to frames: inout OutboundFrames) {
        frames.expect(byteCount)
        var sequence = sequences.lowerBound
        forEachEvent { event in
            frames.append(event, sequence: sequence)
            sequence += 1
        }
    }
}
