import FluxCore
import Foundation

/// Why an order failed, in one sentence with the remedy. It holds no key and no control character.
package struct ACMEError: Error, CustomStringConvertible {
    private static let prefix = "urn:ietf:params:acme:error:"

    package let description: String
    /// The problem's type without its prefix (RFC 8555, 6.7), if the server named one.
    private(set) var type: String?
    /// Seconds that the server asked to wait.
    private(set) var retryAfter: Int64?
    /// Whether the same request may succeed a moment later.
    private(set) var isTransient: Bool

    init(_ description: String, isTransient: Bool = false) {
        self.description = Self.printable(description, limit: 4_000)
        self.isTransient = isTransient
    }

    /// Explains a problem document (RFC 7807).
    init(problem: JSON, domain: String, retryAfter: Int64? = nil, isTransient: Bool = false) {
        let problem = problem["subproblems"]?.arrayValue?.first ?? problem
        let type = problem["type"]?.stringValue.map { String($0.trimmingPrefix(Self.prefix)) }
        let (cause, remedy) = Self.explanation(of: type, domain: domain)
        var detail = Self.printable(problem["detail"]?.stringValue ?? type ?? "no reason given", limit: 300)
        // What follows quotes the other server's page.
        if type == "unauthorized" { detail = detail.prefix { $0 != "\"" }.trimmingCharacters(in: [" ", ":"]) }
        if type == "rateLimited", let link = Self.unpauseLink(in: problem["detail"]?.stringValue ?? "") {
            self.init(
                "the certificate authority has paused the account for \(domain) after many failed validations; "
                    + "check the A and AAAA records and port 80, then end the pause at \(link)")
        } else {
            self.init("the certificate authority \(cause) (\(detail)); \(remedy)", isTransient: isTransient)
        }
        self.type = type
        self.retryAfter = retryAfter
    }

    /// Let's Encrypt reports a paused account as a rate limit, but only a visit to this link ends the pause.
    private static func unpauseLink(in detail: String) -> Substring? {
        printable(detail, limit: 3_500).split(separator: " ").first {
            $0.hasPrefix("https://") && $0.contains("/unpause?")
        }
    }

    static func missing(_ part: String) -> ACMEError {
        ACMEError("the certificate authority's response has no valid \(part); check tls.acme.directory")
    }

    private static func explanation(of type: String?, domain: String) -> (cause: String, remedy: String) {
        switch type {
        case "connection":
            (
                "cannot reach port 80 of \(domain)",
                "open that port in the firewall, and check that the A and AAAA records point to this server"
            )
        case "dns": ("cannot look up \(domain)", "add a public A or AAAA record that points to this server")
        case "unauthorized", "incorrectResponse", "tls":
            ("did not find this server at \(domain)", "point the A and AAAA records, and port 80, to this server")
        case "caa": ("is ruled out by a CAA record of \(domain)", "allow it in that record")
        case "rejectedIdentifier": ("does not issue for \(domain)", "use a public domain of your own")
        case "rateLimited": ("has applied a rate limit", "wait until it has passed")
        case "invalidContact", "unsupportedContact": ("refuses the contact", "correct tls.acme.email")
        case "externalAccountRequired":
            ("needs external account binding, which Flux lacks", "use another tls.acme.directory, or tls.cert")
        default: ("refused the request", "check tls.acme.directory, or try again later")
        }
    }

    private static func printable(_ text: String, limit: Int) -> String {
        String(decoding: text.utf8.prefix(limit).map { (0x20..<0x7F).contains($0) ? $0 : 0x20 }, as: UTF8.self)
    }
}
