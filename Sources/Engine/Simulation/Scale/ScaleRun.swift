import FluxCluster
import FluxCore

/// The death of one node in a large cluster, on virtual time.
///
/// Production's `Membership` and `SlotKeeper` find the death and share out the slots. `ReturnStorm` then brings the sessions back.
public struct ScaleRun: Sendable, Equatable, Encodable {
    /// The part that lets the fewest sessions through.
    public enum Limit: String, Sendable, Encodable { case loops, connections, postgres }

    /// Membership messages that a node sends in a quiet second.
    public let gossipRate: Double
    /// From the death until every slot has its new owner.
    public let takeoverSeconds: Double
    public let returningSessions: Int
    /// From the death until the last session is open.
    public let returnSeconds: Double
    /// Openings that found the queue full, and tried again.
    public let refusals: Int
    public let limit: Limit

    /// Nil if the nodes do not agree on the slots within ten virtual minutes.
    public init?(_ model: ScaleModel, seed: UInt64) {
        var world = ClusterWorld(nodes: model.nodes, seed: seed, ownsSlots: true)
        guard world.run(atMost: .seconds(600), every: .seconds(1), until: { $0.isAgreed && $0.isSharedOut }) else {
            return nil
        }
        let (messages, dead) = (world.messageCount, world.nodeIDs[0])
        world.run(for: .seconds(10))
        gossipRate = Double(world.messageCount - messages) / 10 / Double(model.nodes)
        let start = world.now
        world.kill(dead, .process)
        let isTakenOver = world.run(atMost: .seconds(600), every: .milliseconds(10)) { world in
            world.database.rows.allSatisfy { $0.node != dead } && world.isSharedOut
        }
        guard isTakenOver else { return nil }
        takeoverSeconds = (world.now - start) / .seconds(1)
        returningSessions = model.sessions / model.nodes
        var storm = ReturnStorm(model, seed: seed)
        returnSeconds = takeoverSeconds + storm.run(sessions: returningSessions) / .seconds(1)
        (refusals, limit) = (storm.refusals, storm.limit)
    }
}
