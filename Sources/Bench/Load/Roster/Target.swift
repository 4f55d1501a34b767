/// One node's client port, from its URL.
struct Target: Sendable, Hashable, CustomStringConvertible {
    let host: String
    let port: Int
    /// Over TLS.
    let isSecured: Bool

    /// The value of the `Host` header.
    var authority: String { host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)" }
    var description: String { "\(isSecured ? "https" : "http")://\(authority)" }

    /// Reads `http://HOST[:PORT]` or `https://HOST[:PORT]`.
    init(_ url: String) throws(RunFailure) {
        isSecured = url.hasPrefix("https://") || url.hasPrefix("wss://")
        var rest = url[...]
        for scheme in ["http://", "https://", "ws://", "wss://"] where rest.hasPrefix(scheme) {
            rest = rest.dropFirst(scheme.count)
        }
        if rest.hasSuffix("/") { rest = rest.dropLast() }
        let host: Substring
        var port = isSecured ? 443 : 80
        if rest.hasPrefix("["), let end = rest.firstIndex(of: "]") {
            host = rest[rest.index(after: rest.startIndex)..<end]
            rest = rest[rest.index(after: end)...]
        } else {
            host = rest.prefix { $0 != ":" }
            rest = rest.dropFirst(host.count)
        }
        if rest.hasPrefix(":") {
            guard let number = Int(rest.dropFirst()), (1...65_535).contains(number) else {
                throw RunFailure("\(url): the port has to be a number from 1 to 65535")
            }
            port = number
        } else if !rest.isEmpty {
            throw RunFailure("\(url): an origin like http://127.0.0.1:8080 is wanted, without a path")
        }
        guard !host.isEmpty, !host.contains("/") else {
            throw RunFailure("\(url): an origin like http://127.0.0.1:8080 is wanted")
        }
        self.host = String(host)
        self.port = port
    }
}
