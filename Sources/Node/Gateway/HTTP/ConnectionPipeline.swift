import NIOCore
import NIOHTTP1
import NIOHTTPTypesHTTP1

/// The handlers around an ``HTTPConnectionHandler``: it adds the router's or the gateway's, and feeds the router's.
///
/// It holds no state, so NIO may enter the connection again during any of its calls.
struct ConnectionPipeline {
    private static let smallPart = 4 << 10

    /// That of the connection's handler.
    let context: ChannelHandlerContext

    /// Builds the router's half of the pipeline. Nil if the channel takes no more handlers.
    func addRouter(isSecure: Bool) -> ClientPort.RouterChannel? {
        do {
            try context.pipeline.syncOperations.addHandler(HTTP1ToHTTPServerCodec(secure: isSecure))
            return try ClientPort.RouterChannel(
                wrappingChannelSynchronously: context.channel, configuration: .init(isOutboundHalfClosureEnabled: true))
        } catch {
            return nil
        }
    }

    func passToRouter(_ part: HTTPServerRequestPart) { context.fireChannelRead(NIOAny(part)) }

    /// The router's channel stops reading at ten waiting parts, whatever their size. So a body begins with small parts, and one
    /// that nobody reads yet stays in the socket (I8).
    func passToRouter(body: ByteBuffer, at offset: Int) {
        var rest = body
        for _ in stride(from: offset, to: 64 << 10, by: Self.smallPart) where rest.readableBytes > Self.smallPart {
            if let part = rest.readSlice(length: Self.smallPart) { passToRouter(.body(part)) }
        }
        passToRouter(.body(rest))
    }

    /// Takes the HTTP codec out, and puts the gateway's handler in front of the connection's. Returns whether that was possible.
    func replaceCodec(with gateway: some ChannelHandler) -> Bool {
        let pipeline = context.pipeline.syncOperations
        do {
            // The encoder goes first, so that the gateway's bytes meet nothing on their way out; the decoder hands what
            // it has already read of the WebSocket to the next handler, which is the gateway's from here on.
            let encoder = try pipeline.handler(type: HTTPResponseEncoder.self)
            let decoder = try pipeline.handler(type: ByteToMessageHandler<HTTPRequestDecoder>.self)
            pipeline.removeHandler(encoder, promise: nil)
            try pipeline.addHandler(gateway, position: .before(context.handler))
            pipeline.removeHandler(decoder, promise: nil)
            return true
        } catch {
            return false
        }
    }
}
