import FluxOutgoing
import FluxSecurity
import NIOCore

/// Opens the onward connections of the ``LocalProxy``, through the user's proxy if there is one.
struct Dialer: Sendable {
    private let settings: ProxySettings
    private let notices: Notices
    private let tls: TLSContext

    init(settings: ProxySettings, notices: Notices) throws(TLSError) {
        self.settings = settings
        self.notices = notices
        tls = try TLSContext(TLSConfiguration(role: .client()))
    }

    /// A connection for requests. For `https` the certificate has been verified against the system's roots.
    func connect(to address: WebAddress) async throws -> Handshake {
        guard address.isSecure else { return try await open(address) }
        let connection = try await tunnel(to: address)
        try await connection.startTLS(tls, serverName: address.host)
        return connection
    }

    /// A connection for bytes that are encrypted already.
    func tunnel(to address: WebAddress) async throws -> Handshake {
        guard let proxy = settings.proxy(for: address.host, port: address.port) else {
            return try await open(address)
        }
        do {
            return try await proxy.tunnel(
                toHost: address.host, port: address.port, on: LocalProxy.loop, until: .now() + .minutes(2)
            ) { tls }
        } catch {
            notices.tell(.proxy, "your proxy \(proxy.host) did not connect to \(address.host): \(error)")
            throw error
        }
    }

    private func open(_ address: WebAddress) async throws -> Handshake {
        try await Handshake.open(host: address.host, port: address.port, on: LocalProxy.loop)
    }
}
