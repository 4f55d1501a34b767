import FluxCore

/// The redirects of one download: their number, and the cookies that some sites set on the way and then demand.
///
/// A cookie goes only to the host that set it, whatever its `Domain` says. libcurl does not follow redirects for us, because each needs its own
/// check behind a proxy, and against a plugin's hosts.
package struct Redirects: Sendable {
    private struct Cookie {
        let host: String
        let name: Substring
        let pair: String
        let isSecure: Bool
    }

    private static let limit = 5
    /// Of all cookies together. Beyond it, a new one is ignored.
    private static let cookieBytes = 8_192

    private var count = 0
    private var cookies: [Cookie] = []

    package init() {}

    /// Counts one more. Throws beyond the limit.
    package mutating func follow() throws(OutgoingError) {
        count += 1
        guard count <= Self.limit else { throw .failed("there are more than \(Self.limit) redirects") }
    }

    /// Reads the values of `Set-Cookie` (RFC 6265, 5.2).
    package mutating func store(_ fields: [String], from address: WebAddress) {
        for field in fields where field.utf8.count <= Self.cookieBytes {
            guard field.utf8.allSatisfy({ $0 >= 0x20 && $0 < 0x7F }) else { continue }
            let parts = field.split(separator: ";").map { String($0).withoutSpaceAround }
            guard let pair = parts.first, let equals = pair.firstIndex(of: "=") else { continue }
            let attributes = parts.dropFirst().map { $0.lowercased() }
            let cookie = Cookie(
                host: address.host, name: pair[..<equals], pair: pair, isSecure: attributes.contains("secure"))
            cookies.removeAll { $0.host == cookie.host && $0.name == cookie.name }
            let isDeleted = attributes.contains { $0 == "max-age=0" || $0.hasPrefix("max-age=-") }
            let bytes = cookies.reduce(pair.utf8.count) { $0 + $1.pair.utf8.count + 2 }
            if !isDeleted, bytes <= Self.cookieBytes { cookies.append(cookie) }
        }
    }

    /// The value of `Cookie`; nil if there is none to send.
    package func cookieField(for address: WebAddress) -> String? {
        let pairs = cookies.filter { $0.host == address.host && (address.isSecure || !$0.isSecure) }.map(\.pair)
        return pairs.isEmpty ? nil : pairs.joined(separator: "; ")
    }
}
