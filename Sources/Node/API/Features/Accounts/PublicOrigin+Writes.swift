import FluxSecurity
import HTTPTypes

extension PublicOrigin {
    /// Whether a write may be authenticated by cookie: its `Origin` is ours, or it has none and the browser does not call it
    /// cross-site.
    func allowsWrite(_ head: HTTPRequest) -> Bool {
        if let origin = head.headerFields[.origin] { return isOurs(origin, host: head.authority) }
        return head.headerFields[.secFetchSite]?.lowercased() != "cross-site"
    }
}

extension HTTPField.Name {
    // The spelling is a constant and a valid token, so the fallback is never taken; it avoids a force unwrap.
    static let secFetchSite = HTTPField.Name("Sec-Fetch-Site") ?? .origin
}
