import FluxCore

extension ClusterActorSystem {
    /// Whether the node is this one, or has agreed on a version over a link that still stands.
    public func reaches(_ node: NodeID) -> Bool { node == identity.id || transport.version(of: node) != nil }

    /// Whether a slot's owner is a linked node that speaks only versions below this one.
    package func isOwner(of slot: Slot, olderThan version: WireVersion) -> Bool {
        guard let owner = currentRouting.slots.owner(of: slot), owner != identity.id else { return false }
        return transport.version(of: owner) ?? version < version
    }

    /// Whether a linked node that owns a slot speaks only versions below this one. It may take over any actor, so nothing may be
    /// stored that it cannot read.
    public func hasOwner(olderThan version: WireVersion) -> Bool {
        let slots = currentRouting.slots
        return Set(Slot.all.compactMap { slots.owner(of: $0) }).contains {
            transport.version(of: $0) ?? version < version
        }
    }
}
