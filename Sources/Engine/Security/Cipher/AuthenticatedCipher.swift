import COpenSSL

/// Authenticated encryption under one key. The tag of 16 bytes follows the encrypted text.
///
/// Not Sendable: every call changes its one OpenSSL context. The caller must never use a nonce twice.
public final class AuthenticatedCipher {
    public enum Algorithm: Sendable, CaseIterable {
        case aes128GCM, aes256GCM, xChaCha20Poly1305

        public var keyLength: Int { self == .aes128GCM ? 16 : 32 }
        public var nonceLength: Int { self == .xChaCha20Poly1305 ? 24 : 12 }
    }

    private static let tagLength = 16

    public let algorithm: Algorithm
    private let key: [UInt8]
    private let context: OpaquePointer

    /// Nil if the key has the wrong length, or OpenSSL lacks the cipher.
    public init?(_ algorithm: Algorithm, key: [UInt8]) {
        guard key.count == algorithm.keyLength, let context = EVP_CIPHER_CTX_new() else { return nil }
        (self.algorithm, self.key, self.context) = (algorithm, key, context)
        let cipher: OpaquePointer? =
            switch algorithm {
            case .aes128GCM: EVP_aes_128_gcm()
            case .aes256GCM: EVP_aes_256_gcm()
            case .xChaCha20Poly1305: EVP_chacha20_poly1305()
            }
        guard EVP_EncryptInit_ex(context, cipher, nil, key, nil) == 1 else { return nil }
    }

    deinit { EVP_CIPHER_CTX_free(context) }

    /// Encrypts `text`. The tag also covers `header`. Nil if the nonce has the wrong length.
    public func seal(_ text: [UInt8], nonce: [UInt8], header: [UInt8] = []) -> [UInt8]? {
        var tag = [UInt8](repeating: 0, count: Self.tagLength)
        var count: Int32 = 0
        guard let sealed = transform(text, nonce: nonce, header: header, encrypting: true),
            EVP_CipherFinal_ex(context, &tag, &count) == 1,
            EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_AEAD_GET_TAG, Int32(Self.tagLength), &tag) == 1
        else { return nil }
        return sealed + tag
    }

    /// Decrypts. Nil if the text, the nonce or the header was changed.
    public func open(_ sealed: [UInt8], nonce: [UInt8], header: [UInt8] = []) -> [UInt8]? {
        defer { ERR_clear_error() }
        var tag = Array(sealed.suffix(Self.tagLength))
        var count: Int32 = 0
        guard tag.count == Self.tagLength,
            let text = transform(sealed.dropLast(Self.tagLength), nonce: nonce, header: header, encrypting: false),
            EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_AEAD_SET_TAG, Int32(Self.tagLength), &tag) == 1,
            EVP_CipherFinal_ex(context, &tag, &count) == 1
        else { return nil }
        return text
    }

    private func transform(_ input: [UInt8], nonce: [UInt8], header: [UInt8], encrypting: Bool) -> [UInt8]? {
        guard nonce.count == algorithm.nonceLength, begin(nonce, direction: encrypting ? 1 : 0) else { return nil }
        // These ciphers write as many bytes as they read, and none in the final step.
        var output = [UInt8](repeating: 0, count: input.count)
        var count: Int32 = 0
        guard header.isEmpty || EVP_CipherUpdate(context, nil, &count, header, Int32(header.count)) == 1,
            input.isEmpty || EVP_CipherUpdate(context, &output, &count, input, Int32(input.count)) == 1
        else { return nil }
        return output
    }

    private func begin(_ nonce: [UInt8], direction: Int32) -> Bool {
        guard algorithm == .xChaCha20Poly1305 else {
            return EVP_CipherInit_ex(context, nil, nil, nil, nonce, direction) == 1
        }
        guard let subkey = subkey(for: Array(nonce[..<16])) else { return false }
        let shortNonce: [UInt8] = [0, 0, 0, 0] + nonce[16...]
        return EVP_CipherInit_ex(context, nil, nil, subkey, shortNonce, direction) == 1
    }

    /// HChaCha20, which OpenSSL lacks. It is the first and the last row of a ChaCha20 block, minus the block's start state.
    private func subkey(for nonce: [UInt8]) -> [UInt8]? {
        guard let stream = EVP_CIPHER_CTX_new() else { return nil }
        defer { EVP_CIPHER_CTX_free(stream) }
        let zeros = [UInt8](repeating: 0, count: 64)
        var block = zeros
        var count: Int32 = 0
        guard EVP_EncryptInit_ex(stream, EVP_chacha20(), nil, key, nonce) == 1,
            EVP_EncryptUpdate(stream, &block, &count, zeros, 64) == 1
        else { return nil }
        block.removeSubrange(16..<48)
        let start = Array("expand 32-byte k".utf8) + nonce
        var difference = 0
        for index in block.indices {
            // Words have four bytes, the lowest first, and borrow nothing from each other.
            let borrowed = index.isMultiple(of: 4) ? 0 : difference >> 8
            difference = Int(block[index]) - Int(start[index]) + borrowed
            block[index] = UInt8(truncatingIfNeeded: difference)
        }
        return block
    }
}
