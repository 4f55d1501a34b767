import FluxCore

/// Time-based codes (RFC 6238) as authenticator apps make them: SHA-1, six digits, 30 seconds.
public struct OneTimePassword: Sendable {
    public let secret: [UInt8]

    public init(secret: [UInt8]) { self.secret = secret }

    /// Reads 26 to 64 characters of base 32 (RFC 4648), in either case. Fewer would be under 128 bits.
    public init?(base32 text: String) {
        guard (26...64).contains(text.utf8.count) else { return nil }
        var bytes: [UInt8] = []
        var (buffer, bits) = (0, 0)
        for character in text.utf8 {
            let value: UInt8
            switch character {
            case UInt8(ascii: "A")...UInt8(ascii: "Z"): value = character - UInt8(ascii: "A")
            case UInt8(ascii: "a")...UInt8(ascii: "z"): value = character - UInt8(ascii: "a")
            case UInt8(ascii: "2")...UInt8(ascii: "7"): value = character - UInt8(ascii: "2") + 26
            default: return nil
            }
            buffer = (buffer << 5 | Int(value)) & 0xFFFF
            bits += 5
            guard bits >= 8 else { continue }
            bits -= 8
            bytes.append(UInt8(truncatingIfNeeded: buffer >> bits))
        }
        secret = bytes
    }

    /// The time step that has this code: the present one or a neighbour, for clocks that differ. Nil for a wrong code.
    public func step(of code: String, at now: Timestamp) -> Int64? {
        let present = now.microseconds / 30_000_000
        return [present + 1, present, present - 1].first { ConstantTime.equal(self.code(at: $0).utf8, code.utf8) }
    }

    private func code(at step: Int64) -> String {
        let counter = (0..<8).reversed().map { (index: Int) in UInt8(truncatingIfNeeded: step >> (index * 8)) }
        let digest = HMAC.sha1(key: secret, message: counter)
        let number = digest.dropFirst(Int(digest[19] & 0xF)).prefix(4).reduce(0) { $0 << 8 | Int($1) }
        return String(String(1_000_000 + (number & 0x7FFF_FFFF) % 1_000_000).dropFirst())
    }
}
