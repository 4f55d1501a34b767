import FluxCore
import FluxOutgoing
import FluxSecurity

/// The rules for the addresses to which a browser is sent with a code (RFC 9700, 2.1 and 2.6).
enum RedirectURI {
    static let perApplication = 10
    static let byteLimit = 2_048

    /// Why an address cannot be registered; nil if it can.
    /// - Parameter allowsHTTP: beyond loopback. That is for a server which has no TLS itself.
    static func fault(of text: String, allowsHTTP: Bool) -> String? {
        guard text.utf8.count <= byteLimit, text.utf8.allSatisfy({ (0x21...0x7E).contains($0) }) else {
            return "Must have at most \(byteLimit) ASCII characters, and no spaces."
        }
        guard !text.contains("#") else { return "Must not have a fragment." }
        if let address = WebAddress(text) {
            let isLoopback = ClientAddress(address.host)?.isLoopback ?? ("." + address.host).hasSuffix(".localhost")
            return address.isSecure || isLoopback || allowsHTTP ? nil : "Must use https, except on localhost."
        }
        // A native app's own scheme is a reversed domain name (RFC 8252, 7.1). The dot also rules out `javascript:` and `data:`.
        let scheme = text.prefix { $0.isLetter || $0.isNumber || "+-.".contains($0) }
        let isApp = scheme.first?.isLetter == true && scheme.contains(".") && text[scheme.endIndex...].hasPrefix(":/")
        return isApp ? nil : "Must be a URL such as https://example.org/callback or org.example.app:/callback."
    }

    /// What a person is shown of a registered address: its host and port, or an app's scheme.
    static func host(of text: String) -> String {
        WebAddress(text)?.hostField ?? String(text.prefix { $0 != ":" })
    }

    /// The address with more parameters, after those that it has.
    static func adding(_ parameters: [(name: String, value: String)], to text: String) -> String {
        guard !parameters.isEmpty else { return text }
        let query = parameters.map { "\($0.name)=\(PercentEncoding.encode($0.value))" }.joined(separator: "&")
        return text + (text.contains("?") ? "&" : "?") + query
    }
}
