import FluxCore
import FluxRealtime
import NIOCore

/// One voice gateway connection: the only handler of its channel after the upgrade.
/// A shell between the socket, ``VoiceConnectionState`` and the ``VoiceLink``. A client that does not read is cut off.
final class VoiceHandler: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    /// Bytes that may wait for the client.
    private static let unsentLimit = 4 * VoiceConnectionState.messageLimit

    private let upgrade: GatewayUpgrade
    private var context: ChannelHandlerContext?
    private var parser = WebSocketFrameParser(messageLimit: VoiceConnectionState.messageLimit)
    private var unparsed: ByteBuffer?
    private var state: VoiceConnectionState
    private var link: VoiceLink?
    private var timer: Scheduled<Void>?
    private var unsent = 0
    private var isFlushDue = false
    private var isClosing = false
    private var hasClientClosed = false

    init(upgrade: GatewayUpgrade) {
        self.upgrade = upgrade
        state = VoiceConnectionState(uri: upgrade.uri, openedAt: .now())
    }

    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
        GatewayUpgrade.prepare(context.channel)
        if let answer = upgrade.answer { write(ByteBuffer(string: answer)) }
        watch(until: state.deadline)
        perform(VoiceConnectionState.serves(upgrade.uri) ? .answer(VoiceConnectionState.hello) : .close(.badRequest))
        context.read()
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        self.context = nil
        isClosing = true
        timer.take()?.cancel()
        link.take()?.close()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        switch event {
        case ChannelEvent.inputClosed: context.close(promise: nil)
        case is ChannelShouldQuiesceEvent:
            link?.leave()
            perform(.close(.disconnected))
        default: context.fireUserInboundEventTriggered(event)
        }
    }

    // MARK: Receiving

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        unparsed.setOrWriteImmutableBuffer(unwrapInboundIn(data))
        guard var bytes = unparsed.take() else { return }
        do {
            while let event = try parser.next(from: &bytes) { receive(event) }
        } catch { close(error.closeCode.rawValue) }
        guard bytes.readableBytes > 0 else { return }
        bytes.discardReadBytes()
        unparsed = bytes
    }

    func channelReadComplete(context: ChannelHandlerContext) { context.read() }

    private func receive(_ event: WebSocketFrameParser.Event) {
        switch event {
        case .close(let code):
            close((code ?? .normal).rawValue)
            hasClientClosed = true
            if unsent == 0 { context?.close(promise: nil) }
        case _ where isClosing: break
        case .message(let message): perform(state.receive(Array(buffer: message), at: .now()))
        case _ where !state.allows(bytes: 0, at: .now()): perform(.close(.rateLimited))
        case .ping(let payload): write(.pong, payload)
        case .pong: break
        }
    }

    private func perform(_ action: VoiceConnectionState.Action) {
        switch action {
        case .answer(let payload): write(.text, ByteBuffer(bytes: payload.encoded()))
        case .identify(let body, let resuming):
            link = VoiceLink(identifying: body, resuming: resuming) { self.send($0) }
            if link == nil { perform(.close(resuming ? .sessionInvalid : .authenticationFailed)) }
        case .pass(let op, let body): if link?.send(op: op, body) != true { perform(.close(.disconnected)) }
        case .close(let code): send(code.signal)
        }
    }

    // MARK: Sending

    private func send(_ signal: MediaSignal) {
        switch signal {
        case .message(let op, let body): perform(.answer(state.payload(op: op, body, at: .now())))
        case .close(let code, let reason): close(code, reason)
        }
    }

    private func close(_ code: UInt16, _ reason: String = "") {
        guard !isClosing else { return }
        isClosing = true
        link.take()?.close()
        watch(until: .now() + GatewayHandler.closeTimeout)
        var payload = ByteBuffer(integer: code)
        // A control frame holds 125 bytes, and ASCII can be cut anywhere.
        payload.writeBytes(reason.utf8.filter { $0 < 0x80 }.prefix(123))
        write(.close, payload)
    }

    private func write(_ opcode: WebSocketOpcode, _ payload: ByteBuffer) {
        var frames = OutboundFrames(compression: nil, isBatched: false)
        frames.append(opcode, payload: payload)
        write(frames.buffer)
    }

    private func write(_ bytes: ByteBuffer) {
        guard let context else { return }
        let count = bytes.readableBytes
        guard unsent + count <= Self.unsentLimit else { return context.close(promise: nil) }
        unsent += count
        context.write(wrapOutboundOut(bytes)).assumeIsolated().whenComplete { _ in
            self.unsent -= count
            if self.hasClientClosed, self.unsent == 0 { self.context?.close(promise: nil) }
        }
        // The flush comes later: one serves many signals, and inside a flush NIO may read.
        guard !exchange(&isFlushDue, with: true) else { return }
        context.eventLoop.assumeIsolated().execute {
            self.isFlushDue = false
            self.context?.flush()
        }
    }

    private func watch(until deadline: NIODeadline) {
        timer?.cancel()
        timer = context?.eventLoop.assumeIsolated().scheduleTask(deadline: deadline) { self.deadlinePassed() }
    }

    private func deadlinePassed() {
        timer = nil
        if isClosing {
            context?.close(promise: nil)
        } else if state.deadline <= .now() {
            perform(.close(.timedOut))
        } else {
            watch(until: state.deadline)
        }
    }
}
