import FluxRealtime

/// The dispatches that a connection has taken in this turn, by reference.
///
/// They become frames only right before they are sent. So all connections of a loop use one buffer in turn, which stays in the
/// processor's cache.
struct WaitingRuns {
    private var runs: [(run: EventRun, first: UInt64)] = []
    /// About as many bytes as their frames will have.
    private(set) var byteCount = 0

    mutating func append(_ run: EventRun, first: UInt64) {
        runs.append((run, first))
        byteCount += run.cost
    }

    /// Writes all of them, and forgets them.
    mutating func move(to frames: inout OutboundFrames) {
        frames.expect(byteCount)
        for (run, first) in runs {
            for (index, event) in run.events.enumerated() { frames.append(event, sequence: first + UInt64(index)) }
        }
        // An idle connection keeps no memory of a burst.
        runs.removeAll(keepingCapacity: runs.count <= 8)
        byteCount = 0
    }
}
