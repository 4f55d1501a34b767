import COpenSSL

/// Keyed message authentication, RFC 2104.
public enum HMAC {
    /// The HMAC-SHA-256 of `message` under `key`: 32 bytes. Keys may have any length.
    ///
    /// Compare a received code with ``ConstantTime/equal(_:_:)``, never with `==`.
    public static func sha256(key: some Collection<UInt8>, message: some Collection<UInt8>) -> [UInt8] {
        code(EVP_sha256(), key: key, message: message)
    }

    /// The HMAC-SHA-384 of `message`: 48 bytes.
    static func sha384(key: [UInt8], message: [UInt8]) -> [UInt8] { code(EVP_sha384(), key: key, message: message) }

    /// The HMAC-SHA-1 of `message`: 20 bytes. Only for TOTP, STUN and TURN, which prescribe it.
    public static func sha1(key: some Collection<UInt8>, message: some Collection<UInt8>) -> [UInt8] {
        code(EVP_sha1(), key: key, message: message)
    }

    private static func code(_ digest: OpaquePointer?, key: some Collection<UInt8>, message: some Collection<UInt8>)
        -> [UInt8]
    {
        withContiguousBytes(of: key) { key in
            withContiguousBytes(of: message) { message in
                authenticate(digest, key: key, message: message)
            }
        }
    }

    private static func authenticate(
        _ digest: OpaquePointer?, key: UnsafeBufferPointer<UInt8>, message: UnsafeBufferPointer<UInt8>
    ) -> [UInt8] {
        // OpenSSL writes exactly the digest's size.
        let size = Int(EVP_MD_get_size(digest))
        return [UInt8](unsafeUninitializedCapacity: size) { output, count in
            // OpenSSL takes a null key for "the key of the last call", so an empty key needs an address of its own.
            var placeholder: UInt8 = 0
            let done = withUnsafePointer(to: &placeholder) { empty in
                COpenSSL.HMAC(
                    digest, key.baseAddress ?? empty, Int32(clamping: key.count),
                    message.baseAddress, message.count, output.baseAddress, nil)
            }
            precondition(done != nil, "OpenSSL offers no such HMAC")
            count = size
        }
    }
}
