/// How long a node that has failed must be healthy before it is ready again. The delay doubles with each relapse, so a flapping node
/// stays out instead of stalling its guilds each time. It does no I/O.
struct RecoveryDelay: Sendable {
    private let range: ClosedRange<Duration>
    /// Nil once the last failure is forgotten.
    private var delay: Duration?
    private var healthySince: Duration?
    private(set) var isWaiting = false

    init(_ range: ClosedRange<Duration>) { self.range = range }

    /// The node's slots were taken, or it was cut off. While it waits, that costs nobody anything and is no relapse.
    mutating func failed() {
        if !isWaiting { delay = delay.map { min($0 * 2, range.upperBound) } ?? range.lowerBound }
        (isWaiting, healthySince) = (true, nil)
    }

    /// - Parameter hasReadyPeer: without one there is nobody to give way to, so a healthy node does not wait.
    mutating func look(isHealthy: Bool, hasReadyPeer: Bool, at now: Duration) {
        healthySince = isHealthy ? healthySince ?? now : nil
        guard let healthySince, let delay else { return }
        if !hasReadyPeer || now - healthySince >= delay { isWaiting = false }
        if now - healthySince >= delay + range.upperBound { self.delay = nil }
    }
}
