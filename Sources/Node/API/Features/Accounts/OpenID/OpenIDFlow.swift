import FluxCore
import FluxSecurity

/// One visit to the OpenID provider. Its values all follow from a secret in the browser's cookie, so any node can finish it.
struct OpenIDFlow {
    private static let linkPrefix = "link."

    let cookie: String

    static func signIn() -> OpenIDFlow { OpenIDFlow(cookie: SecureRandom.text(byteCount: 32)) }
    static func link(ticket: String) -> OpenIDFlow { OpenIDFlow(cookie: linkPrefix + ticket) }

    /// Names the account that the identity is for; nil for a sign-in.
    var linkTicket: String? {
        cookie.hasPrefix(Self.linkPrefix) ? String(cookie.dropFirst(Self.linkPrefix.count)) : nil
    }

    var state: String { derived("state") }
    var nonce: String { derived("nonce") }
    /// The secret of PKCE (RFC 7636).
    var verifier: String { derived("verifier") }
    var challenge: String { Base64URL.encode(Digest.sha256(verifier.utf8)) }

    private func derived(_ name: String) -> String {
        Base64URL.encode(HMAC.sha256(key: cookie.utf8, message: name.utf8))
    }
}
