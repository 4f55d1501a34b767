import FluxCommands
import FluxCore
import FluxRealtime
import NIOCore

/// One gateway connection: the only handler of its channel after the upgrade.
///
/// A shell. ``WebSocketFrameParser`` reads frames, ``GatewayConnectionState`` decides about payloads, the session behind
/// ``SessionHandle`` does the work, ``OutboundFrames`` writes frames, ``OutboundSocket`` sends them; this handler carries
/// bytes and decisions between them. Everything happens on the channel's event loop.
///
/// The connection's output leaves in one write at the end of a turn of the loop; ``FlushSchedule`` says of which. Events that a client has no
/// room for wait in its session, and are fetched when it has read on (``Backlog``). A client that does not read is closed; its session waits
/// to be resumed.
final class GatewayHandler: ChannelInboundHandler, RemovableChannelHandler, WheelEntry, PacedConnection {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    /// How long a client may take to answer a close frame.
    static let closeTimeout = TimeAmount.seconds(5)
    /// Between RECONNECT and the close that follows it.
    static let reconnectDelay = TimeAmount.seconds(1)
    /// How often is looked whether a client reads for whom dispatches wait.
    private static let lookInterval = TimeAmount.seconds(1)

    enum Ending {
        /// Open.
        case none
        /// A close frame is in flight to the client, which is given until then to answer it.
        case awaitingClose(until: NIODeadline)
        /// Both sides have closed: the connection ends as soon as everything is sent.
        case whenSent(until: NIODeadline)
        case closed
    }

    // Every delivery reads the following fields, mostly after they have left the processor's cache. So they stand together.
    let loop: GatewayLoop
    var context: ChannelHandlerContext?
    var isFlushDue = false
    let isBatched: Bool
    let isDeflated: Bool
    var ending = Ending.none
    /// At most one for each kind of event. Nil instead of empty, because every delivery tests it.
    var claims: [PendingClaim]?
    /// The last dispatch that was taken.
    var lastSequence: UInt64 = 0
    var flushState = FlushState()
    var backlog: Backlog
    /// Comes after all that is in `frames`. Unchecked, because no change of it calls other code.
    @exclusivity(unchecked) var runs = WaitingRuns()
    /// Unchecked, because it only asks NIO and OpenSSL, which call nothing back.
    @exclusivity(unchecked) var socket = OutboundSocket()
    /// The session's callback for when the client has taken everything.
    var whenTaken: (() -> Void)?
    var frames: OutboundFrames

    let gateway: Gateway
    /// Belongs to ``ConnectionWheel``.
    var wheelPlace = WheelPlace()
    /// Needed until the handshake is answered and the session is there.
    @Boxed var upgrade: GatewayUpgrade?
    let isSecure: Bool
    let isFromBotRun: Bool
    let asksForServerInfo: Bool
    /// The next MEMBER_LIST_UPDATE answers an op 14.
    var awaitsMemberList = false

    var parser: WebSocketFrameParser
    /// The beginning of a frame whose end has not come yet.
    var unparsed: ByteBuffer?
    var state: GatewayConnectionState
    var session: (any SessionHandle)?
    /// Whose session it is.
    var identity: GatewayIdentity?
    /// Checked again at each heartbeat. Nil for a person, and during a check.
    var botToken: String?
    /// Whether the client's RESUME carries an IDENTIFY.
    var canIdentify = false
    var openRequests: UInt8 = 0
    /// Payloads that came between IDENTIFY and READY.
    var heldBack: [(opcode: GatewayOpcode, body: JSON)] = []

    var isReconnectSent = false
    /// The code of the client's close frame, for the session.
    var clientCloseCode: UInt16?

    init(gateway: Gateway, loop: GatewayLoop, upgrade: GatewayUpgrade) {
        self.gateway = gateway
        self.loop = loop
        self.upgrade = upgrade
        isBatched = upgrade.query.isBatched
        isSecure = upgrade.isSecure
        isFromBotRun = upgrade.isFromBotRun
        asksForServerInfo = upgrade.query.asksForServerInfo
        isDeflated = upgrade.isDeflated
        parser = WebSocketFrameParser(deflate: isDeflated ? loop.deflate : nil)
        var limits = GatewayConnectionState.Limits()
        limits.heartbeatInterval = gateway.configuration.heartbeatInterval
        limits.identifyTimeout = gateway.configuration.identifyTimeout
        limits.payloads = gateway.configuration.payloadLimit()
        state = GatewayConnectionState(limits: limits, openedAt: .now())
        frames = OutboundFrames(
            compression: upgrade.query.compression.makeStream(), isBatched: isBatched, version: upgrade.query.version)
        backlog = Backlog(limit: gateway.configuration.unsentByteLimit)
    }

