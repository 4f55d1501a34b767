extension PasskeyPublicKey {
    /// Converts an authenticator's key (RFC 9053 and RFC 8230) to a SubjectPublicKeyInfo, which `init(der:)` then checks.
    /// Nil for other algorithms than ours.
    package static func der(fromCOSE key: CBOR) -> [UInt8]? {
        func bytes(_ label: Int) -> [UInt8]? { key[.integer(label)]?.bytesValue }
        let (type, algorithm, curve) = (key[.integer(1)], key[.integer(3)], key[.integer(-1)])
        switch (type, algorithm, curve) {
        case (.integer(2), .integer(-7), .integer(1)):
            guard let x = bytes(-2), let y = bytes(-3) else { return nil }
            return DER.keyInfo(DER.p256, key: [DER.uncompressedPoint] + x + y)
        case (.integer(1), .integer(-8), .integer(6)):
            return bytes(-2).map { DER.keyInfo(DER.ed25519, key: $0) }
        case (.integer(3), .integer(-257), _):
            guard let modulus = bytes(-1), let exponent = bytes(-2) else { return nil }
            return DER.keyInfo(DER.rsa, key: DER.sequence(DER.integer(modulus) + DER.integer(exponent)))
        default:
            return nil
        }
    }

    private enum DER {
        // Each algorithm's object identifier and parameters.
        static let p256: [UInt8] = [6, 7, 42, 134, 72, 206, 61, 2, 1, 6, 8, 42, 134, 72, 206, 61, 3, 1, 7]
        static let ed25519: [UInt8] = [6, 3, 43, 101, 112]
        static let rsa: [UInt8] = [6, 9, 42, 134, 72, 134, 247, 13, 1, 1, 1, 5, 0]
        static let uncompressedPoint: UInt8 = 4

        static func keyInfo(_ algorithm: [UInt8], key: [UInt8]) -> [UInt8] {
            sequence(sequence(algorithm) + value(tag: 0x03, [0] + key))
        }

        static func sequence(_ content: [UInt8]) -> [UInt8] { value(tag: 0x30, content) }

        static func integer(_ magnitude: [UInt8]) -> [UInt8] {
            let digits = Array(magnitude.drop { $0 == 0 })
            // A leading bit would make it negative.
            return value(tag: 0x02, digits.first.map { $0 < 0x80 } == true ? digits : [0] + digits)
        }

        private static func value(tag: UInt8, _ content: [UInt8]) -> [UInt8] {
            if content.count < 0x80 { return [tag, UInt8(content.count)] + content }
            let length = [24, 16, 8, 0].map { UInt8(truncatingIfNeeded: content.count >> $0) }.drop { $0 == 0 }
            return [tag, 0x80 | UInt8(length.count)] + Array(length) + content
        }
    }
}
