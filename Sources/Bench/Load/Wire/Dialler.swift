import FluxSecurity
import Foundation
import NIOCore
import NIOPosix

/// Makes connections to nodes, over TLS where their URL says so.
struct Dialler: Sendable {
    /// Linux's `IP_BIND_ADDRESS_NO_PORT`, which leaves the choice of the port to `connect`.
    private static let bindAddressOnly = NIOBSDSocket.Option(rawValue: 24)

    private let tls: TLSContext?
    /// The local address of the connections; nil lets the system choose.
    var source: SocketAddress?

    /// For plain connections only.
    init() { tls = nil }

    /// For both. - Parameter authority: a PEM file with the certificate that those of the nodes lead to; nil: the system's.
    init(authority: String?) throws(RunFailure) {
        var certificates: [UInt8]?
        if let authority {
            guard let data = FileManager.default.contents(atPath: authority) else {
                throw RunFailure("\(authority): cannot be read")
            }
            certificates = Array(data)
        }
        do throws(TLSError) {
            tls = try TLSContext(TLSConfiguration(role: .client(authoritiesPEM: certificates)))
        } catch {
            throw RunFailure("\(authority ?? "the system's authorities"): \(error)")
        }
    }

    /// Connects. - Parameter prepare: adds handlers behind that of TLS, on the event loop.
    func connect(
        to target: Target, on eventLoop: any EventLoop, _ prepare: @escaping @Sendable (any Channel) throws -> Void
    ) -> EventLoopFuture<any Channel> {
        var bootstrap = ClientBootstrap(group: eventLoop)
            .connectTimeout(.seconds(5))
            .channelOption(.tcpOption(.tcp_nodelay), value: 1)
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    if target.isSecured {
                        guard let tls else { throw RunFailure("\(target): no TLS was prepared") }
                        try channel.pipeline.syncOperations.addHandler(tls.makeHandler(serverName: target.host))
                    }
                    try prepare(channel)
                }
            }
        if let source {
            bootstrap = bootstrap.channelOption(.ipOption(Self.bindAddressOnly), value: 1).bind(to: source)
        }
        // The resolver costs a thread's work for each connection, even for a number.
        if let address = try? SocketAddress(ipAddress: target.host, port: target.port) {
            return bootstrap.connect(to: address)
        }
        return bootstrap.connect(host: target.host, port: target.port)
    }
}
