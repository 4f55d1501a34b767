import FluxCluster
import FluxCore

/// Stands in for `LeaseReader`, around production's `ReadLease`.
extension ChatNode {
    private var leaseClock: Duration { world.bug == .leaseOutlastsSuspension ? timeAwake : world.now }

    /// Whether the owner may answer without asking Postgres. If not, this gets it a lease for the next reads.
    func readsUnderLease(_ slot: Slot, _ epoch: Epoch) -> Bool {
        guard world.configuration.usesReadLeases else { return false }
        let use = readLease.use(slot, epoch, at: leaseClock)
        if use != .answer { renewReadLease() }
        guard use != .check else { return false }
        if world.isServed(slot, after: epoch) {
            world.auditor.violate(world.now, "I9: node \(id) answers for slot \(slot), which its successor serves")
        }
        return true
    }

    private func renewReadLease() {
        let sent = leaseClock
        world.read(for: self) { [self] _ in
            world.cluster.database.leases(of: process)
        } _: { [self] epochs in
            guard let epochs else { return }
            readLease.confirm(epochs, sentAt: sent)
        }
    }

    /// Clients read too seldom to meet the moments around a take-over, so the node reads many times a second.
    func keepProbingReadLease() {
        probeReadLease()
        world.after(world.milliseconds(5...100), on: self) { [unowned self] in keepProbingReadLease() }
    }

    /// Reads every slot in use that the node believes to have.
    func probeReadLease() {
        guard world.configuration.usesReadLeases else { return }
        for slot in world.probedSlots where held[slot] == nil {
            guard let epoch = owned[slot] else { continue }
            // The other slots would only ask again.
            if !readsUnderLease(slot, epoch) { break }
        }
    }
}
