import FluxCluster
import FluxCore
import FluxSecurity
import NIOPosix

/// An actor system, its links, and the shell around its `Membership`.
actor Node {
    private typealias Step = @Sendable (inout Membership, Duration) -> [Membership.Action]
    private static let gossip: ClusterEvent = 1

    nonisolated let system: ClusterActorSystem
    private let links: LinkTransport
    private let steps = AsyncStream<Step>.makeStream(bufferingPolicy: .bufferingNewest(1_024))
    private var membership: Membership
    private var tasks: [Task<Void, any Error>] = []

    /// The members that this node holds to be alive.
    var living: [NodeID] { membership.view.living }

    init(_ id: NodeID, of cluster: ClusterID) {
        let identity = NodeIdentity(name: "node\(id)", id: id, incarnation: 1)
        let inbox = steps.continuation
        var configuration = LinkConfiguration(
            cluster: cluster, security: .plaintextOnLoopback, listen: PeerAddress(host: "127.0.0.1", port: 0))
        configuration.onEvent = { event in
            switch event {
            case .up(let peer, _): inbox.yield { $0.linkMade(to: peer, at: $1) }
            case .lost(let peer): inbox.yield { $0.linkLost(to: peer.id, at: $1) }
            default: break
            }
        }
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        links = LinkTransport(configuration, identity: identity, group: group)
        system = ClusterActorSystem(identity: identity, mesh: LoopMesh(group: group), transport: links)
        membership = Membership(identity: identity, seed: .random(in: 0 ... .max), at: .zero)
        Counter.register(in: system)
        system.register(event: Self.gossip) { peer, reader in
            guard let message = try? reader.value(MembershipMessage.self) else { return }
            inbox.yield { $0.received(message, from: peer, at: $1) }
        }
    }

    func listen() async throws -> ClusterMember {
        await system.start()
        return ClusterMember(identity: system.identity, address: "127.0.0.1:\(try await links.start().port ?? 0)")
    }

    func join(_ members: [ClusterMember]) {
        steps.continuation.yield { $0.learned(members, at: $1) }
        let others = members.filter { $0.identity != system.identity }
        links.link(to: others.reduce(into: [:]) { $0[$1.identity.id] = PeerAddress($1.address) })
        tasks = [Task { await performSteps() }, Task { try await keepTime() }]
    }

    /// Spreads the slots over the given nodes. Every node computes the same owners.
    func place(on nodes: [NodeID], epoch: Epoch) async {
        let placement = Rendezvous(nodes.map { Rendezvous.Candidate(node: $0) })
        var own: [Slot: Epoch] = [:]
        for slot in Slot.all {
            guard let owner = placement.owner(of: slot), owner != system.assignment(of: slot).node else { continue }
            if owner == system.identity.id { own[slot] = epoch } else { system.sendOn(slot, to: owner, epoch) }
        }
        await system.gained(own)
    }

    /// Stops without telling the others.
    func fail() async {
        for task in tasks { task.cancel() }
        await links.stop()
        await system.stop()
    }

    private func performSteps() async {
        let begun = ContinuousClock.now
        for await step in steps.stream {
            for case .send(let message, let peer) in step(&membership, .now - begun) {
                system.send(event: Self.gossip, to: peer, over: .control) { $0.value(message) }
            }
        }
    }

    private func keepTime() async throws {
        while true {
            steps.continuation.yield { $0.advance(to: $1) }
            try await Task.sleep(for: .milliseconds(20))
        }
    }
}
