import CSRTP
import NIOCore

/// One direction of a connection's SRTP and SRTCP, by libsrtp2. Not Sendable.
final class SRTPSession {
    /// libsrtp2 may write this far behind a packet.
    static let trailerLength = Int(SRTP_MAX_TAG_LEN + SRTP_MAX_MKI_LEN) + 4

    private static let isAvailable = flux_srtp_init() == srtp_err_status_ok

    private let session: srtp_t

    /// - Parameter key: the master key and its salt.
    init?(key: [UInt8], usesGCM: Bool, isInbound: Bool) {
        guard Self.isAvailable, key.count == (usesGCM ? 28 : 30) else { return nil }
        var policy = srtp_policy_t()
        let profile = usesGCM ? srtp_profile_aead_aes_128_gcm : srtp_profile_aes128_cm_sha1_80
        srtp_crypto_policy_set_from_profile_for_rtp(&policy.rtp, profile)
        srtp_crypto_policy_set_from_profile_for_rtcp(&policy.rtcp, profile)
        policy.ssrc.type = isInbound ? ssrc_any_inbound : ssrc_any_outbound
        // A repaired packet may be this far behind the newest.
        policy.window_size = 1_024
        var key = key
        var made: srtp_t?
        // The key has the profile's length, and libsrtp2 keeps no pointer to it.
        let status = key.withUnsafeMutableBufferPointer {
            policy.key = $0.baseAddress
            return srtp_create(&made, &policy)
        }
        guard status == srtp_err_status_ok, let made else { return nil }
        session = made
    }

    deinit { srtp_dealloc(session) }

    /// False for a sequence number that was used before.
    func protect(_ packet: inout ByteBuffer, isControl: Bool) -> Bool {
        packet.reserveCapacity(minimumWritableBytes: Self.trailerLength)
        return apply(isControl ? srtp_protect_rtcp : srtp_protect, to: &packet)
    }

    /// Nil for a packet that is forged, damaged or repeated.
    func unprotect(_ datagram: ByteBuffer, isControl: Bool) -> ByteBuffer? {
        // The copy is aligned, as libsrtp2 requires, and does not keep the socket's large buffer alive.
        var packet = ByteBuffer(bytes: datagram.readableBytesView)
        return apply(isControl ? srtp_unprotect_rtcp : srtp_unprotect, to: &packet) ? packet : nil
    }

    /// Frees a stream's state. Its SSRC must never be sent again, because the key stream would repeat.
    func forget(_ ssrc: UInt32) { srtp_remove_stream(session, ssrc.bigEndian) }

    private typealias Step =
        @convention(c) (srtp_t?, UnsafeMutableRawPointer?, UnsafeMutablePointer<Int32>?) -> srtp_err_status_t

    private func apply(_ step: Step, to packet: inout ByteBuffer) -> Bool {
        var length = Int32(packet.writerIndex)
        // Each step works within `length` bytes, but for the trailer that `protect` has reserved.
        guard packet.withVeryUnsafeMutableBytes({ step(session, $0.baseAddress, &length) }) == srtp_err_status_ok else {
            return false
        }
        packet.moveWriterIndex(to: Int(length))
        return true
    }
}
