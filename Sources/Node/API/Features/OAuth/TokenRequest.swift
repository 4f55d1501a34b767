import FluxCore
import FluxSecurity
import FluxStore
import Foundation

/// A form at the token or revocation endpoint, with the client that it claims to come from (RFC 6749, 2.3.1).
struct TokenRequest {
    static let byteLimit = 16_384

    let parameters: OAuthParameters
    let clientID: ApplicationID
    let secret: String?

    /// - Parameter authorization: the header. Only the scheme Basic counts.
    init(form: [UInt8], authorization: String?) throws(OAuthError) {
        guard let parameters = OAuthParameters(form) else { throw OAuthParameters.unreadable }
        self.parameters = parameters
        var (id, secret) = (try parameters.optional("client_id"), try parameters.optional("client_secret"))
        if let authorization, authorization.prefix(6).lowercased() == "basic " {
            guard let basic = Self.credentials(basic: authorization.dropFirst(6)) else { throw .invalidClient }
            // Many clients send both.
            guard id ?? basic.id == basic.id, secret ?? basic.secret == basic.secret else {
                throw OAuthError(.invalidRequest, "The header and the form have different credentials.")
            }
            (id, secret) = (basic.id, basic.secret.isEmpty ? nil : basic.secret)
        }
        guard let clientID = id.flatMap({ Snowflake($0) }) else { throw .invalidClient }
        (self.clientID, self.secret) = (clientID, secret)
    }

    private static func credentials(basic text: Substring) -> (id: String, secret: String)? {
        guard let bytes = Data(base64Encoded: String(text.drop { $0 == " " })), bytes.allSatisfy({ $0 < 0x80 }) else {
            return nil
        }
        let parts = bytes.split(separator: UInt8(ascii: ":"), maxSplits: 1, omittingEmptySubsequences: false)
            .compactMap { PercentEncoding.decode(String(decoding: $0, as: UTF8.self)) }
        return parts.count == 2 ? (parts[0], parts[1]) : nil
    }

    /// Refuses a code that was not made for this client, redirect and verifier (RFC 6749, 4.1.3; RFC 7636, 4.6).
    func check(_ code: OAuthGrants.Code, of application: Application) throws(OAuthError) {
        guard code.applicationID == clientID else { throw .invalidCode }
        let redirect = try parameters.optional("redirect_uri")
        guard redirect?.hasSameBytes(as: code.redirectURI) ?? !code.namesRedirect,
            application.redirectURIs.contains(code.redirectURI)
        else { throw OAuthError(.invalidGrant, "redirect_uri is not the one that the code was sent to.") }
        let verifier = try parameters.optional("code_verifier")
        guard let challenge = code.challenge else {
            guard secret != nil else { throw .invalidClient }
            // Somebody may have taken the challenge out of the link (RFC 9700, 2.1.1).
            guard verifier == nil else { throw OAuthError(.invalidGrant, "The code has no code_challenge.") }
            return
        }
        guard let verifier, (43...128).contains(verifier.utf8.count),
            ConstantTime.equal(Digest.sha256(verifier.utf8), Base64URL.decode(challenge) ?? [])
        else { throw OAuthError(.invalidGrant, "code_verifier does not match the code_challenge.") }
    }
}

extension OAuthError {
    static let invalidCode = OAuthError(.invalidGrant, "The code is unknown, used or expired.")
    static let invalidRefreshToken = OAuthError(.invalidGrant, "The refresh token is unknown, used or expired.")
}
