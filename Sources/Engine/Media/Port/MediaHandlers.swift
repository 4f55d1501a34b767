import NIOCore

/// Passes one UDP socket's datagrams to the port.
final class DatagramHandler: ChannelInboundHandler {
    typealias InboundIn = AddressedEnvelope<ByteBuffer>

    private let port: MediaPort
    private let socket: DatagramSocket
    private let number: Int

    init(port: MediaPort, socket: DatagramSocket, number: Int) {
        (self.port, self.socket, self.number) = (port, socket, number)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let envelope = Self.unwrapInboundIn(data)
        // NIO passes each datagram on before it reads the next, as long as vector reads are off.
        port.take(envelope.data, on: Path(socket: number, remote: envelope.remoteAddress)) {
            socket.ageOfLastDatagram()
        }
    }
}

/// Datagrams over TCP, each behind its length (RFC 4571).
struct StreamFraming: ByteToMessageDecoder {
    typealias InboundOut = ByteBuffer

    static func frame(_ datagram: ByteBuffer) -> ByteBuffer {
        var frame = ByteBufferAllocator().buffer(capacity: datagram.readableBytes + 2)
        frame.writeInteger(UInt16(clamping: datagram.readableBytes))
        frame.writeImmutableBuffer(datagram)
        return frame
    }

    func decode(context: ChannelHandlerContext, buffer: inout ByteBuffer) throws -> DecodingState {
        guard let length: UInt16 = buffer.peekInteger() else { return .needMoreData }
        guard length <= MediaLimits.datagramBytes else { throw ByteToMessageDecoderError.PayloadTooLargeError() }
        guard let datagram = buffer.readLengthPrefixedSlice(as: UInt16.self) else { return .needMoreData }
        context.fireChannelRead(Self.wrapInboundOut(datagram))
        return .continue
    }
}

/// Passes one TCP connection's datagrams to the port. The connection lasts as long as it belongs to a browser.
final class StreamHandler: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private let port: MediaPort
    private var path: Path?
    /// The worker that got the first datagram, which must show a password.
    private var worker: MediaWorker?
    private var isChecking = false
    private var review: Scheduled<Void>?

    init(port: MediaPort) { self.port = port }

    func channelActive(context: ChannelHandlerContext) {
        guard let remote = context.remoteAddress, port.allows(remote) else { return context.close(promise: nil) }
        path = port.open(context.channel, from: remote)
        scheduleReview(of: context.channel)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        // Until the first datagram is judged, another could claim the path at a second worker.
        guard let path, !isChecking else { return }
        let (isFirst, channel) = (worker == nil, context.channel)
        isChecking = isFirst
        let taker = port.take(Self.unwrapInboundIn(data), on: path) { 0 }
        guard isFirst else { return }
        guard let taker else { return channel.close(promise: nil) }
        worker = taker
        port.strangers.removeAll { $0 === channel }
        taker.loop.submit {}.hop(to: channel.eventLoop).assumeIsolated().whenComplete { _ in
            if self.port.knows(path) { self.isChecking = false } else { channel.close(promise: nil) }
        }
    }

    func channelInactive(context: ChannelHandlerContext) {
        if let path { port.close(context.channel, path: path, worker: worker) }
        path = nil
        review?.cancel()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }

    private func scheduleReview(of channel: any Channel) {
        review = channel.eventLoop.assumeIsolated().scheduleTask(in: .seconds(5)) {
            if self.path.map(self.port.knows) == true {
                self.scheduleReview(of: channel)
            } else {
                channel.close(promise: nil)
            }
        }
    }
}
