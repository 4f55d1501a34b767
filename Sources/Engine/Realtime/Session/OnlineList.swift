import Distributed
import FluxCluster
import FluxCore

/// Tells other nodes who is connected to this one. Each node has one, under its number.
distributed actor OnlineList: KeyedActor {
    typealias ActorSystem = ClusterActorSystem

    fileprivate static let kind = ActorKind(rawValue: 9)

    nonisolated var unownedExecutor: UnownedSerialExecutor { actorSystem.unownedExecutor(for: id) }

    private let services: RealtimeServices

    private init(_ services: RealtimeServices) {
        actorSystem = services.system
        self.services = services
    }

    static func register(_ services: RealtimeServices) {
        services.system.register(kind, node: { UInt16(exactly: $0).flatMap(NodeID.init) })
        services.system.register(kind) { _, _, _ in OnlineList(services) }
        services.system.register("connectedUsers", number: 120) { (list: OnlineList, arguments) in
            try await list.connectedUsers(before: arguments.next(), limit: arguments.next())
        }
    }

    distributed func connectedUsers(before: UserID, limit: UInt32) async -> [UserID] {
        var users: Set<UserID> = []
        for index in 0..<services.mesh.count {
            let found: [UserID] = await withCheckedContinuation { answer in
                services.run(on: index) {
                    answer.resume(returning: $0.sessions.all.filter(\.life.isConnected).map(\.userID))
                }
            }
            users.formUnion(found.lazy.filter { $0 < before })
        }
        return Array(users.sorted(by: >).prefix(Int(limit)))
    }
}

extension Realtime {
    /// The users below `before` with a gateway connection to a node, by falling id. Throws if the node is silent for 5 s.
    @Sendable public func users(connectedTo node: Int, before: UserID, limit: Int) async throws -> [UserID] {
        let list: OnlineList = try services.system.handle(
            at: ActorAddress(kind: OnlineList.kind, key: Snowflake(UInt64(node))))
        return try await CallOptions.$current.withValue(CallOptions(deadline: .seconds(5), isIdempotent: true)) {
            try await list.connectedUsers(before: before, limit: UInt32(clamping: limit))
        }
    }
}
