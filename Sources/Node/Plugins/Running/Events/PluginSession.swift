import FluxCluster
import FluxCommands
import FluxCore
import FluxRealtime

/// A bot's gateway session without a connection. It is never resumed, so it acknowledges each event at once and keeps none.
///
/// `@unchecked Sendable` is sound because `handle` is used only on the session's loop.
final class PluginSession: SessionTransport, @unchecked Sendable {
    /// Those that the node needs itself.
    private static let ownKinds: Set<EventKind> = [
        .guildCreate, .guildDelete, .channelDelete, .guildMemberRemove, .interactionCreate,
    ]

    private let kinds: Set<EventKind>
    private let mesh: LoopMesh
    private let loop: Int
    private let instance: PluginInstance
    private var handle: (any SessionHandle)?

    /// Opens it on the guild's own loop.
    init(of instance: PluginInstance, events: [EventKind], services: PluginServices) {
        self.instance = instance
        kinds = Self.ownKinds.union(events)
        mesh = services.system.mesh
        loop = mesh.index(of: Slot(of: instance.run.guildID))
        mesh.post(to: loop) { [self] in
            var request = IdentifyRequest(
                intents: Intents(kinds.compactMap(\.guildIntent)), largeThreshold: 50, shard: nil, presence: nil)
            request.takesRollbacks = true
            let identity = GatewayIdentity(userID: instance.run.botID, isBot: true, loginID: nil)
            services.sessions.identify(request, as: identity, over: self) { result in
                if case .success(let handle) = result { self.handle = handle } else { self.close(.unknownError) }
            }
        }
    }

    func end() {
        mesh.post(to: loop) { self.handle.take()?.detach(closeCode: GatewayCloseCode.normal.rawValue) }
    }

    func deliver(_ event: StreamEvent, sequence: UInt64) { deliver(EventRun([event]), first: sequence) }

    func deliver(_ run: EventRun, first: UInt64) {
        handle?.heartbeat(acknowledged: .max)
        let events = run.events.filter { kinds.contains($0.kind) }
        guard !events.isEmpty else { return }
        // Tasks that are isolated to an actor start in the order of their creation.
        Task { @PluginActor in instance.receive(events, from: self) }
    }

    func close(_ code: GatewayCloseCode) {
        handle = nil
        Task { @PluginActor in instance.sessionEnded(self) }
    }

    func reconnect() { close(.unknownError) }

    // A plugin sends nothing over the gateway.
    func whenTaken(_ work: @escaping () -> Void) {}
    func acknowledge(_ body: [UInt8]) {}
}
