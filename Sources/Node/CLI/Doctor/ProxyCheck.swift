import FluxConfiguration
import FluxRuntime

/// Tries the outgoing proxy, if there is one. Its login and rules show only with a request to another server, so the log reports those.
struct ProxyCheck {
    let configuration: NodeConfiguration

    func run() async -> [Finding] {
        guard let proxy = configuration.outgoingProxy else { return [] }
        let isOpen = await Endpoint(host: proxy.host, port: proxy.port).acceptsConnections()
        return [
            Finding(
                "outgoing proxy", isOpen ? .ok : .problem, "\(proxy) is \(isOpen ? "reachable" : "unreachable")",
                remedy: "Check outgoing.proxy, and that the proxy is running.")
        ]
    }
}
