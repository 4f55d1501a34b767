import FluxCore
import NIOCore
import NIOHTTP1

/// The shell of an HTTP connection or an HTTP/2 stream, between the codec and the router.
///
/// ``HTTPConnectionState`` follows the exchanges and their deadlines, ``RequestTriage`` says who answers a request, and
/// ``GracefulClose`` how the connection ends. This class does what they say.
///
/// - One exchange at a time; pipelined requests wait here, a stated number of them, and the socket is not read meanwhile.
/// - Malformed heads are answered 400, oversize ones 431, slow ones 408; then the connection closes after lingering.
/// - A request that is cut off ends in an error, so that half a body is never taken for a whole one.
/// - An upgrade on any request of the connection, not just the first (aiohttp reuses the connection of its last REST
///   call), takes the HTTP handlers out and puts a ``GatewayHandler`` in. The router's half of the pipeline is made with
///   the first ordinary request; where it exists it stays behind the gateway's handler, cut off and inert, because NIO
///   cannot remove it.
final class HTTPConnectionHandler: ChannelDuplexHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias InboundOut = HTTPServerRequestPart
    typealias OutboundIn = HTTPServerResponsePart
    typealias OutboundOut = HTTPServerResponsePart

    private enum ConnectionError: Error {
        case connectionClosing
    }

    private let triage: RequestTriage
    private let limits: HTTPConnectionState.Limits
    private let isSecure: Bool
    private let router: EventLoopPromise<ClientPort.RouterChannel?>

    private var state: HTTPConnectionState
    private var closing: GracefulClose
    /// Who gets the rest of the request that is being received.
    private var destination = RequestTriage.Destination.router
    private var hasRouter = false
    private var isUpgraded = false
    /// Whether a ``LoopRequest`` is at work. The router, which is idle then, must not close the connection.
    private var isAnsweringOnLoop = false
    private var isRemoved = false
    /// The id of the request that is being received or answered.
    private var requestID: RequestID?
    private var waiting = PipelinedRequests()
    private var isReadHeldBack = false
    private var timer: (task: Scheduled<Void>, deadline: NIODeadline)?

    /// Whether nothing more can be written.
    var isFinished: Bool { state.isFinished }

    /// Whether requests are still taken and answered.
    private var isOpen: Bool { !state.isFinished && !isUpgraded && !closing.hasBegun }

    /// - Parameters:
    ///   - router: is given the router's channel at the first ordinary request, nil if there never is one. That is said
    ///     only when no request is at work any more.
    ///   - isSecure: TLS stands in front, which cannot close one direction alone.
    init(
        triage: RequestTriage, limits: HTTPConnectionState.Limits, isSecure: Bool,
        router: EventLoopPromise<ClientPort.RouterChannel?>
    ) {
        self.triage = triage
        self.limits = limits
        self.isSecure = isSecure
        self.router = router
        state = HTTPConnectionState(limits: limits, openedAt: .now())
        closing = GracefulClose(isSecure: isSecure)
    }

    // MARK: The channel's life

    func handlerAdded(context: ChannelHandlerContext) {
        // A stream begins with its head.
        if !(context.channel is HTTP2Stream) { schedule(context) }
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        timer.take()?.task.cancel()
        isRemoved = true
        if !hasRouter, !isAnsweringOnLoop { router.succeed(nil) }
    }

    func channelInactive(context: ChannelHandlerContext) {
        timer.take()?.task.cancel()
        if state.isReceiving, !isUpgraded { context.fireErrorCaught(ChannelError.inputClosed) }
        state.closed()
        waiting.removeAll()
        context.fireChannelInactive()
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if isUpgraded { return }
        switch event {
        case ChannelEvent.inputClosed:
            closing.isInputClosed = true
            if state.isFinished || state.isReceiving {
                close(context)
            } else if waiting.isEmpty, state.finishAfterExchange() {
                finish(context)
            } else if !isAnsweringOnLoop {
                context.fireUserInboundEventTriggered(event)
            }
        case is ChannelShouldQuiesceEvent:
            if state.finishAfterExchange() { finish(context) }
        default:
            context.fireUserInboundEventTriggered(event)
        }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        guard !isUpgraded, !state.isFinished else { return }
        guard let error = error as? HTTPParserError else {
            close(context)
            return
        }
        let status: HTTPResponseStatus =
            if case .headerOverflow = error { .requestHeaderFieldsTooLarge } else { .badRequest }
        if state.isBusy || !waiting.isEmpty {
            waiting.refusal = status
        } else {
            refuse(context, status)
        }
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        if !isUpgraded {
            state.writability(context.channel.isWritable && !closing.hasBegun, at: .now())
            schedule(context)
        }
        context.fireChannelWritabilityChanged()
    }

    // MARK: Requests

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard isOpen else { return }
        let part = unwrapInboundIn(data)
        guard state.isBusy || !waiting.isEmpty else {
            process(context, part)
            return
        }
        waiting.append(part, limit: limits.pipelinedRequests)
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        guard !isUpgraded else { return }
        schedule(context)
        context.fireChannelReadComplete()
        readAway(context)
    }

    /// Not while requests wait: the socket's buffer is where a client that sends ahead of the answers is held up.
    func read(context: ChannelHandlerContext) {
        guard !isUpgraded else { return }
        if waiting.isEmpty || state.isFinished {
            if state.isReceiving {
                state.awaitBody(at: .now())
                schedule(context)
            }
            context.read()
        } else {
            isReadHeldBack = true
        }
    }

    private func process(_ context: ChannelHandlerContext, _ part: HTTPServerRequestPart) {
        switch part {
        case .head(let head): beginRequest(context, head)
        case .body(let bytes): continueRequest(context, bytes)
        case .end: endRequest(context, part)
        }
    }

    private func beginRequest(_ context: ChannelHandlerContext, _ head: HTTPRequestHead) {
        let id = head.makeRequestID()
        requestID = id
        destination = triage.destination(
            of: head, id: id, from: context.channel.remoteAddress, isWritable: context.channel.isWritable)
        switch destination {
        case .refused(let status):
            refuse(context, status)
        case .gateway:
            state.head(isLast: false, at: .now())
        case .shed, .loop:
            state.head(isLast: head.isLastOfConnection, at: .now())
        case .router:
            state.head(isLast: head.isLastOfConnection, at: .now())
            passOn(context, head, nil)
        }
    }

    private func continueRequest(_ context: ChannelHandlerContext, _ bytes: ByteBuffer) {
        let offset = state.bodyBytes
        state.body(bytes: bytes.readableBytes)
        // It is taken out, so that a held body grows without a copy.
        switch exchange(&destination, with: .router) {
        case .router:
            ConnectionPipeline(context: context).passToRouter(body: bytes, at: offset)
        case .loop(var held):
            held.body.setOrWriteImmutableBuffer(bytes)
            // Over HTTP/2 a body need not announce its length.
            if state.bodyBytes > HeldRequest.bodyLimit {
                passOn(context, held.head, held.body)
            } else {
                destination = .loop(held)
            }
        case let other:
            destination = other
        }
    }

    private func endRequest(_ context: ChannelHandlerContext, _ end: HTTPServerRequestPart) {
        let isOver = state.requestEnd(at: .now())
        switch exchange(&destination, with: .router) {
        case .refused: return
        case .gateway(let head, let key): return upgrade(context, head, key: key)
        case .shed: return answerOverloaded(context)
        case .loop(let held):
            isAnsweringOnLoop = true
            if LoopResponder(connection: self, context: context).answer(held) { return }
            isAnsweringOnLoop = false
            guard passOn(context, held.head, held.body) else { return }
        case .router: break
        }
        ConnectionPipeline(context: context).passToRouter(end)
        if isOver { processWaiting(context) }
    }

    /// Gives the router a request's head, and what has arrived of its body. - Returns: false if the connection is closed instead.
    @discardableResult
    private func passOn(_ context: ChannelHandlerContext, _ head: HTTPRequestHead, _ body: ByteBuffer?) -> Bool {
        let pipeline = ConnectionPipeline(context: context)
        if !hasRouter {
            guard let channel = pipeline.addRouter(isSecure: isSecure) else {
                close(context)
                return false
            }
            hasRouter = true
            router.succeed(channel)
        }
        // Whether a body is asked for by `100 Continue` is said by the router, which knows how long it may be.
        pipeline.passToRouter(.head(triage.forRouter(head, id: requestID, from: context.channel.remoteAddress)))
        if let body { pipeline.passToRouter(.body(body)) }
        return true
    }

    /// Goes on with the requests that were pipelined behind the exchange that has just ended.
    private func processWaiting(_ context: ChannelHandlerContext) {
        var hasProcessed = false
        while !state.isBusy, isOpen, let part = waiting.popFirst() {
            process(context, part)
            hasProcessed = true
        }
        // The router's end takes up what it was given when it hears that reading is complete.
        if hasProcessed, !isUpgraded { context.fireChannelReadComplete() }
        if waiting.isEmpty, !state.isBusy, !state.isFinished, !isUpgraded, let status = waiting.refusal {
            refuse(context, status)
        }
        if waiting.isEmpty, closing.isInputClosed, !isUpgraded, state.finishAfterExchange() { finish(context) }
        if waiting.isEmpty, isReadHeldBack {
            isReadHeldBack = false
            read(context: context)
        }
        schedule(context)
    }

    // MARK: Responses

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        guard isOpen else {
            promise?.fail(ConnectionError.connectionClosing)
            return
        }
        switch unwrapOutboundIn(data) {
        case .head(var head):
            if head.status.code >= 200, state.responseHead() {
                head.headers.replaceOrAdd(name: "connection", value: "close")
            }
            context.write(wrapOutboundOut(.head(head)), promise: promise)
        case .body:
            context.write(data, promise: promise)
        case .end:
            requestID = nil
            let written = promise ?? context.eventLoop.makePromise()
            writeEnd(context, data, written)
            switch state.responseEnd(at: .now()) {
            case .nextRequest: processWaiting(context)
            case .restOfRequest: schedule(context)
            case .close: finish(context)
            }
        }
    }

    /// Writes a part of a response that is not the router's.
    func send(_ context: ChannelHandlerContext, _ part: HTTPServerResponsePart, promise: EventLoopPromise<Void>? = nil)
    {
        write(context: context, data: wrapOutboundOut(part), promise: promise)
    }

    /// Ends the response to a ``LoopRequest``.
    func endLoopResponse(_ context: ChannelHandlerContext, isWhole: Bool) {
        // No client must take a part for the whole.
        if !isWhole, !state.isFinished { close(context) }
        isAnsweringOnLoop = false
        if isRemoved, !hasRouter { router.succeed(nil) }
        send(context, .end(nil))
    }

    private func writeEnd(_ context: ChannelHandlerContext, _ data: NIOAny, _ promise: EventLoopPromise<Void>) {
        closing.responseEnded()
        let loopBound = NIOLoopBound((self, context), eventLoop: context.eventLoop)
        promise.futureResult.whenComplete { _ in
            let (handler, context) = loopBound.value
            if let step = handler.closing.responseWritten() { handler.perform(context, step) }
        }
        context.writeAndFlush(data, promise: promise)
    }

    private func answerOverloaded(_ context: ChannelHandlerContext) {
        let refusal = HTTPRefusal.overloaded(requestID ?? RequestID())
        send(context, .head(refusal.head))
        send(context, .body(.byteBuffer(refusal.body)))
        send(context, .end(nil))
    }

    /// Answers in place of the router, and closes.
    private func refuse(_ context: ChannelHandlerContext, _ status: HTTPResponseStatus) {
        // Half a response cannot be followed by another one, nor can the last one.
        guard !closing.hasBegun, !state.isResponseStarted || !state.isReceiving else {
            close(context)
            return
        }
        _ = state.finishAfterExchange()
        // From now on nothing is taken in, also of what the channel reads inside the writes below.
        closing.begin()
        if state.isReceiving { context.fireErrorCaught(ChannelError.inputClosed) }
        let refusal = HTTPRefusal.closing(status, requestID ?? RequestID())
        context.write(wrapOutboundOut(.head(refusal.head)), promise: nil)
        context.write(wrapOutboundOut(.body(.byteBuffer(refusal.body))), promise: nil)
        writeEnd(context, wrapOutboundOut(.end(nil)), context.eventLoop.makePromise())
        finish(context)
    }

    // MARK: Closing

    func close(context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) {
        promise?.succeed()
        // The router's half lives on behind the gateway's handler, and has nothing to say about the connection.
        guard !isUpgraded, mode != .input else { return }
        // The last response is whole, and may still be on its way to a slow reader.
        guard !closing.hasBegun else { return }
        if isAnsweringOnLoop {
            _ = state.finishAfterExchange()
        } else if state.isResponseStarted, state.isBusy || state.isReceiving {
            close(context)
        } else {
            finish(context)
        }
    }

    /// Closes once everything that was written is out.
    private func finish(_ context: ChannelHandlerContext) { perform(context, closing.finish()) }

    private func perform(_ context: ChannelHandlerContext, _ step: GracefulClose.Step) {
        guard step == .awaitWrites || !state.isFinished else { return }
        switch step {
        case .awaitWrites:
            // The rest may be too small to make the channel unwritable, and a peer that never reads it still needs a deadline.
            state.writability(false, at: .now())
            schedule(context)
        case .linger:
            state.lingering(at: .now())
            waiting.removeAll()
            context.close(mode: .output, promise: nil)
            schedule(context)
            isReadHeldBack = false
            readAway(context)
        case .closeLater:
            state.closed()
            context.eventLoop.assumeIsolated().execute { context.close(promise: nil) }
        case .close:
            close(context)
        }
    }

    /// Keeps reading what a lingering client sends, until its end. The router's half asks for nothing any more once it has
    /// answered.
    private func readAway(_ context: ChannelHandlerContext) {
        if state.isFinished, context.channel.isActive { context.read() }
    }

    private func close(_ context: ChannelHandlerContext) {
        state.closed()
        context.close(promise: nil)
    }

    /// Keeps one timer for the state's deadline. A deadline that has moved away is noticed when the timer fires, so
    /// that traffic costs no timers.
    private func schedule(_ context: ChannelHandlerContext) {
        guard !isUpgraded, context.channel.isActive || !state.isFinished, let deadline = state.deadline else { return }
        if let timer, timer.deadline <= deadline { return }
        timer.take()?.task.cancel()
        let loopBound = NIOLoopBound((self, context), eventLoop: context.eventLoop)
        let task = context.eventLoop.scheduleTask(deadline: deadline) {
            let (handler, context) = loopBound.value
            handler.timer = nil
            handler.expire(context)
        }
        timer = (task, deadline)
    }

    private func expire(_ context: ChannelHandlerContext) {
        guard !isUpgraded else { return }
        switch state.expire(at: .now()) {
        case .none: schedule(context)
        case .close: close(context)
        case .requestTimeout: refuse(context, .requestTimeout)
        }
    }

    // MARK: Upgrade

    private func upgrade(_ context: ChannelHandlerContext, _ head: HTTPRequestHead, key: String) {
        isUpgraded = true
        timer.take()?.task.cancel()
        waiting.removeAll()

        let upgrade = GatewayUpgrade(head, acceptKey: key, isSecure: isSecure)
        guard let handler = triage.gateway.makeHandler(upgrade, on: context.eventLoop),
            ConnectionPipeline(context: context).replaceCodec(with: handler)
        else { return context.close(promise: nil) }
        if hasRouter {
            context.fireUserInboundEventTriggered(ChannelEvent.inputClosed)
        } else {
            context.pipeline.syncOperations.removeHandler(self, promise: nil)
        }
    }
}
