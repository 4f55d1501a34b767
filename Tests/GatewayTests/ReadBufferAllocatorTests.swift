import NIOConcurrencyHelpers
import NIOCore
import NIOPosix
import Testing

@testable import FluxGateway

@Suite struct ReadBufferAllocatorTests {
    /// Keeps the buffers as they were read.
    private final class Collector: ChannelInboundHandler, Sendable {
        typealias InboundIn = ByteBuffer

        let buffers = NIOLockedValueBox<[ByteBuffer]>([])

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            buffers.withLockedValue { $0.append(unwrapInboundIn(data)) }
        }

        func channelReadComplete(context: ChannelHandlerContext) {
            let count = buffers.withLockedValue { $0.map(\.readableBytes).reduce(0, +) }
            if count == 100_000 { context.writeAndFlush(NIOAny(ByteBuffer(string: "all")), promise: nil) }
        }
    }

    @Test func aSocketKeepsOnlyItsTinyFirstBuffer() async throws {
        let (loop, collector) = (MultiThreadedEventLoopGroup.singleton.next(), Collector())
        let server = try await ServerBootstrap(group: loop).childChannelInitializer { channel in
            loop.makeCompletedFuture {
                try ReadBufferAllocator.install(on: channel)
                try channel.pipeline.syncOperations.addHandler(collector)
            }
        }.bind(host: "127.0.0.1", port: 0).get()
        defer { server.close(promise: nil) }
        let client = try await ClientBootstrap(group: loop).connect(to: #require(server.localAddress)) { channel in
            loop.makeCompletedFuture {
                try NIOAsyncChannel<ByteBuffer, ByteBuffer>(wrappingChannelSynchronously: channel)
            }
        }
        try await client.executeThenClose { inbound, outbound in
            try await outbound.write(ByteBuffer(repeating: 7, count: 100_000))
            for try await _ in inbound { break }
            var buffers = collector.buffers.withLockedValue { exchange(&$0, with: []) }
            let kept = buffers.indices.filter { buffers[$0].modifyIfUniquelyOwned { _ in } == nil }
            #expect(buffers.count > 2)
            #expect(kept.map { buffers[$0].capacity } == [16])
        }
    }

    @Test func readsGrowWithAFastSenderAndShrinkAfterIt() {
        var allocator = ReadBufferAllocator()
        func read(available: Int) -> ByteBuffer {
            let buffer = allocator.buffer(allocator: ByteBufferAllocator())
            _ = allocator.record(actualReadBytes: min(available, buffer.capacity))
            return buffer
        }
        let fast = (0..<5).map { _ in read(available: 1 << 20).capacity >> 10 }
        #expect(fast == [0, 8, 64, 256, 256])
        let slow = (0..<7).map { _ in read(available: 30).capacity >> 10 }
        #expect(slow == [256, 128, 64, 32, 16, 8, 8])
    }
}
