import FluxCore
import FluxFuzzing
import FluxSecurity
import NIOCore
import NIOEmbedded
import Testing

@testable import FluxCluster

/// A write may do more than write. Within it a socket whose peer is gone is read to its end and closed, and the promises of writes fail,
/// upon which their owners write again or close. The loop's turn and the TLS handler have to stand all of that.
@Suite struct ReentrantWriteTests {
    /// Stands for the socket: within writes and flushes it delivers what it still has from the peer, closes, or fails them.
    private final class MoodySocket: ChannelDuplexHandler {
        typealias InboundIn = ByteBuffer
        typealias InboundOut = ByteBuffer
        typealias OutboundIn = ByteBuffer

        private var random: SeededGenerator
        private var unread = CircularBuffer<ByteBuffer>()
        private var isBroken = false
        private var depth = 0
        /// Well-behaved until the handshake is done.
        var isMoody = false

        init(_ random: SeededGenerator) { self.random = random }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            unread.append(unwrapInboundIn(data))
            if !isMoody || Int.random(in: 0..<3, using: &random) > 0 { deliver(context) }
        }

        private func deliver(_ context: ChannelHandlerContext) {
            while let bytes = unread.popFirst() { context.fireChannelRead(wrapInboundOut(bytes)) }
            context.fireChannelReadComplete()
        }

        func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
            misbehave(context)
            if isBroken {
                promise?.fail(ChannelError.ioOnClosedChannel)
            } else {
                context.write(data, promise: promise)
            }
        }

        func flush(context: ChannelHandlerContext) {
            misbehave(context)
            context.flush()
        }

        private func misbehave(_ context: ChannelHandlerContext) {
            guard isMoody, depth < 3 else { return }
            depth += 1
            defer { depth -= 1 }
            switch Int.random(in: 0..<40, using: &random) {
            case 0..<12: deliver(context)
            case 12: isBroken = true
            case 13:
                deliver(context)
                context.close(promise: nil)
            default: break
            }
        }
    }

    /// Answers what it reads when the loop's turn ends, as a gateway does.
    private final class Answerer: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer
        typealias OutboundOut = ByteBuffer

        private let mesh: LoopMesh
        private var random: SeededGenerator
        private(set) var received: [UInt8] = []
        private(set) var isOpen = false

        init(_ mesh: LoopMesh, _ random: SeededGenerator) {
            self.mesh = mesh
            self.random = random
        }

        func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
            if event is TLSHandshake { isOpen = true }
        }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            received += unwrapInboundIn(data).readableBytesView
            answerSoon(context)
        }

        func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }

        private func answerSoon(_ context: ChannelHandlerContext) {
            mesh.atEndOfTurn(Bool.random(using: &random) ? .flush : .relay) { self.answer(context) }
        }

        private func answer(_ context: ChannelHandlerContext) {
            guard context.channel.isActive else { return }
            let bytes = ByteBuffer(repeating: 7, count: Int.random(in: 1...40_000, using: &random))
            let promise = context.eventLoop.makePromise(of: Void.self)
            promise.futureResult.assumeIsolated().whenFailure { _ in
                switch Int.random(in: 0..<3, using: &self.random) {
                case 0: context.close(promise: nil)
                case 1: self.answerSoon(context)
                default: context.writeAndFlush(self.wrapOutboundOut(ByteBuffer(bytes: [1])), promise: nil)
                }
            }
            context.writeAndFlush(wrapOutboundOut(bytes), promise: promise)
        }
    }

    /// Both ends of a connection, of which only the server's is moody.
    private struct Pair {
        let server: EmbeddedChannel
        let client: EmbeddedChannel
        let socket: MoodySocket
        let answerer: Answerer
        var sent: [UInt8] = []

        init(_ certificates: Certificates, _ mesh: LoopMesh, _ loop: EmbeddedEventLoop, _ random: inout SeededGenerator)
            throws
        {
            socket = MoodySocket(SeededGenerator(seed: random.next()))
            answerer = Answerer(mesh, SeededGenerator(seed: random.next()))
            server = EmbeddedChannel(loop: loop)
            client = EmbeddedChannel(loop: loop)
            try server.pipeline.syncOperations.addHandlers(
                [socket, try certificates.server.makeHandler(), answerer])
            try client.pipeline.syncOperations.addHandler(try certificates.client.makeHandler(serverName: "localhost"))
            for channel in [server, client] {
                channel.connect(to: try SocketAddress(ipAddress: "127.0.0.1", port: 1), promise: nil)
            }
        }

        /// Carries what each has sent to the other, as long as there is something.
        func exchange() {
            var isBusy = true
            while isBusy {
                isBusy = false
                for (from, to) in [(client, server), (server, client)] {
                    while let bytes = try? from.readOutbound(as: ByteBuffer.self) {
                        isBusy = true
                        if to.isActive { _ = try? to.writeInbound(bytes) }
                    }
                }
            }
        }
    }

    private struct Certificates {
        let server: TLSContext
        let client: TLSContext

        init() throws {
            let now = Timestamp.now()
            let (from, until) = (now.adding(seconds: -60), now.adding(seconds: 3600))
            let authority = try CertificateAuthority.generate(commonName: "test", validFrom: from, validUntil: until)
            let identity = try authority.issue(
                CertificateAuthority.Request(
                    commonName: "localhost", hostNames: ["localhost"], validFrom: from, validUntil: until))
            server = try TLSContext(.server(identity: identity))
            client = try TLSContext(
                TLSConfiguration(role: .client(authoritiesPEM: authority.identity.certificateChainPEM)))
        }
    }

    @Test func whateverHappensWithinAWriteTheTurnGoesOnAndBytesKeepTheirOrder() throws {
        let certificates = try Certificates()
        // An embedded loop runs on this thread, which later tests share. Their work must not wait for its turn.
        defer { LoopMesh.current.currentValue = nil }
        var (ended, whole) = (0, 0)
        for seed in FuzzBudget.seeds(150, full: 5_000) {
            var random = SeededGenerator(seed: seed)
            let loop = EmbeddedEventLoop()
            let mesh = LoopMesh(group: loop)
            loop.run()
            var pairs = try (0..<4).map { _ in try Pair(certificates, mesh, loop, &random) }
            for pair in pairs {
                pair.exchange()
                #expect(pair.answerer.isOpen)
                pair.socket.isMoody = true
            }
            for _ in 0..<30 {
                for index in pairs.indices where Bool.random(using: &random) {
                    let bytes = (0..<Int.random(in: 1...300, using: &random)).map { _ in
                        UInt8.random(in: 0...255, using: &random)
                    }
                    pairs[index].sent += bytes
                    pairs[index].client.writeAndFlush(ByteBuffer(bytes: bytes), promise: nil)
                    pairs[index].exchange()
                }
                loop.run()
                for pair in pairs { pair.exchange() }
            }
            var hasEnded = false
            mesh.atEndOfTurn { hasEnded = true }
            loop.run()
            #expect(hasEnded, "seed \(seed): a later turn ends, too")
            for pair in pairs {
                #expect(pair.sent.starts(with: pair.answerer.received), "seed \(seed)")
                if pair.server.isActive { whole += 1 } else { ended += 1 }
                _ = try? pair.client.finish(acceptAlreadyClosed: true)
                _ = try? pair.server.finish(acceptAlreadyClosed: true)
            }
            loop.run()
        }
        #expect(ended > 0 && whole > 0)
    }
}
