import Glibc
import NIOCore

/// Sits right at the socket, below TLS, and does to it what a client does that does not mean to end its connection well. Add it as the
/// first handler. To be used on its event loop.
final class SocketEnd: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private var context: ChannelHandlerContext?

    func handlerAdded(context: ChannelHandlerContext) { self.context = context }
    func handlerRemoved(context: ChannelHandlerContext) { self.context = nil }

    /// The connection is gone, with a reset and without a goodbye: a killed program, a phone that has lost its network.
    func reset() {
        guard let context else { return }
        let socket = context.channel as? any SocketOptionProvider
        let bound = NIOLoopBound(context, eventLoop: context.eventLoop)
        guard let isSet = socket?.setSoLinger(linger(l_onoff: 1, l_linger: 0)) else {
            return context.close(promise: nil)
        }
        isSet.whenComplete { _ in bound.value.close(promise: nil) }
    }

    /// Nothing more is sent; what comes is read on.
    func endOutput() { context?.close(mode: .output, promise: nil) }

    /// Reads, or leaves what comes with the system until nothing more fits in.
    func reads(_ isReading: Bool) {
        context?.channel.setOption(.autoRead, value: isReading).whenFailure { _ in }
    }
}
