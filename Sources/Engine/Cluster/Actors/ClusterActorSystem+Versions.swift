import FluxCore

extension ClusterActorSystem {
    /// Whether a linked node that owns a slot speaks only versions below this one. It may take over any actor, so nothing may be
    /// stored that it cannot read.
    public func hasOwner(olderThan version: WireVersion) -> Bool {
        let slots = currentRouting.slots
        return Set(Slot.all.compactMap { slots.owner(of: $0) }).contains {
            transport.version(of: $0) ?? version < version
        }
    }
}
