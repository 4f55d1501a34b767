import NIOCore

/// Secures one channel: encrypted bytes toward the socket, plain bytes toward the rest of the pipeline.
///
/// Add it as the first handler, from ``TLSContext/makeHandler(serverName:)``. It serves both ends and both ports.
///
/// - When the handshake is done it fires a ``TLSHandshake`` as user event; writes before that wait, up to a bound.
/// - Reading keeps the channel's back-pressure: without auto-read nothing is read beyond what one plain read needs.
/// - Writing keeps it too: bytes are encrypted only while the channel is writable, in records that gather small writes;
///   what waits is bounded and a write's promise is fulfilled when its last byte went to the socket.
/// - close_notify is sent on every orderly close and answered; a connection that ends without it gives
///   ``TLSError/truncated``. Where the channel allows half-closure, TLS 1.3 has it too (RFC 8446, 6.1).
/// - Renegotiation is refused by the context. Each failure fires one ``TLSError`` and closes the channel, after the alert.
/// - Whoever is called may write, and inside a write the channel may read, close and fail promises. So what came is taken
///   in whole and kept here before anybody hears of it, and is told in the order it came; what is sent is sent last.
public final class TLSHandler: ChannelDuplexHandler {
    public typealias InboundIn = ByteBuffer
    public typealias InboundOut = ByteBuffer
    public typealias OutboundIn = ByteBuffer
    public typealias OutboundOut = ByteBuffer

    /// Which directions still flow in an open connection.
    private struct Directions {
        var input = true
        var output = true
    }

    private enum State {
        /// The channel is not active yet.
        case idle
        case handshaking(deadline: Scheduled<Void>)
        case open(Directions)
        /// Over: nothing more is read, encrypted or fired.
        case ended
    }

    private let connection: TLSConnection
    private var state = State.idle
    private var writes = TLSWriteQueue()
    /// Once it is set, none of OpenSSL's output may leave: it would repeat the kernel's nonces.
    private var kernel: KernelEncryption?
    /// Whether the channel has been seen empty since OpenSSL's last output went there.
    private var isDrained = false

    /// A read was asked for that no plain bytes have answered yet.
    private var readIsDue = false

    /// Events not yet passed to the pipeline, in delivery order: the handshake, the received data, the end.
    private var isHandshakeEventDue = false
    private var plain = ByteBuffer()
    private var ending: Ending?

    private enum Ending {
        case closedByPeer
        case failure(TLSError)
    }

    /// Why the connection is over, until the pipeline hears of it.
    private var failure: TLSError?

    init(connection: TLSConnection) {
        self.connection = connection
    }

    private var configuration: TLSConfiguration { connection.configuration }

    // MARK: Life

    public func handlerAdded(context: ChannelHandlerContext) {
        if context.channel.isActive { begin(context) }
    }

    public func channelActive(context: ChannelHandlerContext) {
        begin(context)
        context.fireChannelActive()
    }

    public func channelInactive(context: ChannelHandlerContext) {
        tellWhatCame(context)
        switch state {
        case .handshaking: failure = .handshakeFailed("the peer ended the connection")
        case .open(let directions) where directions.input: failure = .truncated
        case .idle, .open, .ended: break
        }
        end(context)
        context.fireChannelInactive()
    }

    public func handlerRemoved(context: ChannelHandlerContext) {
        end(context)
    }

    private func begin(_ context: ChannelHandlerContext) {
        guard case .idle = state else { return }
        let deadline = context.eventLoop.assumeIsolated().scheduleTask(in: configuration.handshakeTimeout) {
            self.handshakeTimedOut(context)
        }
        state = .handshaking(deadline: deadline)
        advanceHandshake()
        tell(context)
        // A pipeline without auto-read may not ask for bytes before the handshake is done, and that needs some.
        context.read()
    }

    private func handshakeTimedOut(_ context: ChannelHandlerContext) {
        guard case .handshaking = state else { return }
        fail(context, with: .handshakeTimedOut)
    }

    // MARK: Reading

    public func read(context: ChannelHandlerContext) {
        readIsDue = true
        context.read()
    }

