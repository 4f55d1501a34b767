import FluxCore
import FluxSecurity

/// This server as WebAuthn knows it, and the options that it gives to browsers.
struct RelyingParty: Sendable {
    /// The host name that passkeys are bound to.
    let id: String
    /// The only origin whose pages may use them.
    let origin: String

    /// Nil where browsers allow no passkeys: at an IP address, and without TLS except on `localhost`.
    init?(_ address: PublicOrigin) {
        let scheme = address.isSecure ? "https://" : "http://"
        let authority = address.text.dropFirst(scheme.count)
        let host = authority.prefix { $0 != ":" }
        id = host == "127.0.0.1" ? "localhost" : String(host)
        origin = "\(scheme)\(id)\(authority.dropFirst(host.count))"
        let isLocal = id == "localhost" || id.hasSuffix(".localhost")
        guard !id.hasPrefix("["), ClientAddress(id) == nil, address.isSecure || isLocal else { return nil }
    }

    /// By this an authenticator tells the accounts of one server apart.
    static func handle(of userID: UserID) -> [UInt8] { Array(userID.description.utf8) }

    /// A `PublicKeyCredentialCreationOptionsJSON`. It also admits security keys without a PIN or storage.
    func creationOptions(challenge: String, for user: User, excluding known: [JSON]) -> JSON {
        let algorithms = PasskeyPublicKey.algorithms.map { number -> JSON in
            ["type": "public-key", "alg": JSON(number)]
        }
        let account: JSON = [
            "id": .string(Base64URL.encode(Self.handle(of: user.id))), "name": .string(user.username),
            "displayName": .string(user.globalName ?? user.username),
        ]
        return [
            "challenge": .string(challenge), "rp": ["id": .string(id), "name": .string(id)], "user": account,
            "pubKeyCredParams": .array(algorithms), "excludeCredentials": .array(known), "attestation": "none",
            "authenticatorSelection": ["residentKey": "preferred", "userVerification": "preferred"], "timeout": 300_000,
        ]
    }

    /// A `PublicKeyCredentialRequestOptionsJSON`. Without a list, the browser offers all passkeys that it has for this server.
    func requestOptions(challenge: String, allowing known: [JSON]) -> JSON {
        [
            "challenge": .string(challenge), "rpId": .string(id), "allowCredentials": .array(known),
            "userVerification": .string(known.isEmpty ? "required" : "preferred"), "timeout": 300_000,
        ]
    }
}
