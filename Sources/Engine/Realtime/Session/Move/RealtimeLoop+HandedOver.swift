import FluxCore
import NIOCore

/// Waiting for this node's relays: what a session has seen on one node is compared with what has come to another.
extension RealtimeLoop {
    /// The delays between looks at a relay that is behind.
    private static let relayBackoff = Backoff(first: .milliseconds(5), longest: .milliseconds(100))

    /// Calls back on this loop, with true, when the relays of streams have handed everything up to these positions to the loops that
    /// listen; with false if that is not so at `end`, in milliseconds of the node's clock.
    ///
    /// One task waits for each stream that is behind: at most `LoopArrivals.maximum` sessions come to a loop at a time, and as long as
    /// they leave another.
    func whenHandedOver(_ heads: [StreamHead], before end: UInt64, _ completion: @escaping (Bool) -> Void) {
        guard !heads.isEmpty else { return completion(true) }
        let (services, home, completion) = (services, index, LoopConfined(completion))
        let left = LoopConfined((count: heads.count, isReached: true))
        for head in heads {
            services.run(onLoopOf: head.key) { source in
                source.whenHandedOver(head, before: end, attempt: 1) { isReached in
                    services.run(on: home) { _ in
                        left.value.count -= 1
                        left.value.isReached = left.value.isReached && isReached
                        if left.value.count == 0 { completion.value(left.value.isReached) }
                    }
                }
            }
        }
    }

    private func whenHandedOver(
        _ head: StreamHead, before end: UInt64, attempt: Int, _ completion: @escaping @Sendable (Bool) -> Void
    ) {
        if relays.hasHandedOver(head.key, head.position) { return completion(true) }
        guard now < end else { return completion(false) }
        executor.eventLoop.scheduleTask(in: TimeAmount(Self.relayBackoff.delay(after: attempt))) { [self] in
            whenHandedOver(head, before: end, attempt: attempt + 1, completion)
        }
    }
}
