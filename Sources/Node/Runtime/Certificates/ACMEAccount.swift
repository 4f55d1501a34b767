import FluxCore
import FluxSecurity

/// An ACME account's key. It signs requests (RFC 8555, 6.2) and answers challenges (8.1).
struct ACMEAccount {
    let key: P256PrivateKey
    /// Nil until the server has named it. Requests then carry the public key instead.
    var url: String?

    /// The thumbprint depends on this order of members (RFC 7638).
    private var publicKey: JSON {
        [
            "crv": "P-256", "kty": "EC", "x": .string(Base64URL.encode(key.point[1..<33])),
            "y": .string(Base64URL.encode(key.point[33...])),
        ]
    }

    static func isToken(_ text: some StringProtocol) -> Bool {
        (22...256).contains(text.utf8.count)
            && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-" || $0 == "_") }
    }

    func keyAuthorization(token: String) -> String {
        token + "." + Base64URL.encode(Digest.sha256(publicKey.encoded()))
    }

    /// A request's body. Without a payload it is a POST-as-GET.
    func sign(_ payload: JSON?, to target: String, nonce: String) throws -> [UInt8] {
        var header = JSONObject()
        header["alg"] = "ES256"
        header["nonce"] = .string(nonce)
        header["url"] = .string(target)
        if let url { header["kid"] = .string(url) } else { header["jwk"] = publicKey }
        let protected = Base64URL.encode(JSON.object(header).encoded())
        let content = Base64URL.encode(payload?.encoded() ?? [])
        let signature = Base64URL.encode(try key.signature(for: Array("\(protected).\(content)".utf8)))
        let body: JSON = [
            "protected": .string(protected), "payload": .string(content), "signature": .string(signature),
        ]
        return body.encoded()
    }
}
