import FluxCore
import NIOCore
import NIOWebSocket

/// A session with a Flux server. It sends heartbeats, reconnects and resumes by itself.
///
///     let client = try GatewayClient(url: "wss://chat.example.org", intents: [.guildMessages]) { token }
///     for try await event in try await client.connect() { print(event.name) }
public actor GatewayClient {
    public typealias Events = AsyncThrowingStream<GatewayEvent, any Error>

    private struct Send {
        let nonce: String
        let payload: [UInt8]
        let waiter: CheckedContinuation<Snowflake, any Error>
        var retriesLeft = 3
    }

    private static let eventLimit = 4_096
    private static let sendLimit = 256
    private static let frameLimit = 64 << 10
    private static let timeout = Duration.seconds(60)

    private let socket: GatewaySocket
    private let token: @Sendable () async throws -> String
    private var state: GatewayState
    private var report: (@Sendable (String) async -> Void)?
    private var tunnel: GatewaySocket.Tunnel?
    private var running: Task<Void, Never>?
    private var beating: Task<Void, Never>?
    private var channel: (any NIOCore.Channel)?
    /// In the order of their calls.
    private var sends: [Send] = []

    /// - Parameters:
    ///   - authoritiesPEM: the certificates to trust instead of the system's.
    ///   - token: called for each connection, because a person's access token lasts 15 minutes.
    public init(
        url: String, intents: Intents, authoritiesPEM: [UInt8]? = nil,
        token: @escaping @Sendable () async throws -> String
    ) throws {
        socket = try GatewaySocket(url: url, authoritiesPEM: authoritiesPEM)
        state = GatewayState(intents: intents)
        self.token = token
    }

    /// Resumes at the address that READY names, as Discord requires. A Flux server may be reached by another than its public one.
    package func followResumeURL() { state.followsResumeURL = true }

    /// - Parameter tunnel: gives an active channel to a host and a port, such as through a proxy, or nil to connect directly.
    package func connect(through tunnel: @escaping @Sendable (String, Int) async throws -> (any NIOCore.Channel)?) {
        self.tunnel = tunnel
    }

    /// Calls `report` with the reason when connections keep failing. The next READY or RESUMED ends that failure.
    package func reportLastingFailures(to report: @escaping @Sendable (String) async -> Void) { self.report = report }

    /// Starts the session. It runs until ``close()``, until the events are dropped, or until they end with a ``GatewayError``.
    public func connect() throws(GatewayError) -> Events {
        guard running == nil else { throw .wrongState }
        let (events, sink) = Events.makeStream(bufferingPolicy: .bufferingOldest(Self.eventLimit))
        let task = Task {
            do { try await stayConnected(sink) } catch { sink.finish(throwing: Task.isCancelled ? nil : error) }
            running = nil
            for send in sends { answer(send.nonce, .failure(.unanswered)) }
        }
        running = task
        sink.onTermination = { _ in task.cancel() }
        return events
    }

    /// Ends the session.
    public func close() async {
        // 1000 tells the server not to wait for a resume.
        write(.connectionClose, [0x03, 0xE8])
        running?.cancel()
        await running?.value
    }

    /// Sends a message and returns its id once it is stored. After a lost connection it is sent again, and stored once.
    /// If the server is overloaded, it is retried three times.
    @discardableResult
    public func send(_ content: String, to channel: Snowflake) async throws -> Snowflake {
        let nonce = String(UInt64.random(in: 0 ... .max), radix: 36)
        let message: JSON = [
            "op": 100, "d": ["channel_id": JSON(channel), "nonce": .string(nonce), "content": .string(content)],
        ]
        let payload = message.encoded()
        guard running != nil else { throw GatewayError.wrongState }
        guard payload.count <= Self.frameLimit else { throw GatewayError.tooLarge }
        guard sends.count < Self.sendLimit else { throw GatewayError.overloaded }
        let timeout = Task {
            try? await Task.sleep(for: Self.timeout)
            answer(nonce, .failure(.unanswered))
        }
        defer { timeout.cancel() }
        return try await withTaskCancellationHandler {
            try await withCheckedThrowingContinuation { waiter in
                sends.append(Send(nonce: nonce, payload: payload, waiter: waiter))
                if state.isOpen { write(.text, payload) }
            }
        } onCancel: {
            timeout.cancel()
        }
    }

    private func stayConnected(_ sink: Events.Continuation) async throws {
        while true {
            var code: Int?
            var reason: String
            do {
                let token = try await token()
                state.connecting(token: token)
                let named = state.resumeURL.flatMap { try? GatewaySocket(url: $0, authoritiesPEM: nil) }
                code = try await read((named ?? socket).open(through: tunnel), into: sink)
                reason = "the server closes the connection" + (code.map { " with \($0)" } ?? "")
            } catch {
                guard state.wasGreeted else { throw error as? GatewayError ?? .unreachable("\(error)") }
                if case GatewayError.unreachable(let text) = error { reason = text } else { reason = "\(error)" }
            }
            let pause = try state.disconnected(code: code)
            if state.hasBegunToFail { await report?(reason) }
            try await Task.sleep(for: pause * Double.random(in: 0.5...1))
        }
    }

    /// - Returns: the server's close code, if it sent one.
    private func read(_ connection: GatewaySocket.Connection, into sink: Events.Continuation) async throws -> Int? {
        channel = connection.channel
        // Until HELLO names the interval, this ends a connection that stays silent.
        perform(.beat(every: .seconds(15)), sink)
        defer {
            beating?.cancel()
            channel = nil
        }
        return try await connection.executeThenClose { frames, _ in
            for try await frame in frames {
                let bytes = Array(frame.unmaskedData.readableBytesView)
                switch frame.opcode {
                case .text: for action in state.received(try JSON.parse(bytes)) { perform(action, sink) }
                case .ping: write(.pong, bytes)
                case .connectionClose: return bytes.count < 2 ? nil : Int(bytes[0]) << 8 | Int(bytes[1])
                default: break
                }
            }
            return nil
        }
    }

    private func perform(_ action: GatewayState.Action, _ sink: Events.Continuation) {
        switch action {
        case .write(let payload): write(.text, payload.encoded())
        case .opened: for send in sends { write(.text, send.payload) }
        case .answer(let nonce, let result): answer(nonce, result)
        case .retry(let nonce, let pause, let refusal): retry(nonce, after: pause, refusal)
        case .reconnect: channel?.close(promise: nil)
        case .deliver(let event):
            if case .dropped = sink.yield(event) { sink.finish(throwing: GatewayError.overloaded) }
        case .beat(let interval):
            beating?.cancel()
            beating = Task {
                while (try? await Task.sleep(for: interval)) != nil { perform(state.beatIsDue(), sink) }
            }
        }
    }

    private func retry(_ nonce: String, after pause: Duration, _ refusal: GatewayError) {
        guard let index = sends.firstIndex(where: { $0.nonce == nonce }) else { return }
        guard sends[index].retriesLeft > 0 else { return answer(nonce, .failure(refusal)) }
        sends[index].retriesLeft -= 1
        Task {
            try? await Task.sleep(for: pause * Double.random(in: 1...2))
            if state.isOpen, let send = sends.first(where: { $0.nonce == nonce }) { write(.text, send.payload) }
        }
    }

    private func answer(_ nonce: String, _ result: Result<Snowflake, GatewayError>) {
        guard let index = sends.firstIndex(where: { $0.nonce == nonce }) else { return }
        sends.remove(at: index).waiter.resume(with: result)
    }

    private func write(_ opcode: WebSocketOpcode, _ bytes: [UInt8]) {
        channel?.writeAndFlush(
            WebSocketFrame(fin: true, opcode: opcode, maskKey: .random(), data: ByteBuffer(bytes: bytes)), promise: nil)
    }
}
