import FluxConfiguration
import FluxMedia
import FluxSecurity
import Foundation
import Logging
import NIOCore
import NIOPosix

extension MediaServer {
    /// A browser tries every address that it is told, from each of its own.
    private static let addressLimit = 8

    /// Opens the media port on a thread of its own. Nil if voice is off.
    ///
    /// Only a port that the operator chose can keep the node from starting.
    static func open(_ node: NodeConfiguration, identity: MemberIdentity, logger: Logger) async throws(CommandFailure)
        -> MediaServer?
    {
        let voice = node.voice
        guard voice.isEnabled else { return nil }
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        CrashReport.cover(group)
        func open(_ listen: Endpoint) async throws -> MediaServer {
            var configuration = MediaConfiguration(
                listen: try addresses(of: listen), probePassword: identity.mediaProbePassword)
            configuration.publicAddresses = try voice.publicAddresses.map {
                try SocketAddress(ipAddress: $0.host, port: $0.port)
            }
            configuration.relays = voice.turnSecret.map { TURNServers(urls: voice.turnURLs, secret: $0.exposed) }
            return try await MediaServer(configuration, on: group.next())
        }
        if let listen = voice.listen {
            do { return try await open(listen) } catch {
                throw CommandFailure(listeningOn: "voice.listen \(listen)", error)
            }
        }
        // A free UDP port may be taken for TCP, so there are several tries.
        for port in [VoiceSettings.usualPort, 0, 0, 0, 0, 0] {
            if let server = try? await open(Endpoint(host: usualHost(node), port: port)) { return server }
        }
        logger.error("voice is off, because no media port can be opened; set voice.listen to see the reason")
        return nil
    }

    var endpoints: [Endpoint] { addresses.map { Endpoint(host: $0.ipAddress ?? "", port: $0.port ?? 0) } }

    /// Media do not pass through a proxy. A node on the loopback with a public name therefore needs the machine's addresses.
    private static func usualHost(_ node: NodeConfiguration) -> String {
        guard Endpoint.isLoopback(node.listen.host), let url = node.publicURL, !Endpoint.isLoopback(url: url) else {
            return node.listen.host
        }
        return "0.0.0.0"
    }

    private static func addresses(of listen: Endpoint) throws -> [SocketAddress] {
        guard listen.isEveryAddress else { return [try .makeAddressResolvingHost(listen.host, port: listen.port)] }
        let unreachable = AddressRanges(["127.0.0.0/8", "::1", "169.254.0.0/16", "fe80::/10"]) ?? .none
        var hosts: [String] = []
        for address in try System.enumerateDevices().compactMap(\.address)
        where !unreachable.contains(ClientAddress(address)) {
            if let host = address.ipAddress, !hosts.contains(host), canListen(on: address) { hosts.append(host) }
        }
        return try (hosts.isEmpty ? ["127.0.0.1"] : hosts).prefix(addressLimit).map {
            try SocketAddress(ipAddress: $0, port: listen.port)
        }
    }
}

extension Endpoint {
    package static func isLoopback(_ host: String) -> Bool {
        host == "localhost" || ClientAddress(host)?.isLoopback == true
    }

    package static func isLoopback(url: String) -> Bool { URL(string: url)?.host.map(isLoopback(_:)) == true }
}

extension MemberIdentity {
    /// Lets `flux doctor` recognise this node's media port. Strangers get no answer there.
    package var mediaProbePassword: String {
        Hexadecimal.encode(HMAC.sha256(key: authority.privateKeyPEM, message: "media probe \(node.rawValue)".utf8))
    }
}
