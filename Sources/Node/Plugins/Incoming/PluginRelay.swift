import Distributed
import FluxCluster
import FluxCore

/// Takes incoming requests from any node to a guild's plugins. It lives in the guild's slot, and so on the node that runs them.
package distributed actor PluginRelay: KeyedActor {
    package typealias ActorSystem = ClusterActorSystem

    private static let kind = ActorKind(rawValue: 12)

    package nonisolated var unownedExecutor: UnownedSerialExecutor { actorSystem.unownedExecutor(for: id) }

    private let host: PluginHost

    private init(_ host: PluginHost, system: ClusterActorSystem) {
        actorSystem = system
        self.host = host
    }

    package static func register(_ host: PluginHost, in system: ClusterActorSystem) {
        system.register(kind) { _, _, _ in PluginRelay(host, system: system) }
        system.register("deliver", number: 140) { (relay: PluginRelay, arguments) in
            try await relay.deliver(arguments.next(), to: arguments.next())
        }
    }

    /// Throws 503 unless a handler has answered. A request is never sent twice, because its handler may have run.
    static func send(
        _ request: IncomingRequest, to plugin: String, in guild: GuildID, system: ClusterActorSystem
    ) async throws(APIError) -> IncomingResponse {
        do {
            let relay: PluginRelay = try system.handle(at: ActorAddress(kind: kind, key: guild))
            let options = CallOptions(deadline: .seconds(Int64(PluginLimits.incomingSeconds)))
            return try await CallOptions.$current.withValue(options) { try await relay.deliver(request, to: plugin) }
        } catch {
            throw error as? APIError ?? .serviceUnavailable
        }
    }

    distributed func deliver(_ request: IncomingRequest, to plugin: String) async throws -> IncomingResponse {
        try await host.answer(request, to: plugin, in: GuildID(id.key))
    }
}
