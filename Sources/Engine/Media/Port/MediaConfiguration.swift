import NIOCore

/// Where the media engine listens, and what it tells clients.
public struct MediaConfiguration: Sendable {
    /// The machine's addresses, all with one port for UDP and TCP. Port 0 lets the system choose.
    ///
    /// Each has its own socket. One socket for all would answer from the address that the routing table prefers, and ICE would fail.
    public var listen: [SocketAddress]
    /// The addresses that clients are told instead, behind NAT. Port 0 stands for the port that is listened on.
    public var publicAddresses: [SocketAddress] = []
    /// Only packets from the loopback and from the addresses of `listen` are heard.
    public var servesOnlyThisMachine = false
    public var relays: TURNServers?
    /// The secret with which a ``MediaProbe`` gets an answer.
    public var probePassword: String

    public init(listen: [SocketAddress], probePassword: String) {
        (self.listen, self.probePassword) = (listen, probePassword)
    }
}
