import COpenSSL

/// The key that verifies a passkey's signatures: ES256, Ed25519, or RS256 with 2,048 to 4,096 bits.
package struct PasskeyPublicKey: Sendable {
    /// Their COSE numbers, the preferred one first.
    package static let algorithms = [-7, -8, -257]

    private let handle: KeyHandle

    /// Reads a SubjectPublicKeyInfo. Nil for anything else, and for other sorts of keys.
    package init?(der: [UInt8]) {
        guard (1...1024).contains(der.count) else { return nil }
        defer { ERR_clear_error() }
        // OpenSSL reads at most `count` bytes, and keeps no pointer into them.
        let key = der.withUnsafeBufferPointer { bytes in
            var start = bytes.baseAddress
            return d2i_PUBKEY(nil, &start, bytes.count)
        }
        guard let key else { return nil }
        handle = KeyHandle(owning: key)
        switch EVP_PKEY_get_base_id(key) {
        case EVP_PKEY_ED25519: break
        case EVP_PKEY_RSA: guard (2048...4096).contains(EVP_PKEY_get_bits(key)) else { return nil }
        default: guard flux_EVP_PKEY_is_p256(key) == 1 else { return nil }
        }
    }

    /// Whether this key has signed the message. An ES256 signature is in DER, as WebAuthn has it.
    package func isValid(signature: [UInt8], for message: [UInt8]) -> Bool {
        guard let context = EVP_MD_CTX_new() else { return false }
        defer {
            EVP_MD_CTX_free(context)
            // A reason left on the thread's queue would confuse a later TLS call.
            ERR_clear_error()
        }
        let digest: OpaquePointer? = EVP_PKEY_get_base_id(handle.pointer) == EVP_PKEY_ED25519 ? nil : EVP_sha256()
        return EVP_DigestVerifyInit(context, nil, digest, nil, handle.pointer) == 1
            && EVP_DigestVerify(context, signature, signature.count, message, message.count) == 1
    }
}
