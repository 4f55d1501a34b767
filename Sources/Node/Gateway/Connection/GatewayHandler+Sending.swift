import FluxCore
import FluxRealtime
import NIOCore

/// The way from a session to the socket.
extension GatewayHandler {
    /// Bytes that wait in this connection.
    var unsent: Int { frames.byteCount + runs.byteCount + socket.unsent }

    /// Whether something has yet to be handed to the socket, in whichever form it waits.
    var hasOutput: Bool { frames.byteCount > 0 || !runs.isEmpty }

    func writeRuns() {
        guard !runs.isEmpty else { return }
        if frames.buffer.capacity == 0 { frames.buffer = loop.takeBuffer() }
        runs.write(to: &frames)
        runs = WaitingRuns()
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

    /// Adds dispatches. Half of the room is enough for a write, so that waiting alone never makes the connection hold events back.
    @inline(__always)
    private func take(_ run: EventRun, first: UInt64, urgency: Urgency) {
        let run = claims == nil ? run : inParts(run)
        loop.counters.deliveries += run.events.count
        if !isDeflated || !writeCompressed(run, first: first) {
            if first != runs.sequences.upperBound { writeRuns() }
            runs.append(run, first: first)
        }
        lastSequence = first + UInt64(run.events.count) - 1
        let unsent = unsent
        if !isFlushDue { loop.flush(self, for: unsent < Backlog.room / 2 ? urgency : .immediate) }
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
                take(EventRun([event]), first: lastSequence + 1, urgency: .immediate)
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

    /// Sends what has gathered. Called by the loop at the end of a turn.
    func flush() {
        guard isFlushDue, context != nil else { return }
        isFlushDue = false
        if backlog.isTooLong { return cutOff() }
        // Behind a full socket runs stay references.
        guard !socket.isBusy else { return countHeld() }
        send()
    }

    private func countHeld() { loop.hold(socket.heldCapacity + frames.buffer.capacity + runs.byteCount, for: self) }

    /// Ends the connection of a client that is too slow, and drops its output. The session waits to be resumed.
    func cutOff() {
        loop.counters.slowConsumers += 1
        context?.close(promise: nil)
    }

    /// Takes all that waits, as frames. The loop's cache owns the buffer if `isCached`.
    private func takeFrames() -> (bytes: ByteBuffer, isCached: Bool) {
        if frames.byteCount == 0, frames.isVerbatim, let cached = loop.frameCache.frames(of: runs, isBatched: isBatched)
        {
            runs = WaitingRuns()
            return (cached, true)
        }
        writeRuns()
        frames.seal()
        return (frames.exchangeBuffer(for: ByteBuffer()), false)
    }

    /// It leaves the context alone while the socket takes everything, because reaching that would miss the cache.
    private func send() {
        guard hasOutput else { return sentEverything() }
        var (bytes, isCached) = takeFrames()
        loop.counters.flushes += 1
        loop.counters.bytesSent += bytes.readableBytes
        switch socket.send(&bytes) {
        case .sent:
            if !isCached { loop.giveBack(consume bytes) }
            sentEverything()
        case .full:
            loop.counters.fullSockets += 1
            // The rest may wait long, and must not keep the loop's large buffer.
            let rest = ByteBuffer(bytes: bytes.readableBytesView)
            if !isCached { loop.giveBack(consume bytes) }
            sendThroughChannel(rest, socket.tls?.context ?? context)
        case .useChannel:
            sendThroughChannel(isCached ? ByteBuffer(bytes: bytes.readableBytesView) : bytes, context)
        case .failed:
            context?.close(promise: nil)
        }
    }

    /// Hands the frames to the channel's queue. Until it is done with them nothing else is sent, so that order is kept.
    private func sendThroughChannel(_ bytes: ByteBuffer, _ context: ChannelHandlerContext?) {
        guard let context else { return }
        socket.handedOver(bytes)
        let promise = context.eventLoop.makePromise(of: Void.self)
        let handler = NIOLoopBound(self, eventLoop: context.eventLoop)
        promise.futureResult.whenSuccess { handler.value.channelHasSent() }
        context.writeAndFlush(wrapOutboundOut(bytes), promise: promise)
        if socket.isBusy { countHeld() }
    }

    private func channelHasSent() {
        guard let context else { return }
        loop.release(self)
        socket.channelHasSent(on: context, isSecure: isSecure)
        guard !isFlushDue else { return }
        send()
    }

    private func sentEverything() {
        backlog.clientHasTaken()
        switch ending {
        case .whenSent: context?.close(promise: nil)
        case .none:
            if backlog.isHoldingBack { fetch() }
            if whenTaken != nil, unsent == 0, let work = whenTaken.take() { work() }
        case .awaitingClose, .closed: break
        }
    }
}

extension GatewayHandler: SessionTransport {
    var openingMilliseconds: UInt64 { UInt64(clamping: state.openingTime(at: .now()).nanoseconds / 1_000_000) }

    var wantsServerInfo: Bool { asksForServerInfo && identity?.isBot == false && identity?.tokenLimits.access == .full }

    func deliver(_ event: StreamEvent, sequence: UInt64) { deliver(EventRun([event]), first: sequence) }

    func deliver(_ run: EventRun, first: UInt64) {
        guard case .none = ending, !backlog.isTooLong else { return }
        if backlog.isHoldingBack { backlog.letPass(run.cost) } else { take(run, first: first, urgency: run.urgency) }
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

    func sendQueued() -> Bool {
        guard case .none = ending, state.mayQueue(at: .now()) else { return false }
        answer { $0.append(.queued, body: "null".utf8, isAlone: true) }
        return true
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
