import FluxCore

/// The parameters of an OAuth2 request. An empty one counts as absent, and none may be repeated (RFC 6749, 3.1).
struct OAuthParameters {
    private let query: QueryParameters

    /// Nil if a pair cannot be read: it must not pass for an absent redirect or challenge.
    init?(_ bytes: [UInt8]) {
        query = QueryParameters(bytes: bytes, limit: 64)
        guard query.pairs.count == bytes.split(separator: UInt8(ascii: "&")).count else { return nil }
        do { try query.checkLimits() } catch { return nil }
    }

    static let unreadable = OAuthError(
        .invalidRequest, "The parameters are not URL-encoded text, or there are more than 64.")

    func has(_ name: String) -> Bool { query[name] != nil }

    func optional(_ name: String) throws(OAuthError) -> String? {
        guard query.all(name).count <= 1 else { throw OAuthError(.invalidRequest, "\(name) is repeated.") }
        return query[name]
    }

    func required(_ name: String) throws(OAuthError) -> String {
        guard let value = try optional(name) else { throw OAuthError(.invalidRequest, "\(name) is missing.") }
        return value
    }

    /// The words of `scope`. Some clients encode a plus sign between them.
    func scopeNames() throws(OAuthError) -> [String] {
        let words = try optional("scope")?.utf8.split { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "+") }
        return (words ?? []).map { String(decoding: $0, as: UTF8.self) }
    }

    /// The scopes of `scope`, which must be among `allowed`. Nil if it names none.
    func scopes(among allowed: Set<OAuthScope>) throws(OAuthError) -> Set<OAuthScope>? {
        let names = try scopeNames()
        guard names.allSatisfy({ OAuthScope(rawValue: $0).map(allowed.contains) ?? false }) else {
            throw OAuthError(
                .invalidScope, "This request can have these scopes: \(allowed.names.joined(separator: " ")).")
        }
        return names.isEmpty ? nil : Set(names: names)
    }
}
