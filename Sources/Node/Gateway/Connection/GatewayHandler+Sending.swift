import FluxCore
import FluxRealtime
import NIOCore

/// The way from a session to the socket.
extension GatewayHandler {
    /// Bytes that wait in this connection.
    var unsent: Int { frames.byteCount + runs.byteCount + socket.unsent }

    func writeRuns() {
        guard runs.byteCount > 0 else { return }
        if frames.buffer.capacity == 0 { frames.buffer = loop.takeBuffer() }
        runs.move(to: &frames)
    }

    /// Adds to what leaves at the end of this turn.
    @inline(__always)
    private func enqueue(_ write: (inout OutboundFrames) -> Void) {
        // A client that is too slow is closed at the end of the turn, not here: the session is in the middle of a delivery.
        guard !backlog.isTooLong else { return }
        if frames.buffer.capacity == 0 { frames.buffer = loop.takeBuffer() }
        writeRuns()
        write(&frames)
        flushSoon()
    }

    /// Adds what the client is owed for something that it said. No session holds it.
    func answer(_ write: (inout OutboundFrames) -> Void) {
        writeRuns()
        let before = frames.byteCount
        enqueue(write)
        backlog.answered(frames.byteCount - before)
    }

    /// Adds a dispatch.
    @inline(__always)
    private func take(_ event: StreamEvent, sequence: UInt64) {
        loop.counters.deliveries += 1
        enqueue { $0.append(event, sequence: sequence) }
        took(upTo: sequence)
    }

    @inline(__always)
    private func took(upTo sequence: UInt64) {
        lastSequence = sequence
        if backlog.took(unsent: unsent) {
            session?.holdBack()
            watch()
        }
    }

    /// Fetches what was held back, as much as there is room for.
    private func fetch() {
        while unsent <= Backlog.room, let session {
            switch session.following(lastSequence) {
            case .event(let event):
                backlog.caughtUp(with: event.cost)
                take(event, sequence: lastSequence + 1)
            case .none:
                backlog.caughtUp()
                return
            case .lost:
                backlog.isLost()
                flushSoon()
                return
            }
        }
    }

    func flushSoon() {
        guard !isFlushDue else { return }
        isFlushDue = true
        loop.flushAtEndOfTurn(self)
    }

    private func flushAtLeisure() {
        guard !isAtLeisure, !isFlushDue else { return }
        isAtLeisure = true
        loop.remindAtLeisure(self)
    }

    /// Events that could wait have waited long enough. Called by the loop.
    func leisureEnded() {
        isAtLeisure = false
        if runs.byteCount > 0 { flushSoon() }
    }

    /// Sends what has gathered. Called by the loop at the end of a turn.
    func flush() {
        guard isFlushDue, let context else { return }
        isFlushDue = false
        if backlog.isTooLong {
            loop.counters.slowConsumers += 1
            context.close(promise: nil)
            return
        }
        // Behind a full socket runs stay references.
        guard !isCollected(), !socket.isBusy else { return }
        send(context)
    }

    /// Handles the end of a batch window: the collected events are due. Called by the loop.
    func batchWindowClosed() {
        batchWindow.close()
        flushSoon()
    }

    /// Whether what has gathered waits for more. What ends the connection does not, nor what is enough for a batch.
    private func isCollected() -> Bool {
        guard isBatched, case .none = ending, frames.byteCount + runs.byteCount < OutboundFrames.batchByteLimit else {
            return false
        }
        switch batchWindow.decide(at: .now()) {
        case .send: return false
        case .collect(let time):
            loop.closeBatchWindow(of: self, in: time)
            return true
        case .collecting: return true
        }
    }

    private func send(_ context: ChannelHandlerContext) {
        writeRuns()
        frames.seal()
        guard frames.byteCount > 0 else {
            sentEverything(context)
            return
        }
        loop.counters.flushes += 1
        loop.counters.bytesSent += frames.byteCount
        switch socket.send(&frames.buffer) {
        case .sent:
            loop.giveBack(frames.exchangeBuffer(for: ByteBuffer()))
            sentEverything(context)
        case .full:
            loop.counters.fullSockets += 1
            // The rest may wait long, and must not keep the loop's large buffer.
            var rest = ByteBuffer()
            rest.writeImmutableBuffer(frames.buffer)
            loop.giveBack(frames.exchangeBuffer(for: rest))
            sendThroughChannel(context)
        case .useChannel:
            sendThroughChannel(context)
        case .failed:
            context.close(promise: nil)
        }
    }

    /// Hands the frames to the channel's queue. Until it is done with them nothing else is sent, so that order is kept.
    private func sendThroughChannel(_ context: ChannelHandlerContext) {
        let bytes = frames.exchangeBuffer(for: ByteBuffer())
        socket.handedOver(bytes.readableBytes)
        let promise = context.eventLoop.makePromise(of: Void.self)
        let handler = NIOLoopBound(self, eventLoop: context.eventLoop)
        promise.futureResult.whenSuccess { handler.value.channelHasSent() }
        context.writeAndFlush(wrapOutboundOut(bytes), promise: promise)
    }

    private func channelHasSent() {
        guard let context else { return }
        socket.channelHasSent(on: context, isSecure: isSecure)
        guard !isFlushDue else { return }
        send(context)
    }

    private func sentEverything(_ context: ChannelHandlerContext) {
        backlog.clientHasTaken()
        switch ending {
        case .whenSent: context.close(promise: nil)
        case .none:
            if backlog.isHoldingBack { fetch() }
            if unsent == 0, let work = whenTaken.take() { work() }
        case .awaitingClose, .closed: break
        }
    }
}

extension GatewayHandler: SessionTransport {
    func deliver(_ event: StreamEvent, sequence: UInt64) {
        guard case .none = ending else { return }
        if backlog.isHoldingBack { backlog.letPass(event.cost) } else { take(event, sequence: sequence) }
    }

    func deliver(_ run: EventRun, first: UInt64) {
        guard case .none = ending, !backlog.isTooLong else { return }
        guard !backlog.isHoldingBack else { return backlog.letPass(run.cost) }
        loop.counters.deliveries += run.events.count
        runs.append(run, first: first)
        if run.mayWait, unsent < Backlog.room / 4 { flushAtLeisure() } else { flushSoon() }
        took(upTo: first + UInt64(run.events.count - 1))
    }

    func whenTaken(_ work: @escaping () -> Void) {
        guard case .none = ending else { return }
        whenTaken = work
        flushSoon()
    }

    func acknowledge(_ body: [UInt8]) {
        guard case .none = ending else { return }
        answer { $0.append(.messageSendAcknowledgement, body: body) }
    }

    func reconnect() {
        guard case .none = ending, !isReconnectSent else { return }
        isReconnectSent = true
        enqueue { $0.append(.reconnect, body: "null".utf8, isAlone: true) }
        loop.eventLoop.assumeIsolated().scheduleTask(in: Self.reconnectDelay) {
            self.close(WebSocketCloseCode(.unknownError))
        }
    }

    func close(_ code: GatewayCloseCode) {
        // The session has let go already and is not to be called.
        session = nil
        close(WebSocketCloseCode(code))
    }
}
