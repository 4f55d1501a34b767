/// A key of 256 bits that encrypts small stored values.
///
/// The nonce is an HMAC of the text, so equal texts of one purpose look equal when sealed, and an index can find them.
package struct SealingKey: Sendable, CustomStringConvertible {
    private static let nonceLength = AuthenticatedCipher.Algorithm.aes256GCM.nonceLength

    package let bytes: [UInt8]

    package var description: String { "***" }

    /// A random key.
    package init() { bytes = SecureRandom.bytes(32) }

    /// Nil unless there are 32 bytes.
    package init?(bytes: [UInt8]) {
        guard bytes.count == 32 else { return nil }
        self.bytes = bytes
    }

    /// Derives a key from a secret that is too long to guess.
    package init(secret: some Collection<UInt8>) { bytes = HMAC.sha256(key: secret, message: "sealing key".utf8) }

    /// Derives a key with Argon2id, at the second recommendation of RFC 9106. It blocks, and is nil without 64 MiB of memory.
    package init?(passphrase: String, salt: [UInt8]) {
        let parameters = PasswordHasher.Parameters(memoryKibibytes: 64 << 10, passes: 3, lanes: 4)
        self.init(bytes: Argon2id.hash(Array(passphrase.utf8), salt: salt, parameters: parameters, byteCount: 32) ?? [])
    }

    /// 32 bytes for one use, which tell nothing of the key or of other uses.
    package func derive(_ label: String, _ context: [UInt8] = []) -> [UInt8] {
        HMAC.sha256(key: bytes, message: Array(label.utf8) + [0] + context)
    }

    /// Nonce, ciphertext and tag in base64url. Nil if OpenSSL fails.
    package func seal(_ text: [UInt8], purpose: String) -> [UInt8]? {
        let nonce = Array(derive("nonce " + purpose, text).prefix(Self.nonceLength))
        return cipher(purpose)?.seal(text, nonce: nonce).map { Array(Base64URL.encode(nonce + $0).utf8) }
    }

    /// Nil if it was changed, or sealed under another key or for another purpose.
    package func open(_ sealed: [UInt8], purpose: String) -> [UInt8]? {
        guard let whole = Base64URL.decode(utf8: sealed) else { return nil }
        return cipher(purpose)?.open(
            Array(whole.dropFirst(Self.nonceLength)), nonce: Array(whole.prefix(Self.nonceLength)))
    }

    private func cipher(_ purpose: String) -> AuthenticatedCipher? {
        AuthenticatedCipher(.aes256GCM, key: derive("key " + purpose))
    }
}
