import Distributed
import FluxCluster
import FluxCore

/// Hears that a guild has paused or resumed direct messages. Each node has one, under its number: a guild does not know its members'
/// conversations, so those of their slots ask again who may write.
distributed actor PauseListener: KeyedActor {
    typealias ActorSystem = ClusterActorSystem

    fileprivate static let kind = ActorKind(rawValue: 10)

    nonisolated var unownedExecutor: UnownedSerialExecutor { actorSystem.unownedExecutor(for: id) }

    private let services: RealtimeServices

    private init(_ services: RealtimeServices) {
        actorSystem = services.system
        self.services = services
    }

    static func register(_ services: RealtimeServices) {
        services.system.register(kind, node: { UInt16(exactly: $0).flatMap(NodeID.init) })
        services.system.register(kind) { _, _, _ in PauseListener(services) }
        services.system.register(void: "pauseChanged", number: 121) { (listener: PauseListener, arguments) in
            try await listener.pauseChanged(for: arguments.next())
        }
    }

    distributed func pauseChanged(for userIDs: [UserID]) { services.pauseChanges.add(for: userIDs) }
}

extension RealtimeServices {
    /// Returns when every living node has heard of it, or has been silent for 5 s.
    func announceDirectMessagePause(of members: [UserID]) async {
        var slots: Set<Slot> = []
        let userIDs = members.filter { slots.insert(Slot(of: $0)).inserted }
        pauseChanges.add(for: userIDs)
        await withTaskGroup(of: Void.self) { group in
            for node in peers where !isOver(node) {
                group.addTask { try? await self.announceDirectMessagePause(of: userIDs, to: node) }
            }
        }
    }

    private func announceDirectMessagePause(of userIDs: [UserID], to node: NodeID) async throws {
        let listener: PauseListener = try system.handle(
            at: ActorAddress(kind: PauseListener.kind, key: Snowflake(UInt64(node.rawValue))))
        try await CallOptions.$current.withValue(CallOptions(deadline: .seconds(5), isIdempotent: true)) {
            try await listener.pauseChanged(for: userIDs)
        }
    }
}
