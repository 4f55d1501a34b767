import FluxCore
import FluxOutgoing
import NIOCore
import NIOHTTP1

/// Addresses each request of a connection to another host, because a reverse proxy there chooses the site by `Host`.
/// After a WebSocket's upgrade it leaves the pipeline. Responses need no change.
final class RequestRewriter: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias InboundOut = ByteBuffer

    private let destination: WebAddress
    private let isServer: Bool
    /// Until its removal has begun.
    private weak var decoder: ByteToMessageHandler<HTTPRequestDecoder>?
    private var isChunked = false
    private var isUpgrade = false
    /// Of the first request, if that had a whole URL.
    private var origin: String?
    private var isRefusing = false

    /// - Parameter isServer: whether the destination is the Flux server.
    init(to destination: WebAddress, isServer: Bool, decoder: ByteToMessageHandler<HTTPRequestDecoder>) {
        self.destination = destination
        self.isServer = isServer
        self.decoder = decoder
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let pass = { (bytes: ByteBuffer) in context.fireChannelRead(self.wrapInboundOut(bytes)) }
        switch unwrapInboundIn(data) {
        case _ where isRefusing: break
        case .head(let head):
            // A client may reuse its connection to a proxy for another host, whose credentials must not reach this one.
            let asked = WebAddress(head.uri)?.origin
            origin = origin ?? asked
            isRefusing = asked != origin
            guard !isRefusing else { return context.close(promise: nil) }
            isChunked = head.headers.contains(name: "transfer-encoding")
            isUpgrade = head.headers.contains(name: "upgrade")
            pass(ByteBuffer(string: rewritten(head)))
        case .body(let bytes) where isChunked:
            guard bytes.readableBytes > 0 else { return }
            pass(ByteBuffer(string: String(bytes.readableBytes, radix: 16) + "\r\n"))
            pass(bytes)
            pass(ByteBuffer(string: "\r\n"))
        case .body(let bytes): pass(bytes)
        case .end:
            if isChunked { pass(ByteBuffer(string: "0\r\n\r\n")) }
            guard isUpgrade, let decoder else { return }
            self.decoder = nil
            // The decoder goes first, so that neither neighbour is ever given a type that it does not expect.
            let pipeline = context.pipeline.syncOperations
            pipeline.removeHandler(decoder).assumeIsolated().whenSuccess { pipeline.removeHandler(self, promise: nil) }
        }
    }

    private func rewritten(_ head: HTTPRequestHead) -> String {
        var (target, headers) = (head.uri, head.headers)
        if let whole = WebAddress(target) {
            target = whole.target
            // So that the client opens another connection for its next host.
            if !isUpgrade { headers.replaceOrAdd(name: "Connection", value: "close") }
        }
        headers.remove(name: "Proxy-Authorization")
        headers.remove(name: "Proxy-Connection")
        headers.replaceOrAdd(name: "Host", value: destination.hostField)
        if isServer { headers.replaceOrAdd(name: BotRun.header, value: "1") }
        let fields = headers.map { "\($0.name): \($0.value)\r\n" }.joined()
        return "\(head.method.rawValue) \(target) \(head.version)\r\n\(fields)\r\n"
    }
}
