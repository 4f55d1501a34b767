import FluxCore
import FluxSecurity

/// An `http` or `https` URL, split into the parts of a request. No part holds a space or a control character.
public struct WebAddress: Sendable, Equatable {
    /// Whether the scheme is `https`.
    public let isSecure: Bool
    /// A name in lower case, or an address without brackets.
    public let host: String
    public let port: Int
    /// The path and the query, in ASCII. It begins with `/`.
    public let target: String

    /// Reads a URL of up to 8,192 bytes. Returns nil for another scheme, a user name, or a host that is not ASCII.
    public init?(_ text: String) {
        guard text.utf8.count <= 8_192, text.utf8.allSatisfy({ $0 > 0x20 && $0 != 0x7F }) else { return nil }
        let start = text.prefix(8).lowercased()
        isSecure = start == "https://"
        guard isSecure || start.hasPrefix("http://") else { return nil }
        let rest = text.dropFirst(isSecure ? 8 : 7).prefix { $0 != "#" }
        var name = rest.prefix { $0 != "/" && $0 != "?" }
        let path = rest[name.endIndex...].map { $0.isASCII ? String($0) : PercentEncoding.encode(String($0)) }.joined()
        target = path.hasPrefix("/") ? path : "/" + path

        if let colon = name.lastIndex(of: ":"), !name.hasSuffix("]") {
            let digits = name[colon...].dropFirst()
            guard digits.allSatisfy(\.isNumber), let number = UInt16(digits), number > 0 else { return nil }
            port = Int(number)
            name = name[..<colon]
        } else {
            port = isSecure ? 443 : 80
        }
        if name.hasPrefix("["), name.hasSuffix("]") {
            name = name.dropFirst().dropLast()
            guard name.contains(":"), !name.contains("%"), ClientAddress(name) != nil else { return nil }
        } else {
            let isName = name.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-._".contains($0)) }
            guard isName, (1...254).contains(name.count) else { return nil }
        }
        host = name.lowercased()
    }

    /// The value of the `Host` field. It leaves out the scheme's own port.
    public var hostField: String {
        let name = host.contains(":") ? "[\(host)]" : host
        return port == (isSecure ? 443 : 80) ? name : "\(name):\(port)"
    }

    /// The scheme, host and port, such as `https://example.org`.
    public var origin: String { (isSecure ? "https://" : "http://") + hostField }

    /// The whole URL, in ASCII and without a fragment.
    public var url: String { origin + target }

    /// The address that a redirect or a link on this page means (RFC 3986, 5.2). Nil if that is no `http` or `https` URL.
    package func resolving(_ reference: String) -> WebAddress? {
        guard reference.utf8.count <= 8_192 else { return nil }
        let text = reference.withoutSpaceAround.cuttingCharacters().replacing(" ", with: "%20").prefix { $0 != "#" }
        if text.prefix(while: { $0 != "/" && $0 != "?" }).contains(":") { return WebAddress(String(text)) }
        if text.hasPrefix("//") { return WebAddress((isSecure ? "https:" : "http:") + text) }
        if text.isEmpty { return self }
        let (base, path) = (target.prefix { $0 != "?" }, text.prefix { $0 != "?" })
        if path.isEmpty { return WebAddress(origin + base + text) }
        let folders = path.hasPrefix("/") ? [] : base.split(separator: "/", omittingEmptySubsequences: false).dropLast()
        let segments = (folders + path.split(separator: "/", omittingEmptySubsequences: false)).dropFirst()
        var kept: [Substring] = []
        for segment in segments where segment != "." {
            if segment == ".." { _ = kept.popLast() } else { kept.append(segment) }
        }
        if segments.last == "." || segments.last == ".." { kept.append("") }
        return WebAddress(origin + "/" + kept.joined(separator: "/") + text[path.endIndex...])
    }
}

extension String {
    /// Whether this host is the domain or below it. A final dot does not count.
    package func isWithin(domain: some StringProtocol) -> Bool {
        ("." + self + (hasSuffix(".") ? "" : ".")).hasSuffix(".\(domain).")
    }
}
