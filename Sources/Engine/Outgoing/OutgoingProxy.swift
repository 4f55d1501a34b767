import FluxCore
import FluxSecurity
import Foundation
import NIOCore

/// A proxy that opens tunnels to other servers, and the hosts that are reached without it. It prints without its login.
public struct OutgoingProxy: Sendable, CustomStringConvertible, CustomReflectable {
    private enum Kind { case http, https, socks5 }

    /// Why there is no tunnel. It holds no text of the proxy's, which might quote the login.
    package struct Failure: Error, CustomStringConvertible {
        enum Cause {
            /// The proxy is not reached, or does not speak its protocol.
            case proxy
            case login
            /// The proxy's rules forbid the destination.
            case rule
            /// The proxy does not reach the destination.
            case destination
        }

        let cause: Cause
        package let description: String

        init(_ cause: Cause, _ description: String) { (self.cause, self.description) = (cause, description) }

        /// From the answer to `CONNECT`. Nil if the tunnel is open.
        init?(status: Int) {
            switch status {
            case 200..<300: return nil
            case 401, 407: cause = .login
            case 403: cause = .rule
            case 404, 500, 502...504: cause = .destination
            default: cause = .proxy
            }
            description = "status \(status)"
        }
    }

    /// The exceptions that name this machine.
    package static let loopback = ["localhost", "127.0.0.0/8", "::1"]

    package let host: String
    package let port: Int
    private let kind: Kind
    private let user: String?
    private let password: String
    private let exceptions: [String]

    /// Reads an `http`, `https` or `socks5` URL as curl does. Nil for any other.
    /// - Parameter exceptions: as in `NO_PROXY`: domains with an optional port, addresses, ranges, or `*`.
    package init?(_ text: String, exceptions: [String]) {
        let kinds: [String: (Kind, port: Int)] = [
            "http": (.http, 80), "https": (.https, 443), "socks5": (.socks5, 1_080), "socks5h": (.socks5, 1_080),
        ]
        guard let url = URLComponents(string: text.contains("://") ? text : "http://" + text),
            let (kind, port) = kinds[url.scheme?.lowercased() ?? ""], let host = url.host, !host.isEmpty,
            (1...65_535).contains(url.port ?? port),
            // With a slash in the password, the user's name would pass for the host.
            ![url.path, url.query ?? "", url.fragment ?? ""].joined().contains("@")
        else { return nil }
        self.kind = kind
        self.host = host.filter { $0 != "[" && $0 != "]" }
        self.port = url.port ?? port
        user = url.user
        password = url.password ?? ""
        self.exceptions = exceptions.map { $0.lowercased() }
    }

    /// The host and the port.
    public var description: String { Self.authority(host, port) }
    public var customMirror: Mirror { Mirror(self, children: [:]) }

    /// Whether the proxy itself is reached with TLS.
    var isSecure: Bool { kind == .https }

    /// The URL for libcurl, with the login.
    /// - Parameter resolvesNames: false if the proxy is given an address.
    func curlURL(resolvesNames: Bool) -> String {
        let scheme =
            switch kind {
            case .http: "http"
            case .https: "https"
            case .socks5: resolvesNames ? "socks5h" : "socks5"
            }
        let login = user.map { "\(PercentEncoding.encode($0)):\(PercentEncoding.encode(password))@" } ?? ""
        return "\(scheme)://\(login)\(self)"
    }

    /// Whether a host is reached directly.
    package func isBypassed(for host: String, port: Int) -> Bool {
        let address = ClientAddress(host)
        return exceptions.contains { entry in
            if let address, let ranges = AddressRanges([entry]) { return ranges.contains(address) }
            let name = entry.hasSuffix(":\(port)") ? entry.dropLast(":\(port)".count) : entry[...]
            return entry == "*" || host.isWithin(domain: name.drop { $0 == "*" || $0 == "." })
        }
    }

    /// Opens a tunnel for another protocol than HTTP. The proxy resolves a name. Cancelling the task closes the connection.
    /// - Parameter tls: called for an `https` proxy.
    package func tunnel(
        toHost target: String, port targetPort: Int, on loop: any EventLoop, until deadline: NIODeadline,
        tls: () throws -> TLSContext
    ) async throws(Failure) -> Handshake {
        var cause = Failure.Cause.proxy
        var opened: Handshake?
        do {
            let connection = try await Handshake.open(
                host: host, port: port, on: loop, timeout: min(deadline - .now(), Handshake.timeout))
            opened = connection
            let timeout = loop.scheduleTask(deadline: deadline) { connection.close() }
            defer { timeout.cancel() }
            try await withTaskCancellationHandler {
                if kind == .https { try await connection.startTLS(try tls(), serverName: host) }
                // From here on, silence is most likely the destination's.
                cause = .destination
                if kind == .socks5 {
                    try await askSOCKS(for: target, targetPort, on: connection)
                } else {
                    try await askHTTP(for: Self.authority(target, targetPort), on: connection)
                }
            } onCancel: {
                connection.close()
            }
            return connection
        } catch {
            opened?.close()
            throw error as? Failure ?? Failure(cause, ConnectionFailure.reason(of: error))
        }
    }

    private static func authority(_ host: String, _ port: Int) -> String {
        (host.contains(":") ? "[\(host)]" : host) + ":\(port)"
    }

    /// RFC 9110, 9.3.6.
    private func askHTTP(for target: String, on connection: Handshake) async throws {
        let login = user.map { Data("\($0):\(password)".utf8).base64EncodedString() }
        let authorization = login.map { "Proxy-Authorization: Basic \($0)\r\n" } ?? ""
        connection.send(Array("CONNECT \(target) HTTP/1.1\r\nHost: \(target)\r\n\(authorization)\r\n".utf8))
        let words = String(buffer: try await connection.readHead()).split(maxSplits: 2, whereSeparator: \.isWhitespace)
        let status = words.dropFirst().first.flatMap { Int($0) } ?? 0
        if let failure = Failure(status: status) { throw failure }
    }

    /// RFC 1928, with the passwords of RFC 1929.
    private func askSOCKS(for target: String, _ port: Int, on connection: Handshake) async throws {
        let counted = { (text: String) in [UInt8(clamping: text.utf8.count)] + text.utf8.prefix(255) }
        connection.send(user == nil ? [5, 1, 0] : [5, 2, 0, 2])
        switch (try await connection.read(2)[1], user) {
        case (0, _): break
        case (2, let user?):
            connection.send([1] + counted(user) + counted(password))
            guard try await connection.read(2)[1] == 0 else { throw Failure(.login, "it refused the password") }
        default: throw Failure(.login, "it wants another kind of login")
        }
        var request: [UInt8] = [5, 1, 0]
        if let address = ClientAddress(target)?.bytes {
            request.append(address.count == 4 ? 1 : 4)
            request += address
        } else {
            request.append(3)
            request += counted(target)
        }
        connection.send(request + [UInt8(port >> 8), UInt8(port & 0xFF)])
        let reply = try await connection.read(5)
        guard reply[1] == 0 else { throw Failure(reply[1] == 2 ? .rule : .destination, "SOCKS error \(reply[1])") }
        // The rest of the proxy's own address, and its port.
        let rest = reply[3] == 1 ? 3 : reply[3] == 4 ? 15 : Int(reply[4])
        _ = try await connection.read(rest + 2)
    }
}
