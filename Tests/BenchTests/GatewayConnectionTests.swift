import Glibc
import NIOCore
import NIOPosix
import Testing

@testable import flux_bench

@Suite struct GatewayConnectionTests {
    /// Answers the first message, after its server has sent another one and died.
    private final class Client: GatewayConnection.Delegate {
        let server: Int32
        let ended: EventLoopPromise<[[UInt8]]>
        private var messages: [[UInt8]] = []

        init(server: Int32, ended: EventLoopPromise<[[UInt8]]>) { (self.server, self.ended) = (server, ended) }

        func connection(_ connection: GatewayConnection, received message: UnsafeRawBufferPointer) {
            messages.append(Array(message))
            guard messages.count == 1 else { return }
            write(server, [0x81, 1, 2] as [UInt8], 3)
            close(server)
            connection.put([0])
            connection.flush()
        }

        func connection(_ connection: GatewayConnection, broke rule: String) { Issue.record("\(rule)") }
        func connectionEnded(_ connection: GatewayConnection, closeCode: Int?) { ended.succeed(messages) }
    }

    @Test func aFailedWriteRepeatsNoMessage() async throws {
        var pair: [Int32] = [0, 0]
        try #require(socketpair(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0, &pair) == 0)
        let (server, target) = (pair[1], try Target("http://127.0.0.1"))
        let head = "HTTP/1.1 101 Switching Protocols\r\nSec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n\r\n"
        let bytes = Array(head.utf8) + [0x81, 1, 1]
        try #require(write(server, bytes, bytes.count) == bytes.count)
        let loop = MultiThreadedEventLoopGroup.singleton.any()
        let ended = loop.makePromise(of: [[UInt8]].self)
        _ = try await ClientBootstrap(group: loop).channelInitializer { channel in
            let client = Client(server: server, ended: ended)
            // The connection does not keep its delegate.
            ended.futureResult.assumeIsolated().whenComplete { _ in withExtendedLifetime(client) {} }
            return loop.makeCompletedFuture {
                try channel.pipeline.syncOperations.addHandler(
                    GatewayConnection(to: target, WireMode(), mask: 1, delegate: client))
            }
        }.withConnectedSocket(pair[0]).get()
        #expect(try await ended.futureResult.get() == [[1]])
    }
}
