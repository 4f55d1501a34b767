import FluxCluster
import FluxCore
import Logging
import NIOConcurrencyHelpers

/// Carries what nodes say of sessions that move to the loops that it is for. Safe from every thread; what it comes to is decided in
/// `LoopArrivals` and `LoopDepartures`.
final class SessionMoves: Sendable {
    /// The event numbers of the frames. A number never changes its meaning.
    enum Frame {
        static let move: ClusterEvent = 20
    }

    private let system: ClusterActorSystem
    private let mesh: LoopMesh
    private let sessions: SessionDirectory
    private let logger: Logger
    /// Callbacks that wait until other nodes have read everything sent to them.
    private let hearings = NIOLockedValueBox(PendingConfirmations<Void>())
    private let cache = NIOLockedValueBox(MovedEventCache())

    init(system: ClusterActorSystem, mesh: LoopMesh, sessions: SessionDirectory, logger: Logger) {
        self.system = system
        self.mesh = mesh
        self.sessions = sessions
        self.logger = logger
    }

    /// Begins to take in frames. Before the system starts.
    func register() {
        system.register(event: Frame.move) { [self] peer, reader in receive(from: peer, &reader) }
        system.registerLinkObserver { [self] peer in
            // Messages that the peer has not read are lost.
            stopWaiting(for: peer)
            for loop in 0..<mesh.count { mesh.run(on: loop) { $0.arrivals.linkLost(to: peer) } }
        }
    }

    /// - Returns: false if it could not be sent.
    @discardableResult
    func send(_ message: SessionMoveMessage, to peer: NodeID) -> Bool {
        system.send(event: Frame.move, to: peer) { $0.value(message) }
    }

    /// Returns when these nodes have read all that was said to them, or are not reached any more; or after a time.
    func awaitHearing(by nodes: Set<NodeID>, atMost limit: Duration) async {
        guard !nodes.isEmpty else { return }
        let (heard, end) = AsyncStream<Never>.makeStream()
        let ticket = hearings.withLockedValue { $0.begin((), peers: nodes) { end.finish() } }
        for node in nodes where !send(.confirm(ticket: ticket), to: node) { stopWaiting(for: node) }
        let timer = Task {
            try? await Task.sleep(for: limit)
            end.finish()
        }
        for await _ in heard {}
        timer.cancel()
        hearings.withLockedValue { $0.abandon(ticket) }
    }

    private func stopWaiting(for peer: NodeID) {
        for complete in hearings.withLockedValue({ $0.release { $0 == peer } }) { complete() }
    }

    /// Brings an answer to the node where its session has gone.
    func forward(_ answer: ForwardedResponse, of key: SessionKey, ticket: UInt64, to peer: NodeID) {
        send(.answer(ticket: ticket, key: key, answer), to: peer)
    }

    // MARK: Receiving

    /// Called every few seconds and at the memory limit, so that the cache does not keep events that no session needs.
    func clearCache() { cache.withLockedValue { $0 = MovedEventCache() } }

    private func receive(from peer: NodeID, _ reader: inout WireReader) {
        let message: SessionMoveMessage
        do throws(WireError) { message = try reader.value() } catch {
            logger.error("what node \(peer) says of a session that moves cannot be read: \(error)")
            return
        }
        let loop = message.loop(of: mesh.count, sessions)
        switch message {
        case .dispatches(let ticket, let dispatches):
            let shared = cache.withLockedValue { cache in dispatches.map { MovedDispatch(cache.intern($0.event)) } }
            mesh.run(on: loop) { $0.receive(.dispatches(ticket: ticket, shared), from: peer) }
        case .answer(_, let key, let answer):
            mesh.run(on: loop) { loop in
                loop.sends.answered(answer.body, ticket: answer.send, channel: answer.channelID, session: key)
            }
        // Earlier messages have been passed to their loops.
        case .confirm(let ticket): send(.heard(ticket: ticket), to: peer)
        case .heard(let ticket): hearings.withLockedValue { $0.confirmed(ticket, by: peer) }?()
        default: mesh.run(on: loop) { $0.receive(message, from: peer) }
        }
    }
}
