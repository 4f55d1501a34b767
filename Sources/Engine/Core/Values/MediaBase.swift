/// Where clients load what a message shows: the server's own files, and other servers' pictures through its proxy.
public struct MediaBase: Sendable {
    /// The origin before `/attachments/…`, without a slash at its end.
    public let origin: String
    private let proxyPath: (@Sendable (String) -> String)?

    /// - Parameter proxyPath: gives the signed path that serves an outside URL; nil if there is no proxy.
    public init(_ origin: String, proxyPath: (@Sendable (String) -> String)? = nil) {
        self.origin = origin
        self.proxyPath = proxyPath
    }

    /// The `proxy_url` of a picture or video. It is nil for an outside one if there is no proxy.
    public func proxyURL(of url: String) -> String? {
        if let own = FileAddress.full(url, mediaBase: origin) { return own }
        if url.utf8.starts(with: "\(origin)/".utf8) { return url }
        return proxyPath.map { origin + $0(url) }
    }
}
