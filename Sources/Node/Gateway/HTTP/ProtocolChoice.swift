import FluxSecurity
import NIOCore

/// Waits for the TLS handshake, which says whether a connection speaks HTTP/1.1 or HTTP/2. No plain byte comes before it.
final class ProtocolChoice: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = ByteBuffer

    private var chosen: ((TLSHandshake?) throws -> Void)?

    /// - Parameter chosen: completes the pipeline. It is called once, with nil if the connection ends without a handshake.
    init(chosen: @escaping (TLSHandshake?) throws -> Void) { self.chosen = chosen }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if event is ChannelShouldQuiesceEvent { context.close(promise: nil) }
        guard let handshake = event as? TLSHandshake, let chosen = chosen.take() else { return }
        let channel = context.channel
        context.pipeline.syncOperations.removeHandler(self, promise: nil)
        do { try chosen(handshake) } catch { channel.close(promise: nil) }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }

    func handlerRemoved(context: ChannelHandlerContext) { try? chosen.take()?(nil) }
}
