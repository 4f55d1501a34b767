import FluxSecurity
import NIOCore
import NIOPosix

/// A connection before it is relayed or speaks another protocol: it is read piece by piece. A step that takes too long or reads too much closes it.
package struct Handshake: Sendable {
    package static let timeout = TimeAmount.seconds(30)

    package let channel: any NIOCore.Channel
    private let reader: NIOLoopBound<StepReader>

    /// On the loop of a channel without auto-read.
    package init(on channel: any NIOCore.Channel) throws {
        self.channel = channel
        reader = NIOLoopBound(StepReader(), eventLoop: channel.eventLoop)
        try channel.pipeline.syncOperations.addHandler(reader.value)
    }

    /// Connects to a server.
    package static func open(
        host: String, port: Int, on loop: any EventLoop, timeout: TimeAmount = Handshake.timeout
    ) async throws -> Handshake {
        try await ClientBootstrap(group: loop)
            .resolver(HostResolver(host: host, port: port, on: loop))
            .connectTimeout(timeout)
            .channelOption(.autoRead, value: false)
            .channelOption(.tcpOption(.tcp_nodelay), value: 1)
            .connect(host: host, port: port) { channel in
                channel.eventLoop.makeCompletedFuture { try Handshake(on: channel) }
            }
    }

    package func close() { channel.close(promise: nil) }

    package func send(_ bytes: [UInt8]) { channel.writeAndFlush(ByteBuffer(bytes: bytes), promise: nil) }

    package func read(_ count: Int) async throws -> [UInt8] {
        Array(buffer: try await wait { $0.buffer.readSlice(length: count) })
    }

    /// An HTTP head with its empty line.
    package func readHead() async throws -> ByteBuffer {
        try await wait { reader in
            let view = reader.buffer.readableBytesView
            return view.firstRange(of: "\r\n\r\n".utf8).flatMap {
                reader.buffer.readSlice(length: $0.upperBound - view.startIndex)
            }
        }
    }

    /// Returns when the peer's certificate has been verified.
    package func startTLS(_ context: TLSContext, serverName: String) async throws {
        try await channel.eventLoop.submit {
            reader.value.isSecure = false
            try channel.pipeline.syncOperations.addHandler(
                context.makeHandler(serverName: serverName), position: .before(reader.value))
        }.get()
        _ = try await wait { $0.isSecure ? ByteBuffer() : nil }
    }

    /// Puts bytes back before those that are unread. On the loop.
    package func unread(_ bytes: ByteBuffer) {
        var joined = bytes
        joined.writeImmutableBuffer(reader.value.buffer)
        reader.value.buffer = joined
    }

    /// Passes what is unread to the handlers that were added meanwhile, and leaves the connection to them. On the loop.
    package func finish() { channel.pipeline.syncOperations.removeHandler(reader.value, promise: nil) }

    private func wait(for take: @escaping @Sendable (StepReader) -> ByteBuffer?) async throws -> ByteBuffer {
        let timeout = channel.eventLoop.scheduleTask(in: Self.timeout) { reader.value.fail(Interruption("timed out")) }
        defer { timeout.cancel() }
        return try await channel.eventLoop.flatSubmit {
            let promise = channel.eventLoop.makePromise(of: ByteBuffer.self)
            reader.value.wait(for: take, promise)
            return promise.futureResult
        }.get()
    }
}

private struct Interruption: Error, CustomStringConvertible {
    let description: String

    init(_ description: String) { self.description = description }
}

private final class StepReader: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer

    /// Bytes beyond which nothing more is read for one step.
    private static let limit = 64 << 10

    var buffer = ByteBuffer()
    var isSecure = false
    private var context: ChannelHandlerContext?
    private var waiting: (take: (StepReader) -> ByteBuffer?, promise: EventLoopPromise<ByteBuffer>)?
    private var failure: (any Error)?

    func wait(for take: @escaping (StepReader) -> ByteBuffer?, _ promise: EventLoopPromise<ByteBuffer>) {
        waiting = (take, promise)
        advance()
    }

    func fail(_ error: any Error) {
        failure = failure ?? error
        advance()
        context?.close(promise: nil)
    }

    func handlerAdded(context: ChannelHandlerContext) { self.context = context }

    func handlerRemoved(context: ChannelHandlerContext) {
        self.context = nil
        fail(Interruption("the connection was closed"))
    }

    func removeHandler(context: ChannelHandlerContext, removalToken: ChannelHandlerContext.RemovalToken) {
        if buffer.readableBytes > 0 { context.fireChannelRead(wrapInboundOut(buffer)) }
        context.fireChannelReadComplete()
        context.leavePipeline(removalToken: removalToken)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        buffer.writeImmutableBuffer(unwrapInboundIn(data))
    }

    func channelReadComplete(context: ChannelHandlerContext) { advance() }

    func channelActive(context: ChannelHandlerContext) { advance() }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if event is TLSHandshake { isSecure = true }
        advance()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { fail(error) }

    private func advance() {
        guard let (take, promise) = waiting else { return }
        if let bytes = take(self) {
            waiting = nil
            promise.succeed(bytes)
        } else if let failure {
            waiting = nil
            promise.fail(failure)
        } else if buffer.readableBytes > Self.limit {
            fail(Interruption("the head is too long"))
        } else {
            context?.read()
        }
    }
}
