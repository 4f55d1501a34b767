import COpenSSL

/// Follows the records that OpenSSL writes for a TLS 1.3 server, so that the kernel can write the next one.
///
/// OpenSSL's own kernel TLS needs a socket BIO, and NIO owns the socket. So the secret comes from the key log's callback, and the
/// record number from the message callback.
final class SentRecords {
    /// The state of AES-256-GCM for the next record (RFC 8446, 7.3).
    struct Key {
        let key: [UInt8]
        let iv: [UInt8]
        let record: UInt64
    }

    /// The last alert that OpenSSL wrote.
    private(set) var alert: (level: UInt8, description: UInt8)?
    private var secret: [UInt8]?
    private var count: UInt64 = 0

    var hasKey: Bool { secret != nil }

    /// Lets the connections of a context be followed.
    static func prepare(_ context: OpaquePointer) {
        SSL_CTX_set_keylog_callback(context) { ssl, line in
            // The line ends with a zero, and lives during the call.
            if let line { SentRecords.following(ssl)?.take(logLine: String(cString: line)) }
        }
    }

    /// The caller must keep this object for as long as `ssl`, which refers to it without retaining it.
    init(of ssl: OpaquePointer) {
        SSL_set_ex_data(ssl, 0, Unmanaged.passUnretained(self).toOpaque())
        SSL_set_msg_callback(ssl) { isSent, _, type, bytes, length, ssl, _ in
            // The message has this length, and lives during the call.
            if isSent == 1 { SentRecords.following(ssl)?.wrote(type, .init(start: bytes, count: length)) }
        }
    }

    /// Gives the key once, because two writers would repeat a nonce. Nil for TLS 1.2, and after a key update.
    func takeKey() -> Key? {
        guard let secret = secret.take() else { return nil }
        // HKDF-Expand-Label (RFC 8446, 7.1). One block is enough.
        func expand(_ label: String, _ length: UInt8) -> [UInt8] {
            var message: [UInt8] = [0, length, UInt8(label.utf8.count)]
            message += label.utf8
            return Array(HMAC.sha384(key: secret, message: message + [0, 1]).prefix(Int(length)))
        }
        return Key(key: expand("tls13 key", 32), iv: expand("tls13 iv", 12), record: count)
    }

    private static func following(_ ssl: OpaquePointer?) -> SentRecords? {
        // Index 0 is the application's, and only `init` sets it.
        SSL_get_ex_data(ssl, 0).map { Unmanaged.fromOpaque($0).takeUnretainedValue() }
    }

    /// OpenSSL logs a secret at the moment that it begins to write with it.
    private func take(logLine: String) {
        let words = logLine.split(separator: " ")
        if words.first == "SERVER_TRAFFIC_SECRET_0" { (secret, count) = (words.last.flatMap(Hexadecimal.decode), 0) }
    }

    private func wrote(_ type: Int32, _ message: UnsafeRawBufferPointer) {
        switch type {
        case SSL3_RT_HEADER: count += 1
        case SSL3_RT_ALERT where message.count == 2: alert = (message[0], message[1])
        case SSL3_RT_HANDSHAKE where message.first == UInt8(SSL3_MT_KEY_UPDATE): secret = nil
        default: break
        }
    }
}
