import FluxAPI
import FluxSecurity
import Foundation
import NIOCore
import NIOPosix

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
        guard address.isSecure else { return try await open(address.host, address.port) }
        let connection = try await tunnel(to: address)
        try await connection.startTLS(tls, serverName: address.host)
        return connection
    }

    /// A connection for bytes that are encrypted already.
    func tunnel(to address: WebAddress) async throws -> Handshake {
        guard let proxy = settings.proxy(for: address.host, port: address.port) else {
            return try await open(address.host, address.port)
        }
        var opened: Handshake?
        do {
            let connection = try await open(proxy.host, proxy.port)
            opened = connection
            if proxy.kind == .https { try await connection.startTLS(tls, serverName: proxy.host) }
            if proxy.kind == .socks5 {
                try await askSOCKS(proxy, for: address, on: connection)
            } else {
                try await askHTTP(proxy, for: address, on: connection)
            }
            return connection
        } catch {
            opened?.channel.close(promise: nil)
            notices.tell(
                .proxy,
                "your proxy \(proxy.host) did not connect to \(address.host): \(ConnectionFailure.reason(of: error))")
            throw error
        }
    }

    private func open(_ host: String, _ port: Int) async throws -> Handshake {
        try await ClientBootstrap(group: LocalProxy.loop)
            .resolver(HostResolver(host: host, port: port, on: LocalProxy.loop))
            .connectTimeout(Handshake.timeout)
            .channelOption(.autoRead, value: false)
            .channelOption(.tcpOption(.tcp_nodelay), value: 1)
            .connect(host: host, port: port) { channel in
                channel.eventLoop.makeCompletedFuture { try Handshake(on: channel) }
            }
    }

    private func askHTTP(_ proxy: ProxySettings.Proxy, for address: WebAddress, on connection: Handshake) async throws {
        let target = (address.host.contains(":") ? "[\(address.host)]" : address.host) + ":\(address.port)"
        let login = proxy.user.map { Data("\($0):\(proxy.password)".utf8).base64EncodedString() }
        let authorization = login.map { "Proxy-Authorization: Basic \($0)\r\n" } ?? ""
        connection.send(Array("CONNECT \(target) HTTP/1.1\r\nHost: \(target)\r\n\(authorization)\r\n".utf8))
        let words = String(buffer: try await connection.readHead()).split(maxSplits: 2, whereSeparator: \.isWhitespace)
        let status = words.dropFirst().first.flatMap { Int($0) } ?? 0
        guard status / 100 == 2 else { throw BotRunError("status \(status)") }
    }

    /// RFC 1928, with the passwords of RFC 1929. The proxy resolves the name.
    private func askSOCKS(_ proxy: ProxySettings.Proxy, for address: WebAddress, on connection: Handshake) async throws
    {
        let counted = { (text: String) in [UInt8(clamping: text.utf8.count)] + text.utf8.prefix(255) }
        connection.send(proxy.user == nil ? [5, 1, 0] : [5, 2, 0, 2])
        switch (try await connection.read(2)[1], proxy.user) {
        case (0, _): break
        case (2, let user?):
            connection.send([1] + counted(user) + counted(proxy.password))
            guard try await connection.read(2)[1] == 0 else { throw BotRunError("it refused the password") }
        default: throw BotRunError("it wants another kind of login")
        }
        let port = [UInt8(address.port >> 8), UInt8(address.port & 0xFF)]
        connection.send([5, 1, 0, 3] + counted(address.host) + port)
        let reply = try await connection.read(5)
        guard reply[1] == 0 else { throw BotRunError("SOCKS error \(reply[1])") }
        // The rest of the proxy's own address, and its port.
        let rest = reply[3] == 1 ? 3 : reply[3] == 4 ? 15 : Int(reply[4])
        _ = try await connection.read(rest + 2)
    }
}
