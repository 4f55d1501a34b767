import NIOConcurrencyHelpers
import NIOCore
import NIOHTTP1
import NIOPosix

/// The web server behind `t.serve`.
final class TestPages {
    /// The only private address that a plugin under test may fetch. It is not 127.0.0.1, where a real node has its admin port.
    static let host = "127.0.0.2"

    private let pages = NIOLockedValueBox<[String: String]>([:])
    private var listener: (any Channel)?

    /// Returns the page's URL.
    func serve(_ text: String, at path: String) async throws -> String {
        let path = path.hasPrefix("/") ? path : "/" + path
        pages.withLockedValue { $0[path] = text }
        if listener == nil {
            listener = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
                .childChannelInitializer { [pages] channel in
                    channel.eventLoop.makeCompletedFuture {
                        try channel.pipeline.syncOperations.configureHTTPServerPipeline()
                        try channel.pipeline.syncOperations.addHandler(Handler(pages: pages))
                    }
                }.bind(host: Self.host, port: 0).get()
        }
        return "http://\(Self.host):\(listener?.localAddress?.port ?? 0)\(path)"
    }

    func stop() { listener?.close(promise: nil) }

    private final class Handler: ChannelInboundHandler {
        typealias InboundIn = HTTPServerRequestPart
        typealias OutboundOut = HTTPServerResponsePart

        private let pages: NIOLockedValueBox<[String: String]>

        init(pages: NIOLockedValueBox<[String: String]>) { self.pages = pages }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            guard case .head(let request) = unwrapInboundIn(data) else { return }
            let page = pages.withLockedValue { $0[request.uri] ?? $0[String(request.uri.prefix { $0 != "?" })] }
            let head = HTTPResponseHead(
                version: .http1_1, status: page == nil ? .notFound : .ok,
                headers: ["Content-Type": "text/plain; charset=utf-8", "Connection": "close"])
            context.write(wrapOutboundOut(.head(head)), promise: nil)
            context.write(wrapOutboundOut(.body(.byteBuffer(ByteBuffer(string: page ?? "")))), promise: nil)
            context.writeAndFlush(wrapOutboundOut(.end(nil)), promise: nil)
        }
    }
}
