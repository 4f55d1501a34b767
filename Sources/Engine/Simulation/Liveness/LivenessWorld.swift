import FluxCluster
import FluxCore

/// One fault that lasts, in a cluster without clients. Service has to return while the fault is still there.
///
/// A slow disk must make no node unready, and a flapping node must stay out.
public struct LivenessWorld {
    /// What happens to one node.
    public enum Fault: CaseIterable, Sendable {
        /// Nothing but the slow disk, which all nodes share.
        case slowDisk
        case death, noDatabase, stalledLanes, noPeers, oneLink, oneWay
        case flappingPeers, flappingLink, flappingDatabase
    }

    private static let step = Duration.milliseconds(250)

    private var world: ClusterWorld
    private var random: SplitMix64
    private let fault: Fault
    private let victim: NodeID
    private let peer: NodeID

    /// Returns what went wrong, if anything did. Consecutive seeds go through all faults.
    public static func run(seed: UInt64) -> String? {
        guard var world = LivenessWorld(seed: seed) else { return "liveness: the cluster does not start" }
        return world.run().map { "liveness: with \(world.fault) at node \(world.victim), \($0)" }
    }

    private init?(seed: UInt64) {
        random = SplitMix64(seed: seed &* 7_919 &+ 3)
        fault = Fault.allCases[Int(seed % UInt64(Fault.allCases.count))]
        world = ClusterWorld(nodes: Int.random(in: 3...4, using: &random), seed: seed, ownsSlots: true)
        let ids = world.nodeIDs.shuffled(using: &random)
        (victim, peer) = (ids[0], ids[1])
        guard world.run(atMost: .seconds(60), every: Self.step, until: { $0.isSharedOut }) else { return nil }
        world.run(for: .milliseconds(Int.random(in: 3_000...4_000, using: &random)))
    }

    private mutating func run() -> String? {
        if let problem = fault.flaps ? flap() : persist() { return problem }
        set(broken: false)
        world.flushTime = .zero
        let isBack = world.run(atMost: .seconds(120), every: Self.step) { world in
            world.nodeIDs.allSatisfy { world.nodes.isReady($0) } && world.isSharedOut
        }
        return isBack ? nil : "the node does not return after the fault"
    }

    private mutating func persist() -> String? {
        if fault == .slowDisk || Bool.random(using: &random) {
            world.flushTime = .milliseconds(Int.random(in: 200...2_500, using: &random))
        }
        if let problem = staysServed(for: .seconds(15)) { return "before the fault, \(problem)" }
        set(broken: true)
        // A node that has only lost a link hands its slots over, which takes many commits.
        let limit: Duration =
            fault == .oneLink || fault == .oneWay
            ? .seconds(30) + world.flushTime * 200 : .seconds(8) + world.flushTime * 14
        guard world.run(atMost: limit, every: Self.step, until: { $0.servesEverySlot }) else {
            return "service does not return within \(limit), at \(world.flushTime) a flush"
        }
        return staysServed(for: .seconds(30))
    }

    private mutating func staysServed(for time: Duration) -> String? {
        let isLost = world.run(atMost: time, every: Self.step) { !$0.servesEverySlot }
        return isLost ? "service is lost again, at \(world.flushTime) a flush" : nil
    }

    /// The delay doubles from 8 s, so it outlasts the good times after the third cut.
    private mutating func flap() -> String? {
        let down = Duration.milliseconds(Int.random(in: 6_000...9_000, using: &random))
        let up = Duration.milliseconds(Int.random(in: 4_000...20_000, using: &random))
        var stalls = 0
        for _ in 0..<8 {
            set(broken: true)
            if !world.servesEverySlot { stalls += 1 }
            world.run(for: down)
            set(broken: false)
            world.run(for: up)
        }
        return stalls <= 4 ? nil : "\(stalls) of 8 cuts stall guilds, with \(down) down and \(up) up"
    }

    private mutating func set(broken: Bool) {
        guard broken else {
            world.network.heal()
            world.cutFromDatabase(victim, false)
            world.stallLanes(of: victim, false)
            return world.start(victim)
        }
        switch fault {
        case .slowDisk: break
        case .death: world.kill(victim, Bool.random(using: &random) ? .process : .host)
        case .noDatabase, .flappingDatabase: world.cutFromDatabase(victim)
        case .stalledLanes: world.stallLanes(of: victim)
        case .noPeers, .flappingPeers: world.network.cut(between: [victim], and: world.nodeIDs)
        case .oneLink, .flappingLink: world.network.cut(between: [victim], and: [peer])
        case .oneWay: world.network.cut(from: victim, to: peer)
        }
    }
}

extension LivenessWorld.Fault {
    fileprivate var flaps: Bool { self == .flappingPeers || self == .flappingLink || self == .flappingDatabase }
}

extension ClusterWorld {
    /// Whether every slot belongs to a ready node that can commit, and all those nodes reach each other.
    fileprivate var servesEverySlot: Bool {
        let owners = Set(database.rows.map(\.node))
        return owners.allSatisfy { owner in
            nodes.isRunning(owner) && nodes.isReady(owner) && reachesDatabase(owner) && !stalledLanes.contains(owner)
                && !owners.contains { $0 != owner && network.isCut(from: owner, to: $0) }
        }
    }
}
