import FluxSecurity
import HTTPTypes
import NIOHTTP1

extension PublicOrigin {
    /// Whether a write may be authenticated by cookie: its `Origin` is ours, or it has none and the browser does not call it
    /// cross-site.
    func allowsWrite(_ head: HTTPRequest) -> Bool {
        allowsWrite(origin: head.headerFields[.origin], host: head.authority, site: head.headerFields[.secFetchSite])
    }

    func allowsWrite(_ head: HTTPRequestHead) -> Bool {
        allowsWrite(
            origin: head.headers.joined("origin"), host: head.headers.first(name: "host"),
            site: head.headers.joined("sec-fetch-site"))
    }

    private func allowsWrite(origin: String?, host: String?, site: String?) -> Bool {
        if let origin { return isOurs(origin, host: host) }
        return site?.lowercased() != "cross-site"
    }
}

extension HTTPField.Name {
    // The spelling is a constant and a valid token, so the fallback is never taken; it avoids a force unwrap.
    static let secFetchSite = HTTPField.Name("Sec-Fetch-Site") ?? .origin
}
