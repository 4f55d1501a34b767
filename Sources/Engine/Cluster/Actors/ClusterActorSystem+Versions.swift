import FluxCore

extension ClusterActorSystem {
    /// Whether the node is this one, or has agreed on a version over a link that still stands.
    public func reaches(_ node: NodeID) -> Bool { node == identity.id || transport.version(of: node) != nil }

    /// Whether a linked node that owns a slot speaks only versions below this one. It may take over any actor, so nothing may be
    /// stored that it cannot read.
    public func hasOwner(olderThan version: WireVersion) -> Bool {
        let slots = currentRouting.slots
        return Set(Slot.all.compactMap { slots.owner(of: $0) }).contains {
            transport.version(of: $0) ?? version < version
        }
    }

    /// Whether every slot's owner is known to speak this version. Unlike `hasOwner`, it takes a node without a link for an older one.
    package func everyOwnerSpeaks(_ version: WireVersion) -> Bool {
        let slots = currentRouting.slots
        return Set(Slot.all.map { slots.owner(of: $0) }).allSatisfy { owner in
            owner == identity.id || owner.flatMap { transport.version(of: $0) }.map { $0 >= version } == true
        }
    }
}
