import FluxAPI
import FluxConfiguration
import FluxOutgoing
import NIOConcurrencyHelpers
import NIOCore
import NIOHTTP1
import NIOPosix

/// Port 80: answers ACME challenges and redirects everything else to HTTPS.
///
/// A connection gets one response and at most 10 s. Beyond 1,024 connections the oldest is closed, so that idle ones block no challenge.
package struct RedirectServer: Sendable {
    /// Returns the key authorization for a token, or nil.
    package typealias Challenges = @Sendable (_ token: String) async throws -> String?

    /// What a request's target asks for.
    enum Route: Equatable {
        case challenge(token: String)
        case redirect(String)

        /// The request never chooses the host of a redirect.
        init(target: String, origin: String) {
            let prefix = "/.well-known/acme-challenge/"
            if target.hasPrefix(prefix), case let token = target.dropFirst(prefix.count), ACMEAccount.isToken(token) {
                self = .challenge(token: String(token))
            } else {
                self = .redirect(origin + ((target.hasPrefix("/") ? WebAddress(origin + target)?.target : nil) ?? "/"))
            }
        }
    }

    private static let connectionLimit = 1_024
    private static let timeout = TimeAmount.seconds(10)

    private let channel: any Channel

    /// Returns when it listens.
    package init(
        on endpoint: Endpoint, origin: String, group: any EventLoopGroup, challenges: @escaping Challenges
    ) async throws(CommandFailure) {
        let open = NIOLockedValueBox<[any Channel]>([])
        let bootstrap = ServerBootstrap(group: group)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .serverChannelOption(.backlog, value: Int32(Self.connectionLimit))
            .childChannelInitializer { channel in
                Self.limit(channel, among: open)
                return channel.eventLoop.makeCompletedFuture {
                    var limits = NIOHTTPDecoderLimitConfiguration()
                    limits.maxHeaderFieldSize = 16 << 10
                    limits.maxHeaderListSize = 32 << 10
                    try channel.pipeline.syncOperations.addHandlers(
                        HTTPResponseEncoder(), ByteToMessageHandler(HTTPRequestDecoder(limitConfiguration: limits)),
                        Handler(origin: origin, challenges: challenges))
                }
            }
        do {
            channel = try await bootstrap.bind(host: endpoint.bindable.host, port: endpoint.port).get()
        } catch {
            throw CommandFailure(listeningOn: "tls.http_listen \(endpoint)", error)
        }
    }

    package func stop() async { try? await channel.close() }

    private static func limit(_ channel: any Channel, among open: NIOLockedValueBox<[any Channel]>) {
        let oldest: (any Channel)? = open.withLockedValue {
            $0.append(channel)
            return $0.count > connectionLimit ? $0.removeFirst() : nil
        }
        oldest?.close(promise: nil)
        let timer = channel.eventLoop.scheduleTask(in: timeout) { channel.close(promise: nil) }
        channel.closeFuture.whenComplete { _ in
            timer.cancel()
            open.withLockedValue { $0.removeAll { $0 === channel } }
        }
    }

    private final class Handler: ChannelInboundHandler {
        typealias InboundIn = HTTPServerRequestPart

        private let origin: String
        private let challenges: Challenges
        private var head: HTTPRequestHead?
        private var hasResponded = false

        init(origin: String, challenges: @escaping Challenges) {
            self.origin = origin
            self.challenges = challenges
        }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            let part = unwrapInboundIn(data)
            if case .head(let head) = part { self.head = head }
            // Closing with an unread body would reset the connection and lose the response.
            guard case .end = part, let head, !hasResponded else { return }
            hasResponded = true
            let (channel, method) = (context.channel, head.method)
            switch Route(target: head.uri, origin: origin) {
            case .redirect(let url):
                let isRead = method == .GET || method == .HEAD
                RedirectServer.respond(isRead ? .movedPermanently : .permanentRedirect, ["Location": url], on: channel)
            case .challenge where method != .GET:
                RedirectServer.respond(.methodNotAllowed, ["Allow": "GET"], on: channel)
            case .challenge(let token):
                Task { [challenges] in
                    do {
                        let text = try await challenges(token)
                        RedirectServer.respond(
                            text == nil ? .notFound : .ok, ["Content-Type": "text/plain"], text ?? "", on: channel)
                    } catch {
                        RedirectServer.respond(.serviceUnavailable, [:], on: channel)
                    }
                }
            }
        }

        func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }
    }

    private static func respond(
        _ status: HTTPResponseStatus, _ headers: HTTPHeaders, _ body: String = "", on channel: any Channel
    ) {
        var head = HTTPResponseHead(version: .http1_1, status: status, headers: headers)
        head.headers.add(contentsOf: [("Content-Length", "\(body.utf8.count)"), ("Connection", "close")])
        channel.write(HTTPServerResponsePart.head(head), promise: nil)
        channel.write(HTTPServerResponsePart.body(.byteBuffer(ByteBuffer(string: body))), promise: nil)
        channel.writeAndFlush(HTTPServerResponsePart.end(nil)).whenComplete { _ in channel.close(promise: nil) }
    }
}
