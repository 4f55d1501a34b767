import FluxCluster
import FluxCore

/// A voice gateway connection's way to its host. Confined to the connection's loop. It must be ended with `close`.
public struct VoiceLink {
    private let loop: RealtimeLoop
    private let node: NodeID
    private let first: VoiceFrame

    /// Sends op 0 or 7 to the host. Nil if its `d` names no host that can be reached.
    /// - Parameter receiver: gets the answer and all later signals, on this loop and never inside a call of the link.
    public init?(identifying body: JSON, resuming: Bool, receiver: @escaping (MediaSignal) -> Void) {
        guard let loop = RealtimeLoop.current, let hostID = body["server_id"]?.snowflakeValue,
            let text = body["token"]?.stringValue, let token = VoiceToken(text)
        else { return nil }
        let socket = VoiceSocketID(
            node: loop.services.system.identity.id, loop: UInt8(loop.index), number: .random(in: 0 ... .max))
        self.loop = loop
        node = token.node
        first = VoiceFrame(
            socket: socket, hostID: hostID, userID: token.userID, content: .identify(token: text, resuming: resuming))
        guard loop.services.voiceRelay.send(first, to: node) else { return nil }
        loop.voice.sockets[socket.number] = receiver
    }

    /// Passes a payload to the media engine. - Returns: false if the host cannot be reached.
    public func send(op: Int, _ body: JSON) -> Bool { send(.message(op: op, body)) }

    /// This node stops: has the host invite the client again.
    public func leave() { _ = send(.leaving) }

    /// The connection is over. Its media wait for op 7.
    public func close() {
        loop.voice.sockets[first.socket.number] = nil
        _ = send(.closed)
    }

    private func send(_ content: VoiceFrame.Content) -> Bool {
        loop.services.voiceRelay.send(first.with(content), to: node)
    }
}
