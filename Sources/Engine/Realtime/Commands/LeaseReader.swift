import FluxCluster
import FluxCore
import FluxStore
import NIOConcurrencyHelpers

/// Asks Postgres for the epochs of slots, and keeps the node's `ReadLease` from the answers. Safe from every thread.
final class LeaseReader: Sendable {
    private let lease: NIOLockedValueBox<ReadLease>
    private let checks: BatchLoader<Slot, Epoch>

    init(_ database: Database, for node: NodeRun) {
        let (lease, store) = (NIOLockedValueBox(ReadLease()), LeaseStore(database))
        self.lease = lease
        // A read keeps its place in `AdmissionQueue` meanwhile, so a long wait would limit the node's reads.
        checks = BatchLoader(gathers: true, atMost: .milliseconds(10)) { slots throws(StoreError) in
            // A node of 0.6 does not wait after a take-over.
            guard database.version.allows(.seven) else { return try await store.epochs(of: slots) }
            let sent = Self.now
            let epochs = try await store.epochs(of: slots, andThoseOf: node)
            lease.withLockedValue { $0.confirm(epochs, sentAt: sent) }
            return epochs
        }
    }

    /// Whether no later owner can have begun to serve the slot. Only calls of this renew the lease, so an idle node asks nothing.
    func covers(_ slot: Slot, _ epoch: Epoch) -> Bool {
        let now = Self.now
        let use = lease.withLockedValue { $0.use(slot, epoch, at: now) }
        if use == .answerAndRenew {
            // If this fails, the lease ends, and the next read waits for a check and gets its error.
            Task.detached { _ = try? await self.checks.value(of: slot) }
        }
        return use != .check
    }

    /// The slot's epoch in Postgres, as of now or later. Calls that come at once share one query.
    nonisolated(nonsending) func storedEpoch(of slot: Slot) async throws(StoreError) -> Epoch? {
        try await checks.value(of: slot)
    }

    private static var now: Duration { .microseconds(Timestamp.monotonicMicroseconds()) }
}
