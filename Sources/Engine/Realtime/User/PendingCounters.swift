import FluxStore

/// Waits for the fate of several coalesced values together. Confined to its actor.
final class PendingCounters {
    private var open = 0
    /// The worst.
    private var result = LaneOutcome.Result.committed
    private var waiting: CheckedContinuation<LaneOutcome.Result, Never>?

    func began() { open += 1 }

    func ended(_ result: LaneOutcome.Result) {
        open -= 1
        // A change that may have been stored outweighs one that surely was not.
        if result != .committed, self.result != .lost { self.result = result == .lost ? .lost : .withdrawn }
        guard open == 0 else { return }
        waiting?.resume(returning: self.result)
        waiting = nil
    }

    /// Returns the combined outcome, once it is known: `.committed` if all are durable. Asked once.
    func outcome(isolation: isolated (any Actor)? = #isolation) async -> LaneOutcome.Result {
        guard open > 0 else { return result }
        return await withCheckedContinuation { if open > 0 { waiting = $0 } else { $0.resume(returning: result) } }
    }
}
