import FluxRealtime

/// The dispatches that a connection has taken in this turn, by reference.
///
/// They become frames only right before they are sent. So all connections of a loop use one buffer in turn, which stays in the
/// processor's cache.
struct WaitingRuns {
    private typealias Waiting = (run: EventRun, first: UInt64)

    /// Most turns bring one run. It stands here, because reaching an array's storage would miss the cache.
    private var oldest: Waiting?
    private var later: [Waiting] = []
    /// About as many bytes as their frames will have.
    private(set) var byteCount = 0

    mutating func append(_ run: EventRun, first: UInt64) {
        if oldest == nil { oldest = (run, first) } else { later.append((run, first)) }
        byteCount += run.cost
    }

    /// Writes all of them, and forgets them.
    mutating func move(to frames: inout OutboundFrames) {
        frames.expect(byteCount)
        func write(_ waiting: Waiting) {
            for (index, event) in waiting.run.events.enumerated() {
                frames.append(event, sequence: waiting.first + UInt64(index))
            }
        }
        if let oldest { write(oldest) }
        for waiting in later { write(waiting) }
        self = WaitingRuns()
    }
}
