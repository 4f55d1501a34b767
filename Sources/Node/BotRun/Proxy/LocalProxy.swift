import FluxCore
import FluxOutgoing
import FluxSecurity
import NIOCore
import NIOHTTP1
import NIOPosix

/// The proxy of one run, on loopback. It serves only those who know its secret.
///
/// For Discord's hosts it ends TLS and passes the requests to the server. For other hosts it passes the bytes on, still encrypted.
/// Each connection has one onward connection, and ends with it.
final class LocalProxy: Sendable {
    /// All connections share one loop, so the two ends of a relay call each other directly.
    static let loop = MultiThreadedEventLoopGroup(numberOfThreads: 1).next()

    let secret = Hexadecimal.encode(SecureRandom.bytes(16))
    private let server: WebAddress
    private let tls: TLSContext
    private let dialer: Dialer
    private let notices: Notices

    /// - Parameter identity: the certificate for Discord's hosts.
    init(server: WebAddress, identity: TLSIdentity, settings: ProxySettings, notices: Notices) throws(TLSError) {
        var configuration = TLSConfiguration.server(identity: identity)
        configuration.applicationProtocols = ["http/1.1"]
        // A program that is busy starting may be slow.
        configuration.handshakeTimeout = .seconds(60)
        // A client that reads on one thread and writes on another can hang on a ticket (OpenSSL's issue 7967), as Python's websockets does.
        configuration.issuesTickets = false
        tls = try TLSContext(configuration)
        dialer = try Dialer(settings: settings, notices: notices)
        self.server = server
        self.notices = notices
    }

    /// Blocks. - Returns: the port.
    func listen() throws -> Int {
        try ServerBootstrap(group: Self.loop)
            .serverChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(AcceptBackoffHandler())
                }
            }
            .childChannelOption(.autoRead, value: false)
            .childChannelOption(.tcpOption(.tcp_nodelay), value: 1)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    let client = try Handshake(on: channel)
                    Task {
                        do { try await self.serve(client) } catch { channel.close(promise: nil) }
                    }
                }
            }
            .bind(host: "127.0.0.1", port: 0).wait().localAddress?.port ?? 0
    }

    private func serve(_ client: Handshake) async throws {
        let head = try await client.readHead()
        let request = ProxyRequest(head: String(buffer: head), secret: secret)
        let target: WebAddress?
        switch request {
        case .unauthorized:
            return try await refuse(
                client, "407 Proxy Authentication Required\r\nProxy-Authenticate: Basic realm=\"flux\"")
        case .malformed: return try await refuse(client, "400 Bad Request")
        case .preloaded: target = nil
        case .tunnel(let address), .forward(let address): target = DiscordHosts.contains(address.host) ? nil : address
        }

        let onward: Handshake
        do {
            switch (request, target) {
            case (_, nil): onward = try await connectToServer()
            case (.tunnel, let target?): onward = try await dialer.tunnel(to: target)
            case (_, let target?): onward = try await dialer.connect(to: target)
            }
        } catch {
            if request == .preloaded { throw error }
            return try await refuse(client, "502 Bad Gateway")
        }

        let relayed = Self.loop.submit {
            let pipeline = client.channel.pipeline.syncOperations
            var isForwarded = false
            switch request {
            case .tunnel: client.send(Array("HTTP/1.1 200 Connection Established\r\n\r\n".utf8))
            case .forward:
                client.unread(head)
                isForwarded = true
            default: break
            }
            if target == nil, !isForwarded {
                try pipeline.addHandlers(self.tls.makeHandler(), RejectionWatcher(self.notices))
            }
            if target == nil || isForwarded {
                let decoder = ByteToMessageHandler(HTTPRequestDecoder())
                let rewriter = RequestRewriter(to: target ?? self.server, isServer: target == nil, decoder: decoder)
                try pipeline.addHandlers(decoder, rewriter)
            }
            try Relay.join(client, onward)
        }
        relayed.whenFailure { _ in onward.channel.close(promise: nil) }
        try await relayed.get()
    }

    private func connectToServer() async throws -> Handshake {
        notices.suppress(.silence)
        do { return try await dialer.connect(to: server) } catch {
            notices.tell(.server, "cannot reach \(server.origin): \(ConnectionFailure.reason(of: error))")
            throw error
        }
    }

    private func refuse(_ client: Handshake, _ status: String) async throws {
        let response = "HTTP/1.1 \(status)\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"
        try await client.channel.writeAndFlush(ByteBuffer(string: response))
        try await client.channel.close()
    }
}

/// Tells the user of a program that does not accept the run's certificate.
private final class RejectionWatcher: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private let notices: Notices

    init(_ notices: Notices) { self.notices = notices }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        // Some programs send an alert, others just close.
        if case TLSError.handshakeFailed(let reason) = error {
            notices.tell(
                .certificate,
                "a TLS handshake with the program failed (\(reason)). If it rejects this run's certificate, it brings its "
                    + "own roots, as Rust programs may, and cannot be covered: point its library at the server."
            )
        }
        context.fireErrorCaught(error)
    }
}