    // MARK: The channel's life

    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
        loop.counters.opened += 1
        GatewayUpgrade.prepare(context.channel)
        open()
        context.read()
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        ended()
        self.context = nil
    }

    func channelInactive(context: ChannelHandlerContext) {
        ended()
        context.fireChannelInactive()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        context.close(promise: nil)
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        switch event {
        case ChannelEvent.inputClosed: context.close(promise: nil)
        case is ChannelShouldQuiesceEvent: reconnect()
        default: context.fireUserInboundEventTriggered(event)
        }
    }

    /// The handshake's answer and HELLO, or a close for what the URL asked (protocol 7.1).
    private func open() {
        guard let upgrade else { return }
        frames.buffer = loop.takeBuffer()
        if let answer = upgrade.answer { frames.buffer.writeString(answer) }
        if let refusal = upgrade.query.refusal {
            close(WebSocketCloseCode(refusal))
            return
        }
        let interval = gateway.configuration.heartbeatInterval.nanoseconds / 1_000_000
        let batch = isBatched ? ",\"batch\":true" : ""
        let requests = upgrade.query.asksForRequests ? ",\"requests\":true" : ""
        let server = asksForServerInfo ? ",\"server\":".utf8 + gateway.configuration.serverInfo().encoded() : []
        let start = Array("{\"heartbeat_interval\":\(interval)\(batch)\(requests)".utf8)
        frames.append(.hello, body: start + server + [UInt8(ascii: "}")])
        flushSoon()
        watch()
    }

    private func ended() {
        if case .closed = ending { return }
        ending = .closed
        state.closed()
        loop.forget(self)
        loop.counters.closed += 1
        socket.closed()
        unparsed = nil
        heldBack = []
        whenTaken = nil
        frames.discard()
        runs = WaitingRuns()
        letGoOfSession()
    }

    func letGoOfSession() {
        let session = session
        self.session = nil
        session?.detach(closeCode: clientCloseCode)
    }

    func watch() {
        switch ending {
        case .none:
            guard let deadline = state.deadline.map({ min($0, tokenDeadline) }) else { return }
            loop.watch(self, until: backlog.isHoldingBack ? min(deadline, .now() + Self.lookInterval) : deadline)
        case .awaitingClose(let until), .whenSent(let until): loop.watch(self, until: until)
        case .closed: break
        }
    }

    /// Called by the loop when the deadline that was asked for may have passed.
    func deadlinePassed() {
        let now = NIODeadline.now()
        switch ending {
        case .none where hasTokenExpired: closeForExpiredToken()
        case .none where state.isOverdue(at: now):
            close(WebSocketCloseCode(.timedOut))
        case .awaitingClose(let until) where now >= until, .whenSent(let until) where now >= until:
            context?.close(promise: nil)
        default:
            if backlog.isHoldingBack { lookAtClient() }
            watch()
        }
    }

    private func lookAtClient() {
        let left = try? context?.channel.syncOptions?.getOption(.bufferedWritableBytes)
        backlog.look(unsent: unsent, left: left ?? 0)
        if backlog.isTooLong { flushSoon() }
    }

    // MARK: Closing

    /// Sends a close frame and waits a while for the client's. The session is let go at once.
    func close(_ code: WebSocketCloseCode) {
        guard case .none = ending else { return }
        loop.counters.closes[code.rawValue, default: 0] += 1
        state.closed()
        letGoOfSession()
        appendClose(code)
        ending = .awaitingClose(until: .now() + Self.closeTimeout)
        flushSoon()
        watch()
    }

    func appendClose(_ code: WebSocketCloseCode?) {
        var payload = ByteBuffer()
        if let code { payload.writeInteger(code.rawValue) }
        writeRuns()
        frames.append(.close, payload: payload)
    }

}
