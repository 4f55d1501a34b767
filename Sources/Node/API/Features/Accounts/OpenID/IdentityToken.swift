import FluxCore
import FluxSecurity

/// The checked claims of an ID token (OpenID Connect Core 3.1.3.7).
///
/// Only for a token straight from the token endpoint. There TLS proves the issuer, in place of the signature (step 6).
struct IdentityToken {
    private static let clockSkewSeconds = 60.0

    let subject: String
    /// A suggestion for the name of a new account.
    var name: String

    init(_ text: String, issuer: String, clientID: String, nonce: String, at now: Timestamp) throws(OpenIDFailure) {
        let parts = text.utf8.split(separator: UInt8(ascii: "."), maxSplits: 3, omittingEmptySubsequences: false)
        guard parts.count == 3, let bytes = Base64URL.decode(utf8: parts[1]), let claims = try? JSON.parse(bytes) else {
            throw OpenIDFailure("the ID token is malformed or encrypted")
        }
        guard claims["iss"]?.stringValue == issuer else { throw OpenIDFailure("the ID token is of another issuer") }
        let audiences = claims["aud"]?.arrayValue?.map(\.stringValue) ?? [claims["aud"]?.stringValue]
        let party = claims["azp"]?.stringValue
        guard audiences.contains(clientID), party == clientID || party == nil && audiences.count == 1 else {
            throw OpenIDFailure("the ID token is for another client")
        }
        guard let end = claims["exp"]?.doubleValue, Double(now.microseconds) / 1e6 < end + Self.clockSkewSeconds else {
            throw OpenIDFailure("the ID token has expired")
        }
        guard claims["nonce"]?.stringValue == nonce else { throw OpenIDFailure("the ID token is of another sign-in") }
        guard let subject = claims["sub"]?.stringValue, (1...255).contains(subject.utf8.count),
            !subject.utf8.contains(0)
        else { throw OpenIDFailure("the ID token has no usable subject") }
        self.subject = subject
        name = Self.suggestedName(in: claims)
    }

    static func suggestedName(in claims: JSON) -> String {
        let suggested = claims["name"]?.stringValue ?? claims["preferred_username"]?.stringValue ?? ""
        return String(suggested.unicodeScalars.prefix(32))
    }
}

/// The reason, for the operator, why the provider's answer is of no use. It holds no secret.
struct OpenIDFailure: Error, CustomStringConvertible {
    let description: String
    /// Whether the provider refused the client's id or secret (RFC 6749, 5.2).
    var refusesClient = false
    /// The status of the response, if there was one.
    var status: Int?

    init(_ description: String) { self.description = description }
}
