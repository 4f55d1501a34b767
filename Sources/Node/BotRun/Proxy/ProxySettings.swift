import FluxOutgoing

/// The proxy that the user had set for HTTPS. The program gets ours instead, so ours goes through this one.
struct ProxySettings: Sendable {
    private let proxy: OutgoingProxy?
    /// The entries of `NO_PROXY`.
    private let exceptions: [String]

    /// Reads the variables as curl does. Fails for a proxy that cannot be used, because going around it might be unwanted.
    init(_ environment: [String: String]) throws(BotRunError) {
        let first = { (names: [String]) in names.compactMap { environment[$0] }.first { !$0.isEmpty } }
        exceptions = Self.entries(first(["no_proxy", "NO_PROXY"]) ?? "")
        guard let text = first(["https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY"]) else {
            proxy = nil
            return
        }
        guard let proxy = OutgoingProxy(text, exceptions: exceptions + OutgoingProxy.loopback) else {
            throw BotRunError("HTTPS_PROXY or ALL_PROXY is not the address of an http, https or socks5 proxy.")
        }
        self.proxy = proxy
    }

    /// Nil for a host that is reached directly. Loopback always is.
    func proxy(for host: String, port: Int) -> OutgoingProxy? {
        proxy?.isBypassed(for: host, port: port) == false ? proxy : nil
    }

    /// The program's environment: HTTPS goes to `url`, and Discord's hosts are no exception.
    func environment(_ original: [String: String], withProxy url: String) -> [String: String] {
        var environment = original
        if exceptions.contains("*") {
            // These were switched off by the entry that is removed below.
            for name in ["http_proxy", "HTTP_PROXY", "all_proxy", "ALL_PROXY"] { environment[name] = nil }
        }
        for name in ["https_proxy", "HTTPS_PROXY"] { environment[name] = url }
        for name in ["no_proxy", "NO_PROXY"] {
            environment[name] = environment[name].map {
                Self.entries($0).filter { !Self.coversDiscord($0) }.joined(separator: ",")
            }
        }
        return environment
    }

    private static func entries(_ list: String) -> [String] {
        list.lowercased().split { $0 == "," || $0 == " " }.map(String.init)
    }

    private static func domain(of entry: Substring) -> Substring { entry.drop { $0 == "*" || $0 == "." } }

    private static func coversDiscord(_ entry: String) -> Bool {
        let name = domain(of: entry.prefix { $0 != ":" })
        return entry == "*" || DiscordHosts.contains(String(name))
            || DiscordHosts.domains.contains { $0.isWithin(domain: name) }
    }
}
