import NIOCore
import NIOEmbedded
import Testing

@testable import FluxSecurity

/// Mimics a breaking socket: inside a write it delivers its remaining data and closes.
private final class BreakingSocket: ChannelDuplexHandler {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer
    typealias OutboundIn = ByteBuffer

    /// The data that is read inside the next flush; nil as long as the socket is whole.
    var left: [[UInt8]]?

    func flush(context: ChannelHandlerContext) {
        if let left = left.take() {
            for bytes in left { context.fireChannelRead(wrapInboundOut(ByteBuffer(bytes: bytes))) }
            if !left.isEmpty { context.fireChannelReadComplete() }
            context.fireChannelInactive()
        }
        context.flush()
    }
}

/// Writes as soon as the handshake is done, as the links between nodes do.
private final class Greeter: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        context.fireUserInboundEventTriggered(event)
        if event is TLSHandshake { context.writeAndFlush(wrapOutboundOut(ByteBuffer(string: "hello")), promise: nil) }
    }
}

/// Inside a write the channel reads, closes and fails promises.
@Suite struct TLSReentryTests {
    private func pair() throws -> (EmbeddedPair, BreakingSocket) {
        let pair = try EmbeddedPair.trusting()
        let socket = BreakingSocket()
        try pair.server.channel.pipeline.syncOperations.addHandler(socket, position: .first)
        return (pair, socket)
    }

    @Test(arguments: [false, true])
    func whatIsReadInsideAWriteFollowsWhatWasReadBefore(greets: Bool) throws {
        let (pair, socket) = try pair()
        defer { pair.finish() }
        if greets { try pair.server.channel.pipeline.syncOperations.addHandler(Greeter()) }
        try pair.server.receive(try pair.client.takeOutput())
        try pair.client.receive(try pair.server.takeOutput())
        // The end of the handshake and the first bytes come together, more than OpenSSL is given at once.
        let bytes = SecureRandom.bytes(20_000)
        pair.client.send(Array(bytes[..<10_000]))
        let first = try pair.client.takeOutput()
        pair.client.send(Array(bytes[10_000...]))
        socket.left = [try pair.client.takeOutput()]
        try pair.server.receive(first)
        #expect(socket.left == nil)
        #expect(pair.server.recorder.received == bytes)
        #expect(pair.server.recorder.errors == [.truncated])
    }

    @Test func whoHearsThatAWriteFailedMayCloseAndWrite() throws {
        let pair = try EmbeddedPair.trusting()
        defer { pair.finish() }
        try pair.exchange()
        let channel = pair.server.channel
        var failures: [TLSError?] = []
        for _ in 0..<3 {
            let promise = channel.eventLoop.makePromise(of: Void.self)
            promise.futureResult.assumeIsolated().whenFailure { error in
                failures.append(error as? TLSError)
                channel.writeAndFlush(ByteBuffer(string: "again"), promise: nil)
                channel.close(promise: nil)
            }
            channel.write(ByteBuffer(string: "never flushed"), promise: promise)
        }
        pair.server.loseConnection()
        #expect(failures == [.truncated, .truncated, .truncated])
        #expect(pair.server.recorder.errors == [.truncated])
    }

    @Test func anAlertThatFindsTheConnectionBrokenIsNoSecondFailure() throws {
        let (pair, socket) = try pair()
        defer { pair.finish() }
        try pair.exchange()
        pair.client.send(Array("to be forged".utf8))
        var record = try pair.client.takeOutput()
        record[record.count - 1] ^= 1
        socket.left = []
        try pair.server.receive(record)
        #expect(socket.left == nil)
        guard case .protocolViolation = pair.server.recorder.errors.first, pair.server.recorder.errors.count == 1 else {
            Issue.record("\(pair.server.recorder.errors)")
            return
        }
    }
}
