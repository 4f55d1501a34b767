/// Keeps work that has timed out from being repeated unchanged for ever. It does no I/O.
///
/// Work that can be divided gets a smaller piece, and any call gets more time. Work is known by the name of its query.
///
/// Timeouts are longer until a node is ready (`StartingPhase`), and a migration has none in effect.
struct RetryLimits: Sendable {
    static let longestFactor = 64
    /// Longer than the pause before any retry. A success changes nothing, because it may be that of a smaller input.
    private static let memory = Duration.seconds(2 * 3_600)

    private var factors: [String: (value: Int, until: ContinuousClock.Instant)] = [:]
    /// Only one call at a time runs longer than usual, so that slow ones cannot keep the whole pool.
    private var hasLongCall = false
    private var pieceSizes: [String: Int] = [:]

    /// By how much to multiply the timeout of a call that begins. Pass the result to `end`.
    mutating func begin(_ name: String, at now: ContinuousClock.Instant) -> Int {
        guard !hasLongCall, let factor = factors[name], now < factor.until else { return 1 }
        hasLongCall = true
        return factor.value
    }

    mutating func end(_ name: String, factor: Int, hasTimedOut: Bool, at now: ContinuousClock.Instant) {
        if factor > 1 { hasLongCall = false }
        guard hasTimedOut else { return }
        factors = factors.filter { now < $0.value.until }
        let next = max(factors[name]?.value ?? 1, min(2 * factor, Self.longestFactor))
        factors[name] = (next, now + Self.memory)
    }

    /// How many rows the query's next piece may have.
    func pieceSize(of name: String) -> Int { pieceSizes[name] ?? Maintenance.pieceSize }

    mutating func pieceTimedOut(_ name: String, size: Int) { pieceSizes[name] = max(1, size / 8) }

    /// Pieces grow again while they are quick.
    mutating func pieceEnded(_ name: String, after time: Duration) {
        guard time < .seconds(1), let size = pieceSizes[name] else { return }
        pieceSizes[name] = 2 * size < Maintenance.pieceSize ? 2 * size : nil
    }
}