    public func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        takeIn(unwrapInboundIn(data), context.channel.allocator)
        tell(context)
    }

    /// Calls nobody.
    private func takeIn(_ encrypted: ByteBuffer, _ allocator: ByteBufferAllocator) {
        guard takesInput else { return }
        if plain.readableBytes == 0 {
            plain = allocator.buffer(capacity: encrypted.readableBytes + TLSConnection.smallestRead)
        }
        connection.receive(encrypted)
        advanceHandshake()
        decrypt()
        if plain.readableBytes == 0 { plain = ByteBuffer() }
    }

    private func tell(_ context: ChannelHandlerContext) {
        tellWhatCame(context)
        switch ending.take() {
        case .closedByPeer: inputEnded(context)
        case .failure(let error): fail(context, with: error)
        case nil: break
        }
        // Many kernels cannot change a key. The client connects again, and gets a new one that way.
        if kernel != nil, case .open = state, connection.owesKeyUpdate {
            close(context: context, mode: .all, promise: nil)
        }
        encryptFlushed(context)
        // Tickets, key updates and warnings are answered without a write of the pipeline.
        sendOutput(context)
    }

    private func tellWhatCame(_ context: ChannelHandlerContext) {
        if isHandshakeEventDue {
            isHandshakeEventDue = false
            context.fireUserInboundEventTriggered(connection.summary)
        }
        guard plain.readableBytes > 0 else { return }
        let delivery = plain
        plain = ByteBuffer()
        readIsDue = false
        context.fireChannelRead(wrapInboundOut(delivery))
    }

    public func channelReadComplete(context: ChannelHandlerContext) {
        context.fireChannelReadComplete()
        switch state {
        case .handshaking: context.read()
        case .open where readIsDue: context.read()
        case .idle, .open, .ended: break
        }
    }

    public func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard let event = event as? ChannelEvent, event == .inputClosed else {
            return context.fireUserInboundEventTriggered(event)
        }
        // The socket's end of input. After close_notify it is no news; before, it is a cut.
        switch state {
        case .handshaking: fail(context, with: .handshakeFailed("the peer ended the connection"))
        case .open(let directions) where directions.input: fail(context, with: .truncated)
        case .idle, .open, .ended: break
        }
    }

    private var takesInput: Bool {
        guard ending == nil else { return false }
        return switch state {
        case .handshaking: true
        case .open(let directions): directions.input
        case .idle, .ended: false
        }
    }

    private func advanceHandshake() {
        guard case .handshaking(let deadline) = state else { return }
        switch connection.handshake() {
        case .wantsInput:
            break
        case .advanced:
            guard isPeerAcceptable() else {
                ending = .failure(.peerRefused)
                return
            }
            deadline.cancel()
            state = .open(Directions())
            isHandshakeEventDue = true
        case .closedByPeer:
            ending = .failure(.handshakeFailed("the peer closed"))
        case .failed(let reason):
            ending = .failure(.handshakeFailed(reason))
        }
    }

    private func isPeerAcceptable() -> Bool {
        if let pinned = configuration.pinnedAuthority, !connection.peerLeads(toAuthority: pinned) { return false }
        return configuration.acceptsPeer?(connection.summary.peerFingerprint ?? []) ?? true
    }

    private func decrypt() {
        while case .open(let directions) = state, directions.input {
            switch connection.read(into: &plain) {
            case .advanced:
                continue
            case .wantsInput:
                return
            case .closedByPeer:
                ending = .closedByPeer
                return
            case .failed(let reason):
                ending = .failure(.protocolViolation(reason))
                return
            }
        }
    }

    private func inputEnded(_ context: ChannelHandlerContext) {
        // Firing the last bytes may have closed the channel.
        guard case .open(var directions) = state else { return }
        directions.input = false
        state = .open(directions)
        let option = try? context.channel.syncOptions?.getOption(.allowRemoteHalfClosure)
        if option == true, directions.output, connection.allowsHalfClosure {
            context.fireUserInboundEventTriggered(ChannelEvent.inputClosed)
        } else {
            close(context: context, mode: .all, promise: nil)
        }
    }

    // MARK: Writing

    public func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        let bytes = unwrapOutboundIn(data)
        let limit: Int
        switch state {
        case .idle, .handshaking: limit = configuration.handshakeWriteLimit
        case .open(let directions) where directions.output: limit = configuration.writeLimit
        case .open, .ended:
            promise?.fail(TLSError.closed)
            return
        }
        guard writes.byteCount == 0 || writes.byteCount + bytes.readableBytes <= limit else {
            promise?.fail(TLSError.writeBufferFull)
            return fail(context, with: .writeBufferFull)
        }
        writes.append(bytes, promise: promise)
    }

    public func flush(context: ChannelHandlerContext) {
        writes.markFlushed()
        encryptFlushed(context)
        context.flush()
    }

    public func channelWritabilityChanged(context: ChannelHandlerContext) {
        // First what waits here, so that "writable" is true for the rest of the pipeline only if nothing does.
        encryptFlushed(context)
        context.fireChannelWritabilityChanged()
    }

    private func encryptFlushed(_ context: ChannelHandlerContext) {
        guard case .open(let directions) = state, directions.output, writes.hasFlushed else { return }
        if kernel == nil { kernel = KernelEncryption(takingOver: connection, on: context) }
        while context.channel.isWritable, writes.hasFlushed {
            guard encryptBatch(context) else { return }
        }
        context.flush()
    }

    /// Encrypts and writes one batch; false when that ended the connection.
    private func encryptBatch(_ context: ChannelHandlerContext) -> Bool {
        var batch = writes.nextBatch()
        if kernel != nil {
            // One write, because another batch may begin inside it.
            var plain = batch.popFirst() ?? ByteBuffer()
            while let record = batch.popFirst() { plain.writeImmutableBuffer(record) }
            context.write(wrapOutboundOut(plain), promise: batch.combinedPromise(on: context.eventLoop))
            return true
        }
        while let record = batch.popFirst() {
            // The BIO takes every byte and renegotiation is off, so a write is whole or the connection is broken.
            guard case .advanced(record.readableBytes) = connection.write(record.readableBytesView) else {
                batch.fail(TLSError.closed)
                fail(context, with: .protocolViolation("a record could not be written"))
                return false
            }
        }
        isDrained = false
        context.write(wrapOutboundOut(connection.takeOutput()), promise: batch.combinedPromise(on: context.eventLoop))
        return true
    }

    /// Writes and flushes what OpenSSL has for the peer of its own accord.
    private func sendOutput(_ context: ChannelHandlerContext) {
        guard kernel == nil, connection.outputByteCount > 0 else { return }
        isDrained = false
        context.write(wrapOutboundOut(connection.takeOutput()), promise: nil)
        context.flush()
    }

    /// Encrypts one record for a caller that writes to the socket itself. What the socket does not take, the caller must write to
    /// `context`, this handler's, at once, and await that before it calls again.
    /// - Returns: nil if the bytes have to go through the pipeline, such as when earlier ones still wait there.
    package func encryptForSocket(_ bytes: ByteBuffer, context: ChannelHandlerContext) -> ByteBuffer? {
        guard case .open(let directions) = state, directions.output, writes.byteCount == 0,
            connection.sentRecords == nil, bytes.readableBytes <= TLSConnection.recordByteCount
        else { return nil }
        if !isDrained { isDrained = KernelEncryption.isDrained(context) }
        // A write that fails here fails in the pipeline too, which ends the connection.
        guard isDrained, case .advanced = connection.write(bytes.readableBytesView) else { return nil }
        return connection.takeOutput()
    }

    // MARK: Ending

    public func close(context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) {
        switch (mode, state) {
        case (.output, .open(let directions)) where directions.output:
            sayGoodbye(context)
            // Saying it may have ended the connection.
            if case .open(var directions) = state {
                directions.output = false
                state = .open(directions)
                failWrites(.closed)
            }
        case (.all, .open(let directions)) where directions.output:
            sayGoodbye(context)
            end(context)
        case (.all, _):
            end(context)
        case (.output, _), (.input, _):
            break
        }
        closeSocket(context, mode: mode, promise: promise)
    }

    private func closeSocket(_ context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) {
        guard let kernel else { return context.close(mode: mode, promise: promise) }
        kernel.close(context, mode: mode, promise: promise)
    }

    private func sayGoodbye(_ context: ChannelHandlerContext) {
        encryptFlushed(context)
        connection.close()
        sendOutput(context)
    }

    /// Sends the alert, if OpenSSL has one, fires the error and closes the channel.
    private func fail(_ context: ChannelHandlerContext, with error: TLSError) {
        if case .ended = state { return }
        if case .peerRefused = error { connection.close() }
        retire()
        failure = error
        sendOutput(context)
        end(context)
        closeSocket(context, mode: .all, promise: nil)
    }

    /// From now on nothing is read, encrypted or taken.
    private func retire() {
        if case .handshaking(let deadline) = state { deadline.cancel() }
        state = .ended
    }

    private func end(_ context: ChannelHandlerContext) {
        retire()
        let failure = failure.take()
        failWrites(failure ?? .closed)
        if let failure { context.fireErrorCaught(failure) }
    }

    private func failWrites(_ error: TLSError) {
        for promise in writes.takeAll() { promise.fail(error) }
    }
}

@available(*, unavailable, message: "belongs to the event loop of its channel")
extension TLSHandler: Sendable {}
