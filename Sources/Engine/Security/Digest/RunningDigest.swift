import COpenSSL

/// SHA-256 of bytes that arrive in pieces.
public struct RunningDigest: ~Copyable {
    /// The value cannot be copied, so the context is freed once.
    private let context = EVP_MD_CTX_new()

    public init() {
        precondition(context != nil && EVP_DigestInit_ex(context, EVP_sha256(), nil) == 1, "OpenSSL offers no SHA-256")
    }

    deinit { EVP_MD_CTX_free(context) }

    public mutating func add(_ bytes: some Collection<UInt8>) {
        let context = context
        _ = withContiguousBytes(of: bytes) { EVP_DigestUpdate(context, $0.baseAddress, $0.count) }
    }

    /// The digest of everything added: 32 bytes.
    public consuming func finish() -> [UInt8] {
        var digest = [UInt8](repeating: 0, count: Digest.sha256ByteCount)
        EVP_DigestFinal_ex(context, &digest, nil)
        return digest
    }
}
