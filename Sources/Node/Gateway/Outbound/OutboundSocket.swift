import FluxSecurity
import Glibc
import NIOCore

/// The way of a connection's bytes to the network: straight into the socket where that keeps order, else the channel.
///
/// A connection whose channel has nothing queued is sent to with `send`, without the channel's queue, promise
/// and `iovec`. When the socket is full the rest goes to the channel, and until the channel reports that it is done
/// nothing else may be sent: that keeps the order. The first write always takes the channel, which may still hold the
/// end of an HTTP response.
struct OutboundSocket {
    enum Outcome {
        /// Everything is with the kernel.
        case sent
        /// A part at most; what is left in the buffer has to go through the channel, by way of `tls.context` if it is encrypted.
        case full
        /// Nothing: this connection's bytes have to go through the channel.
        case useChannel
        /// The connection is broken.
        case failed
    }

    /// Nil once the channel is closed, because the number may then belong to another connection. NIO closes a descriptor and
    /// fires `channelInactive`, which calls `closed()`, within one call on this loop. No turn ends within that call, so only a
    /// write's promise could send in between, and `channelHasSent` asks the channel first.
    private var descriptor: NIOBSDSocket.Handle?
    private var isFirstWrite = true
    private(set) var tls: (handler: TLSHandler, context: ChannelHandlerContext)?

    /// Bytes that the channel holds.
    private(set) var unsent = 0
    /// The size of their buffer, which stays in memory until the last of them is sent.
    private(set) var heldCapacity = 0

    /// Whether the channel holds bytes, so that nothing else may be sent.
    var isBusy: Bool { unsent > 0 }

    /// Sends what is readable in `buffer`, as far as the socket takes it.
    func send(_ buffer: inout ByteBuffer) -> Outcome {
        guard let descriptor else { return .useChannel }
        guard let tls else { return send(&buffer, to: descriptor) }
        guard var record = tls.handler.encryptForSocket(buffer, context: tls.context) else { return .useChannel }
        if send(&record, to: descriptor) == .sent { return .sent }
        // Also after a failure, so that the channel reads what the client sent last.
        buffer = record
        return .full
    }

    @inline(__always)
    private func send(_ buffer: inout ByteBuffer, to descriptor: NIOBSDSocket.Handle) -> Outcome {
        let count = buffer.readableBytes
        let sent = buffer.withUnsafeReadableBytes { bytes in
            sendWithoutWaiting(descriptor, bytes)
        }
        if sent == count {
            buffer.moveReaderIndex(forwardBy: sent)
            return .sent
        }
        if sent >= 0 {
            buffer.moveReaderIndex(forwardBy: sent)
            return .full
        }
        return errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR ? .full : .failed
    }

    /// The channel has been given these bytes, more than none.
    mutating func handedOver(_ bytes: ByteBuffer) {
        (unsent, heldCapacity) = (bytes.readableBytes, bytes.capacity)
    }

    /// The channel has passed on what it was given.
    mutating func channelHasSent(on context: ChannelHandlerContext, isSecure: Bool) {
        (unsent, heldCapacity) = (0, 0)
        guard isFirstWrite || descriptor != nil else { return }
        guard context.channel.isActive else { return closed() }
        guard exchange(&isFirstWrite, with: false) else { return }
        if isSecure {
            // The pipeline of an HTTP/2 stream has none.
            guard let found = try? context.pipeline.syncOperations.context(handlerType: TLSHandler.self),
                let handler = found.handler as? TLSHandler
            else { return }
            tls = (handler, found)
        }
        descriptor = try? context.pipeline.syncOperations.withUnsafeTransportIfAvailable(
            of: NIOBSDSocket.Handle.self, { $0 })
    }

    /// The channel is closed.
    mutating func closed() {
        (unsent, heldCapacity) = (0, 0)
        descriptor = nil
        tls = nil
    }

    private func sendWithoutWaiting(_ descriptor: NIOBSDSocket.Handle, _ bytes: UnsafeRawBufferPointer) -> Int {
        Glibc.send(descriptor, bytes.baseAddress, bytes.count, CInt(MSG_DONTWAIT) | CInt(MSG_NOSIGNAL))
    }
}
