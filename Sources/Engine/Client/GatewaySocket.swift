import FluxSecurity
import Foundation
import NIOCore
import NIOHTTP1
import NIOPosix
import NIOWebSocket

/// Opens WebSockets to one gateway.
struct GatewaySocket: Sendable {
    typealias Connection = NIOAsyncChannel<WebSocketFrame, WebSocketFrame>
    typealias Tunnel = @Sendable (String, Int) async throws -> (any Channel)?

    /// The largest payload that is read. A READY of a large community is below it.
    private static let payloadLimit = 64 << 20
    private static let timeout = TimeAmount.seconds(15)

    private let host: String
    private let port: Int
    private let tls: TLSContext?

    init(url: String, authoritiesPEM: [UInt8]?) throws {
        guard let url = URL(string: url), let host = url.host, let scheme = url.scheme?.lowercased(),
            ["ws", "wss", "http", "https"].contains(scheme), (1...65_535).contains(url.port ?? 1)
        else { throw GatewayError.invalidURL }
        let isSecure = ["wss", "https"].contains(scheme)
        self.host = host
        port = url.port ?? (isSecure ? 443 : 80)
        tls = isSecure ? try TLSContext(TLSConfiguration(role: .client(authoritiesPEM: authoritiesPEM))) : nil
    }

    func open(through tunnel: Tunnel?) async throws -> Connection {
        if let channel = try await tunnel?(host, port) {
            return try await channel.eventLoop.submit { try upgrade(channel) }.flatMap { $0 }.get()
        }
        return try await ClientBootstrap(group: .singletonMultiThreadedEventLoopGroup).connect(host: host, port: port) {
            channel in
            channel.eventLoop.makeCompletedFuture { try upgrade(channel) }
        }.get()
    }

    private func upgrade(_ channel: any Channel) throws -> EventLoopFuture<Connection> {
        if let tls { try channel.pipeline.syncOperations.addHandler(tls.makeHandler(serverName: host)) }
        let upgrader = NIOTypedWebSocketClientUpgrader<Connection>(maxFrameSize: Self.payloadLimit) { channel, _ in
            channel.eventLoop.makeCompletedFuture {
                try channel.pipeline.syncOperations.addHandler(
                    NIOWebSocketFrameAggregator(
                        minNonFinalFragmentSize: 0, maxAccumulatedFrameCount: 1 << 16,
                        maxAccumulatedFrameSize: Self.payloadLimit))
                return try Connection(wrappingChannelSynchronously: channel)
            }
        }
        let request = HTTPRequestHead(
            version: .http1_1, method: .GET, uri: "/?v=10&encoding=json",
            headers: ["Host": "\(host.contains(":") ? "[\(host)]" : host):\(port)", "Content-Length": "0"])
        var configuration = NIOUpgradableHTTPClientPipelineConfiguration<Connection>(
            upgradeConfiguration: .init(upgradeRequestHead: request, upgraders: [upgrader]) {
                $0.eventLoop.makeFailedFuture(GatewayError.unreachable("the server opens no WebSocket"))
            })
        // HELLO may arrive in one piece with the answer to the upgrade.
        configuration.leftOverBytesStrategy = .forwardBytes
        let timeout = channel.eventLoop.scheduleTask(in: Self.timeout) { channel.close(promise: nil) }
        return try channel.pipeline.syncOperations.configureUpgradableHTTPClientPipeline(configuration: configuration)
            .always {
                timeout.cancel()
                if case .failure = $0 { channel.close(promise: nil) }
            }
    }
}
