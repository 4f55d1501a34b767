import COpenSSL

/// A failure of Web Push's cryptography.
public enum PushKeyError: Error, Sendable, Equatable {
    /// The bytes or the text are no key on the curve P-256.
    case notAKey
    /// OpenSSL's reason.
    case refused(String)

    static var latest: PushKeyError { .refused(OpenSSLError.takeReason(otherwise: "no reason")) }
}

/// A public key on the curve P-256.
public struct P256PublicKey: Sendable {
    /// The uncompressed point: the byte 4, then x and y.
    public let point: [UInt8]
    fileprivate let handle: KeyHandle

    /// Reads an uncompressed point. OpenSSL refuses one that is not on the curve.
    public init(point: [UInt8]) throws(PushKeyError) {
        guard point.count == 65, point[0] == 4 else { throw .notAKey }
        guard let context = EVP_PKEY_CTX_new_from_name(nil, "EC", nil) else { throw .latest }
        defer { EVP_PKEY_CTX_free(context) }
        var made: OpaquePointer?
        guard EVP_PKEY_paramgen_init(context) == 1, EVP_PKEY_CTX_set_group_name(context, "P-256") == 1,
            EVP_PKEY_paramgen(context, &made) == 1, let made
        else { throw .latest }
        let handle = KeyHandle(owning: made)
        guard EVP_PKEY_set1_encoded_public_key(handle.pointer, point, point.count) == 1 else {
            ERR_clear_error()
            throw .notAKey
        }
        self.handle = handle
        self.point = point
    }
}

/// A private key on the curve P-256, which signs and agrees on secrets.
public struct P256PrivateKey: Sendable {
    /// The public half, as an uncompressed point.
    public let point: [UInt8]
    private let handle: KeyHandle

    /// A new random key.
    public init() throws(PushKeyError) {
        guard let key = flux_EVP_PKEY_generate_p256() else { throw .latest }
        try self.init(KeyHandle(owning: key))
    }

    /// The key in an unencrypted PEM text.
    public init(pem: String) throws(PushKeyError) {
        guard let handle = PEM.privateKey(in: Array(pem.utf8)), flux_EVP_PKEY_is_p256(handle.pointer) == 1 else {
            throw .notAKey
        }
        try self.init(handle)
    }

    private init(_ handle: KeyHandle) throws(PushKeyError) {
        var point = [UInt8](repeating: 0, count: 65)
        var count = 0
        guard
            EVP_PKEY_get_octet_string_param(handle.pointer, OSSL_PKEY_PARAM_ENCODED_PUBLIC_KEY, &point, 65, &count)
                == 1,
            count == 65
        else { throw .latest }
        self.point = point
        self.handle = handle
    }

    /// The key as an unencrypted PEM text. Store it in secret.
    public func pem() throws(PushKeyError) -> String {
        guard let text = PEM.text(ofPrivateKey: handle) else { throw .latest }
        return text
    }

    /// The ECDH secret of this key and a peer's.
    func secret(with peer: P256PublicKey) throws(PushKeyError) -> [UInt8] {
        guard let context = EVP_PKEY_CTX_new(handle.pointer, nil) else { throw .latest }
        defer { EVP_PKEY_CTX_free(context) }
        var secret = [UInt8](repeating: 0, count: 32)
        var count = secret.count
        guard EVP_PKEY_derive_init(context) == 1, EVP_PKEY_derive_set_peer(context, peer.handle.pointer) == 1,
            EVP_PKEY_derive(context, &secret, &count) == 1
        else { throw .latest }
        return secret
    }

    /// The ES256 signature of a message: r and s in 32 bytes each (RFC 7518, 3.4).
    package func signature(for message: [UInt8]) throws(PushKeyError) -> [UInt8] {
        guard let context = EVP_MD_CTX_new() else { throw .latest }
        defer { EVP_MD_CTX_free(context) }
        var encoded = [UInt8](repeating: 0, count: Int(EVP_PKEY_get_size(handle.pointer)))
        var count = encoded.count
        guard EVP_DigestSignInit(context, nil, EVP_sha256(), nil, handle.pointer) == 1,
            EVP_DigestSign(context, &encoded, &count, message, message.count) == 1
        else { throw .latest }
        // OpenSSL reads `count` bytes, which it has just written there, and keeps no pointer into them.
        let parsed = encoded.withUnsafeBufferPointer { bytes in
            var start = bytes.baseAddress
            return d2i_ECDSA_SIG(nil, &start, count)
        }
        guard let parsed else { throw .latest }
        defer { ECDSA_SIG_free(parsed) }
        var signature: [UInt8] = []
        for number in [ECDSA_SIG_get0_r(parsed), ECDSA_SIG_get0_s(parsed)] {
            var half = [UInt8](repeating: 0, count: 32)
            guard BN_bn2binpad(number, &half, 32) == 32 else { throw .latest }
            signature += half
        }
        return signature
    }
}
