/// One node's claim about a member's health.
public struct HealthRumour: WireRecord, Hashable {
    /// Whom it is about.
    public var node: NodeID
    /// Which of its incarnations (a start of its process).
    public var incarnation: Int64
    /// How often that incarnation had refuted before: SWIM's incarnation number.
    public var refutation: UInt32
    /// How it is.
    public var health: Health
    /// Who found out.
    public var accuser: NodeID

    /// News from its parts.
    public init(node: NodeID, incarnation: Int64, refutation: UInt32, health: Health, accuser: NodeID) {
        self.node = node
        self.incarnation = incarnation
        self.refutation = refutation
        self.health = health
        self.accuser = accuser
    }

    /// Refuses `unheard`, which no node tells another.
    public func validate() throws(WireError) {
        guard health != .unheard else { throw .unknownCase(UInt64(health.rawValue)) }
    }

    /// Whether it overrides the other: a later incarnation, having left, a later refutation, the worse news, in this
    /// order (SWIM 4.2; leaving cannot be refuted).
    func overrides(_ other: HealthRumour) -> Bool {
        if incarnation != other.incarnation { return incarnation > other.incarnation }
        if (health == .left) != (other.health == .left) { return health == .left }
        if refutation != other.refutation { return refutation > other.refutation }
        return health > other.health
    }
}
