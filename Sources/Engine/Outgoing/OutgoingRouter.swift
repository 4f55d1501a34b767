import FluxSecurity
import Logging
import NIOConcurrencyHelpers
import NIOCore

/// A way to a host.
struct OutgoingRoute: Sendable {
    /// Nil for a direct connection.
    var proxy: OutgoingProxy?
    /// The address that has passed the guard, which is used instead of the host's name.
    var address: String?
}

/// Decides which requests go through the operator's proxy, and reports its failures.
final class OutgoingRouter: Sendable {
    /// Of a name's addresses, the proxy is asked for so many.
    private static let addressLimit = 3
    private static let warningInterval = TimeAmount.minutes(1)

    private let group: any EventLoopGroup
    private let proxy: OutgoingProxy?
    private let logger: Logger?
    private let nextWarning = NIOLockedValueBox(NIODeadline.distantPast)

    init(group: any EventLoopGroup, proxy: OutgoingProxy?, logger: Logger?) {
        self.group = group
        self.proxy = proxy
        self.logger = logger
    }

    /// The ways to try in turn. None if the policy allows no address.
    func routes(to target: WebAddress, policy: DestinationPolicy?, until deadline: NIODeadline) async throws
        -> [OutgoingRoute]
    {
        guard let proxy = proxy(for: target.host, port: target.port) else { return [OutgoingRoute()] }
        guard let policy else { return [OutgoingRoute(proxy: proxy)] }
        // The proxy gets the checked address, so a name cannot resolve differently there.
        let found = try await HostResolver.addresses(of: target.host, on: group.next(), until: deadline)
        guard !found.isEmpty else {
            throw OutgoingError.failed("the host name is unknown; the node needs DNS of its own, also behind a proxy")
        }
        // IPv4 comes first, because nothing tells whether the proxy has IPv6.
        let allowed = found.map { ClientAddress($0) }.filter(policy.allows).sorted { $0.bytes.count < $1.bytes.count }
        return allowed.prefix(Self.addressLimit).map(\.description).map {
            OutgoingRoute(proxy: self.proxy(for: $0, port: target.port), address: $0)
        }
    }

    /// Nil for a host that is reached directly. The guard against private addresses is the caller's.
    func tunnel(toHost host: String, port: Int, until deadline: NIODeadline) async throws -> Handshake? {
        do throws(OutgoingProxy.Failure) {
            return try await proxy(for: host, port: port)?.tunnel(
                toHost: host, port: port, on: group.next(), until: deadline
            ) {
                try TLSContext.system.get()
            }
        } catch {
            throw report(error, host: host, port: port)
        }
    }

    /// Users may read the result, so it does not say where the proxy is.
    func report(_ failure: OutgoingProxy.Failure, host: String, port: Int) -> OutgoingError {
        var reason = "the proxy did not connect to \(host), port \(port) (\(failure))"
        switch failure.cause {
        case .destination: return .failed(reason)
        case .proxy: reason = "the proxy cannot be used (\(failure)); check outgoing.proxy, and that it is running"
        case .login: reason += "; check the username and password in outgoing.proxy"
        case .rule: reason += "; allow CONNECT to it in the proxy's rules, or list it in outgoing.no_proxy"
        }
        warn(reason)
        return .failed(reason)
    }

    private func proxy(for host: String, port: Int) -> OutgoingProxy? {
        proxy?.isBypassed(for: host, port: port) == false ? proxy : nil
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
}
