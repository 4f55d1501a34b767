/// A cluster too large to run here, and the costs of its work. The costs' defaults are assumptions.
public struct ScaleModel: Sendable {
    public var sessions = 1_000_000
    public var nodes = 10
    /// Event loops of each node, each with a core of its own.
    public var loops = 8
    public var databaseCores = 16
    /// The size of each node's pool, `database.connections`.
    public var connections = 4
    /// The share of every core that messages take, before a node dies.
    public var load = 0.3
    /// Processor time for one returning session, in milliseconds.
    public var nodeCost = 1.3
    public var databaseCost = 0.8

    public init() {}

    /// The share of a loop that messages take when one node is gone.
    public var survivorLoad: Double { load * Double(nodes) / Double(nodes - 1) }
}
