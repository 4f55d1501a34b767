import FluxSecurity
import Foundation

/// The proxy that the user had set for HTTPS. The program gets ours instead, so ours goes through this one.
struct ProxySettings: Sendable {
    struct Proxy: Sendable, Equatable {
        enum Kind { case http, https, socks5 }

        var kind: Kind
        var host: String
        var port: Int
        var user: String?
        var password = ""
    }

    private let proxy: Proxy?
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
        let kinds: [String: (Proxy.Kind, port: Int)] = [
            "http": (.http, 80), "https": (.https, 443), "socks5": (.socks5, 1_080), "socks5h": (.socks5, 1_080),
        ]
        guard let url = URLComponents(string: text.contains("://") ? text : "http://" + text),
            let (kind, port) = kinds[url.scheme?.lowercased() ?? ""], let host = url.host, !host.isEmpty,
            (1...65_535).contains(url.port ?? port)
        else { throw BotRunError("HTTPS_PROXY or ALL_PROXY is not the address of an http, https or socks5 proxy.") }
        proxy = Proxy(
            kind: kind, host: host.filter { $0 != "[" && $0 != "]" }, port: url.port ?? port, user: url.user,
            password: url.password ?? "")
    }

    /// Nil for a host that is reached directly. Loopback always is.
    func proxy(for host: String, port: Int) -> Proxy? {
        let address = ClientAddress(host)
        guard !host.isWithin(domain: "localhost"), address?.isLoopback != true else { return nil }
        let isExcepted = exceptions.contains { entry in
            if let address, let ranges = AddressRanges([entry]) { return ranges.contains(address) }
            let name = entry.hasSuffix(":\(port)") ? entry.dropLast(":\(port)".count) : entry[...]
            return entry == "*" || host.isWithin(domain: Self.domain(of: name))
        }
        return isExcepted ? nil : proxy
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
