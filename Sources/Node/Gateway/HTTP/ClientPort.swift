import FluxSecurity
import HummingbirdCore
import Logging
import NIOCore
import NIOHTTP1
import NIOHTTPTypes

/// Settings of the port for people and bots.
public struct ClientPortConfiguration: Sendable {
    /// Whose `X-Forwarded-For` is believed.
    public var trustedProxies = TrustedProxies.none
    /// With a context the port speaks TLS only. Its certificate can be replaced while the port is open.
    public var tls: TLSContext?
    /// Time-outs and bounds of HTTP.
    public var limits = HTTPConnectionState.Limits()
    /// Bytes of one header field; beyond, 431.
    public var headerFieldSize = 16 * 1024
    /// Bytes of all header fields of a request; beyond, 431.
    public var headerListSize = 32 * 1024
    /// Header fields of a request; beyond, 431.
    public var headerFieldCount = 100
    /// Whether a GET of this path gets 503 without reaching the router. Called on the connection's loop.
    package var shedsRead: @Sendable (String) -> Bool = { _ in false }
    /// Finds the requests that need no task. Called on the connection's loop.
    package var loopRequest: LoopRequest.Recognizer = { _, _, _ in nil }

    /// The protocols for `tls` to offer, the preferred one first.
    public static let applicationProtocols = ["h2", "http/1.1"]

    /// The one request whose `X-Forwarded-For` reaches the router as it came, so that the doctor can judge the proxies.
    package static let proxyProbePath = "/proxyz"

    /// A proxy has to let go of an idle connection first, or it sends a request into one that is being closed. Cloudflare keeps
    /// them longest, for 900 s.
    private static let proxyIdle = TimeAmount.seconds(920)

    public init() {}

    /// The limits of a connection from this address.
    func limits(for peer: SocketAddress?) -> HTTPConnectionState.Limits {
        var limits = limits
        if trustedProxies.isTrusted(ClientAddress(peer)) { limits.idle = max(limits.idle, Self.proxyIdle) }
        return limits
    }
}

extension HTTPServerBuilder {
    /// One port for REST and the gateway: requests go to the application's router, WebSocket upgrades on `/` and
    /// `/gateway` to `gateway`.
    public static func clientPort(
        gateway: Gateway, configuration: ClientPortConfiguration = ClientPortConfiguration()
    ) -> HTTPServerBuilder {
        HTTPServerBuilder { responder in
            ClientPort(gateway: gateway, configuration: configuration, responder: responder)
        }
    }
}

/// How hummingbird's server serves the client port: a connection has a task only while it speaks HTTP/1.1.
/// A WebSocket leaves hummingbird's hands, and over HTTP/2 each request for the router has a task of its own.
struct ClientPort: HTTPChannelHandler {
    typealias RouterChannel = NIOAsyncChannel<HTTPRequestPart, HTTPResponsePart>

    /// An accepted connection.
    struct Value: ServerChildChannelValue {
        let channel: any Channel
        /// The router's end of it, once there is an ordinary request; nil if there never was one.
        let router: EventLoopFuture<RouterChannel?>
    }

    let gateway: Gateway
    let configuration: ClientPortConfiguration
    let responder: Responder

    func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<Value> {
        channel.eventLoop.makeCompletedFuture {
            guard gateway.connections.admit(channel) else { throw ChannelError.ioOnClosedChannel }
            try channel.syncOptions?.setOption(.tcpOption(.tcp_nodelay), value: 1)
            try ReadBufferAllocator.install(on: channel)
            let pipeline = channel.pipeline.syncOperations
            if let tls = configuration.tls { try pipeline.addHandler(tls.makeHandler()) }
            let router = channel.eventLoop.makePromise(of: RouterChannel?.self)
            if configuration.tls == nil {
                try addHTTP1(to: channel, router: router)
            } else {
                try pipeline.addHandler(
                    ProtocolChoice { handshake in
                        if let handshake, handshake.applicationProtocol != "h2" {
                            return try addHTTP1(to: channel, router: router)
                        }
                        router.succeed(nil)
                        guard handshake != nil, let handler = HTTP2Handler(port: self, logger: logger) else {
                            throw ChannelError.ioOnClosedChannel
                        }
                        try pipeline.addHandler(handler)
                    })
            }
            return Value(channel: channel, router: router.futureResult)
        }
    }

    private func addHTTP1(to channel: any Channel, router: EventLoopPromise<RouterChannel?>) throws {
        let pipeline = channel.pipeline.syncOperations
        var limits = NIOHTTPDecoderLimitConfiguration()
        limits.maxHeaderFieldSize = configuration.headerFieldSize
        limits.maxHeaderListSize = configuration.headerListSize
        limits.maxHeaderFieldCount = configuration.headerFieldCount
        try pipeline.addHandler(HTTPResponseEncoder())
        try pipeline.addHandler(
            ByteToMessageHandler(HTTPRequestDecoder(leftOverBytesStrategy: .forwardBytes, limitConfiguration: limits)))
        try pipeline.addHandler(makeGuard(router: router, limits: configuration.limits(for: channel.remoteAddress)))
    }

    /// The handler in front of the router, for an HTTP/1.1 connection or an HTTP/2 stream.
    func makeGuard(router: EventLoopPromise<RouterChannel?>, limits: HTTPConnectionState.Limits)
        -> HTTPConnectionHandler
    {
        let triage = RequestTriage(
            trustedProxies: configuration.trustedProxies, shedsRead: configuration.shedsRead,
            loopRequest: configuration.loopRequest, gateway: gateway)
        return HTTPConnectionHandler(triage: triage, limits: limits, isSecure: configuration.tls != nil, router: router)
    }

    func handle(value: Value, logger: Logger) async {
        guard let channel = try? await value.router.get() else { return }
        await handleHTTP(asyncChannel: channel, logger: logger)
    }
}
