import FluxAPI
import FluxConfiguration
import FluxMedia
import FluxOutgoing
import FluxSecurity
import Logging
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix

/// Finds the addresses on which the media port listens, and those that clients are told. At home, both change while the node runs.
struct MediaAddresses: Sendable {
    /// A browser tries every address that it is told, from each of its own.
    private static let limit = 8

    /// The node is for this machine alone. Its media port still needs the machine's other addresses, because Firefox calls no loopback.
    let servesOnlyThisMachine: Bool
    private let listen: Endpoint
    private let publicAddresses: [Endpoint]

    init(_ node: NodeConfiguration) {
        let isLoopback = node.voice.listen == nil && Endpoint.isLoopback(node.listen.host)
        // Media do not pass through a proxy. A node on the loopback with a public name therefore needs the machine's addresses.
        let isBehindProxy = isLoopback && node.publicURL.map { !Endpoint.isLoopback(url: $0) } == true
        listen = node.voice.listen ?? Endpoint(host: isBehindProxy ? "0.0.0.0" : node.listen.host, port: 0)
        publicAddresses = node.voice.publicAddresses
        servesOnlyThisMachine = isLoopback && !isBehindProxy && publicAddresses.isEmpty
    }

    /// The address that the configuration names, if any. A host name is looked up, which blocks.
    func named(port: Int) throws -> [SocketAddress] {
        listen.isEveryAddress ? [] : [try .makeAddressResolvingHost(listen.host, port: port)]
    }

    /// The named address, and the machine's present ones where those are wanted.
    func listening(on named: [SocketAddress], port: Int) throws -> [SocketAddress] {
        guard listen.isEveryAddress || servesOnlyThisMachine else { return named }
        let unreachable = AddressRanges(["127.0.0.0/8", "::1", "169.254.0.0/16", "fe80::/10"]) ?? .none
        var hosts: [String] = []
        for address in try System.enumerateDevices().compactMap(\.address)
        where !unreachable.contains(ClientAddress(address)) {
            guard let host = address.ipAddress, !hosts.contains(host), MediaServer.canListen(on: address) else {
                continue
            }
            hosts.append(host)
        }
        if hosts.isEmpty, named.isEmpty { hosts = ["127.0.0.1"] }
        return try named + hosts.prefix(Self.limit - named.count).map { try SocketAddress(ipAddress: $0, port: port) }
    }

    /// - Parameter names: the IP addresses of the host names that are known.
    func published(names: [String: [String]]) -> [SocketAddress] {
        publicAddresses.flatMap { endpoint in
            (names[endpoint.host] ?? [endpoint.host]).compactMap {
                try? SocketAddress(ipAddress: $0, port: endpoint.port)
            }
        }
    }

    /// Keeps the server's addresses up to date. A name that cannot be looked up keeps its last addresses.
    /// - Parameter changed: gets the addresses that clients are told from now on.
    func job(for server: MediaServer, logger: Logger, changed: @escaping @Sendable ([Endpoint]) -> Void) -> Job {
        let state = NIOLockedValueBox<(names: [String: [String]], unknown: Set<String>)>(([:], []))
        let named = Result { try self.named(port: 0) }
        return Job("voice.addresses", every: .seconds(10), startupWait: .seconds(3)) {
            var (names, unknown) = state.withLockedValue { $0 }
            for host in publicAddresses.map(\.host) where ClientAddress(host) == nil {
                let found = await Self.lookUp(host)
                if !found.isEmpty {
                    names[host] = found
                    unknown.remove(host)
                } else if unknown.insert(host).inserted {
                    logger.warning("a name in voice.public_addresses has no address", metadata: ["name": "\(host)"])
                }
            }
            state.withLockedValue { $0 = (names, unknown) }
            let former = server.endpoints
            defer {
                if case let latest = server.endpoints, latest != former {
                    let text = latest.map(\.description).joined(separator: ", ")
                    logger.notice("voice clients are told other addresses", metadata: ["addresses": "\(text)"])
                    changed(latest)
                }
            }
            try await server.move(to: listening(on: named.get(), port: 0), publicAddresses: published(names: names))
        }
    }

    /// Sorted, so that a name server's rotation is no change.
    private static func lookUp(_ host: String) async -> [String] {
        let resolver = HostResolver(host: host, port: 0, on: MultiThreadedEventLoopGroup.singleton.next())
        var found: [String] = []
        for query in [resolver.initiateAQuery(host: host, port: 0), resolver.initiateAAAAQuery(host: host, port: 0)] {
            found += Set(((try? await query.get()) ?? []).compactMap(\.ipAddress)).sorted().prefix(limit / 2)
        }
        return found
    }
}
