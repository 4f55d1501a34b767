import FluxOutgoing
import NIOCore

/// Writes what one connection reads to another. It reads on only when that is sent, so it holds one read at most.
final class Relay: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private let other: any Channel
    private var lastWrite: EventLoopFuture<Void>

    /// Relays both ways until either connection ends. On the loop of both.
    static func join(_ first: Handshake, _ second: Handshake) throws {
        guard first.channel.isActive, second.channel.isActive else { throw ChannelError.ioOnClosedChannel }
        try first.channel.pipeline.syncOperations.addHandler(Relay(to: second.channel))
        try second.channel.pipeline.syncOperations.addHandler(Relay(to: first.channel))
        first.finish()
        second.finish()
    }

    private init(to other: any Channel) {
        self.other = other
        lastWrite = other.eventLoop.makeSucceededVoidFuture()
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) { lastWrite = other.write(unwrapInboundIn(data)) }

    func channelReadComplete(context: ChannelHandlerContext) {
        other.flush()
        lastWrite.whenSuccess { [channel = context.channel] in channel.read() }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }

    func handlerRemoved(context: ChannelHandlerContext) {
        other.flush()
        lastWrite.whenComplete { [other] _ in other.close(promise: nil) }
    }
}
