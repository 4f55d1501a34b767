import FluxCluster
import FluxCore

/// Carries frames from sockets to their hosts, and signals back, within the node or between nodes. Safe from every thread.
/// A frame loads no actor, so a stranger's socket costs no query.
struct VoiceRelay: Sendable {
    private static let frames = ClusterEvent(number: 23)
    private static let signals = ClusterEvent(number: 24)

    let system: ClusterActorSystem
    let mesh: LoopMesh

    /// Begins to take in frames. Before the system starts.
    func register() {
        system.register(event: Self.frames) { _, reader in
            if let frame = try? reader.value(VoiceFrame.self) { deliver(frame) }
        }
        system.register(event: Self.signals) { _, reader in
            guard let socket = try? reader.value(VoiceSocketID.self), let signal = try? reader.value(MediaSignal.self)
            else { return }
            deliver(signal, to: socket)
        }
        system.registerLinkObserver { peer in
            for loop in 0..<mesh.count { mesh.run(on: loop) { $0.voice.linkWasLost(to: peer) } }
        }
    }

    /// - Returns: false if the node cannot be reached.
    func send(_ frame: VoiceFrame, to node: NodeID) -> Bool {
        guard node == system.identity.id else { return system.send(event: Self.frames, to: node) { $0.value(frame) } }
        deliver(frame)
        return true
    }

    /// - Returns: false if the socket's node cannot be reached.
    func send(_ signal: MediaSignal, to socket: VoiceSocketID) -> Bool {
        guard socket.node == system.identity.id else {
            return system.send(event: Self.signals, to: socket.node) { writer in
                writer.value(socket)
                writer.value(signal)
            }
        }
        deliver(signal, to: socket)
        return true
    }

    func close(_ socket: VoiceSocketID, _ code: VoiceCloseCode) { _ = send(code.signal, to: socket) }

    /// Hands a frame to its coordinator on this node.
    func deliver(_ frame: VoiceFrame) {
        mesh.run(on: mesh.index(of: Slot(of: frame.hostID))) { loop in
            guard loop.voice[frame.hostID]?.receive(frame) != true else { return }
            switch frame.content {
            case .identify(_, let resuming): close(frame.socket, resuming ? .sessionInvalid : .authenticationFailed)
            case .message, .leaving: close(frame.socket, .disconnected)
            case .closed: break
            }
        }
    }

    private func deliver(_ signal: MediaSignal, to socket: VoiceSocketID) {
        guard socket.loop < mesh.count else { return }
        mesh.run(on: Int(socket.loop)) { loop in
            let receiver = loop.voice.sockets[socket.number]
            receiver?(signal)
        }
    }
}
