import FluxSecurity
import Logging
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix

/// Opens the connections of `OutgoingHTTP`, directly or through the operator's proxy.
final class Connector: Sendable {
    /// Of a name's addresses, the proxy is asked for so many.
    private static let addressLimit = 3
    private static let warningInterval = TimeAmount.minutes(1)

    private let group: any EventLoopGroup
    private let policy: DestinationPolicy
    private let authoritiesPEM: [UInt8]?
    private let proxy: OutgoingProxy?
    private let logger: Logger?
    /// Made by the first request that needs it, because the system's certificates take time and memory.
    private let tls = NIOLockedValueBox<TLSContext?>(nil)
    private let nextWarning = NIOLockedValueBox(NIODeadline.distantPast)

    init(
        group: any EventLoopGroup, policy: DestinationPolicy, authoritiesPEM: [UInt8]?, proxy: OutgoingProxy?,
        logger: Logger?
    ) {
        self.group = group
        self.policy = policy
        self.authoritiesPEM = authoritiesPEM
        self.proxy = proxy
        self.logger = logger
    }

    func open(_ key: ConnectionPool.Key, until deadline: NIODeadline) async throws -> ClientConnection {
        let tls = key.isSecure ? try context() : nil
        func connect(to host: String) async throws -> ClientConnection {
            try await ClientConnection.open(
                host: host, port: key.port, tls: tls, serverName: key.host, group: group,
                policy: key.isGuarded ? policy : nil, timeout: deadline - .now())
        }
        guard let proxy, !proxy.isBypassed(for: key.host, port: key.port) else {
            return try await connect(to: key.host)
        }
        // The proxy gets the checked address, so a name cannot resolve differently there.
        let hosts = key.isGuarded ? try await allowedAddresses(of: key, until: deadline) : [key.host]
        var failure: (any Error)?
        for host in hosts where failure == nil || NIODeadline.now() < deadline && !Task.isCancelled {
            do {
                guard let tunnel = try await tunnel(toHost: host, port: key.port, until: deadline) else {
                    return try await connect(to: host)
                }
                return try await ClientConnection.open(over: tunnel, tls: tls, serverName: key.host)
            } catch {
                failure = failure ?? error
            }
        }
        throw failure ?? OutgoingError.privateAddress
    }

    /// Nil for a host that is reached directly. The guard against private addresses is the caller's.
    func tunnel(toHost host: String, port: Int, until deadline: NIODeadline) async throws -> Handshake? {
        guard let proxy, !proxy.isBypassed(for: host, port: port) else { return nil }
        do throws(OutgoingProxy.Failure) {
            return try await proxy.tunnel(toHost: host, port: port, on: group.next(), until: deadline) {
                try authoritiesPEM == nil ? context() : TLSContext(TLSConfiguration(role: .client()))
            }
        } catch {
            // Users may read this, so it does not say where the proxy is.
            var reason = "the proxy did not connect to \(host), port \(port) (\(error))"
            switch error.cause {
            case .destination: throw OutgoingError.failed(reason)
            case .proxy: reason = "the proxy cannot be used (\(error)); check outgoing.proxy, and that it is running"
            case .login: reason += "; check the username and password in outgoing.proxy"
            case .rule: reason += "; allow CONNECT to it in the proxy's rules, or list it in outgoing.no_proxy"
            }
            warn(reason)
            throw OutgoingError.failed(reason)
        }
    }

    /// IPv4 comes first, because nothing tells whether the proxy has IPv6.
    private func allowedAddresses(of key: ConnectionPool.Key, until deadline: NIODeadline) async throws -> [String] {
        let found = try await HostResolver.addresses(of: key.host, on: group.next(), until: deadline)
        guard !found.isEmpty else {
            throw OutgoingError.failed("the host name is unknown; the node needs DNS of its own, also behind a proxy")
        }
        let allowed = found.map { ClientAddress($0) }.filter(policy.allows)
        return allowed.sorted { $0.bytes.count < $1.bytes.count }.prefix(Self.addressLimit).map(\.description)
    }

    /// Previews and pictures fail quietly, so a broken proxy would go unnoticed.
    private func warn(_ reason: String) {
        let isDue = nextWarning.withLockedValue { next in
            guard next <= .now() else { return false }
            next = .now() + Self.warningInterval
            return true
        }
        if isDue { logger?.warning("\(reason)") }
    }

    private func context() throws -> TLSContext {
        try tls.withLockedValue { kept in
            let context = try kept ?? TLSContext(TLSConfiguration(role: .client(authoritiesPEM: authoritiesPEM)))
            kept = context
            return context
        }
    }
}
