import FluxCore

/// The encryption of a push message (RFC 8291) and the server's proof of identity (RFC 8292).
public enum WebPush {
    /// The most bytes of a message. With padding and header it stays below the 4,096 that every push service takes.
    public static let messageLimit = 15 * paddingStep - 1

    /// Messages are padded to a multiple of this, so that a push service learns little from their length.
    private static let paddingStep = 256

    /// The body of a request with `Content-Encoding: aes128gcm`, as one record.
    public static func encrypt(
        _ message: [UInt8], for device: P256PublicKey, authSecret: [UInt8]
    ) throws(PushKeyError) -> [UInt8] {
        guard message.count <= messageLimit else { throw .refused("the message is too long") }
        let (own, salt) = (try P256PrivateKey(), SecureRandom.bytes(16))
        let material = derive(try own.secret(with: device), salt: authSecret, "WebPush: info", device.point + own.point)
        let key = derive(material, salt: salt, "Content-Encoding: aes128gcm").prefix(16)
        let nonce = derive(material, salt: salt, "Content-Encoding: nonce").prefix(12)

        // The byte 2 ends the last record.
        var record = message + [2]
        record += repeatElement(0, count: paddingStep - 1 - message.count % paddingStep)
        let recordSizeAndKeyLength: [UInt8] = [0, 0, 0x10, 0, UInt8(own.point.count)]
        let header = salt + recordSizeAndKeyLength + own.point
        let cipher = AuthenticatedCipher(.aes128GCM, key: Array(key))
        guard let sealed = cipher?.seal(record, nonce: Array(nonce)) else { throw .latest }
        return header + sealed
    }

    /// The value of `Authorization` for the push service at the origin `audience`. It may last 24 hours at most.
    public static func authorization(
        by key: P256PrivateKey, audience: String, contact: String, until end: Timestamp
    ) throws(PushKeyError) -> String {
        let header: JSON = ["typ": "JWT", "alg": "ES256"]
        let claims: JSON = ["aud": .string(audience), "exp": JSON(Int(end.seconds)), "sub": .string(contact)]
        let signed = "\(Base64URL.encode(header.encoded())).\(Base64URL.encode(claims.encoded()))"
        let signature = Base64URL.encode(try key.signature(for: Array(signed.utf8)))
        return "vapid t=\(signed).\(signature), k=\(Base64URL.encode(key.point))"
    }

    /// The first block of HKDF-SHA-256, in the two HMAC steps that RFC 8291, 3.4 spells out.
    private static func derive(_ secret: [UInt8], salt: [UInt8], _ label: String, _ context: [UInt8] = []) -> [UInt8] {
        let parts: [[UInt8]] = [Array(label.utf8), [0], context, [1]]
        return HMAC.sha256(key: HMAC.sha256(key: salt, message: secret), message: Array(parts.joined()))
    }
}
