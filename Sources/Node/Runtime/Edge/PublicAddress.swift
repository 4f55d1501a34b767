import FluxConfiguration

/// The origin by which clients reach the node.
struct PublicAddress: Sendable, Equatable {
    /// `http://host:port` or `https://…`, without a slash at its end.
    let origin: String

    /// Uses the configured URL, or derives one from the address and the TLS settings.
    init(_ configuration: NodeConfiguration, listen: Endpoint) {
        if let given = configuration.publicURL {
            origin = given
            return
        }
        var reachable = listen
        // An address that means "every interface" is one that nobody can connect to.
        if listen.isEveryAddress { reachable.host = "127.0.0.1" }
        origin = "\(configuration.tls.certificate == nil ? "http" : "https")://\(reachable)"
    }

    /// Where gateways connect: `ws` or `wss`, and a path, because nextcord appends a query.
    var gatewayURL: String {
        "ws" + origin.dropFirst("http".count) + "/"
    }
}
