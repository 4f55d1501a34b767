import COpenSSL
import FluxCore

/// A certificate and settings for DTLS-SRTP (RFC 5764). Peers know the certificate by its fingerprint alone.
public final class DTLSContext {
    /// SHA-256 of the certificate.
    public let fingerprint: [UInt8]
    let pointer: OpaquePointer

    /// Makes a new key, which is never stored.
    public init() throws(TLSError) {
        let (key, now) = (try CertificateAuthority.newKey(), Timestamp.now())
        let request = CertificateAuthority.Request(
            commonName: "flux", validFrom: now.adding(seconds: -86_400), validUntil: now.adding(seconds: 3_650 * 86_400)
        )
        let authority = try CertificateBuilder.build(request, key: key, issuer: nil, signingKey: key)
        // An authority's certificate may not sign handshakes, and browsers check that.
        let certificate = try CertificateBuilder.build(request, key: key, issuer: authority, signingKey: key)
        guard let fingerprint = certificate.fingerprint, let pointer = SSL_CTX_new(DTLS_method()) else {
            throw .configuration("out of memory")
        }
        (self.fingerprint, self.pointer) = (fingerprint, pointer)
        flux_SSL_CTX_set_session_cache_mode(pointer, Int(SSL_SESS_CACHE_OFF))
        SSL_CTX_set_options(
            pointer, UInt64(SSL_OP_NO_TICKET_BITS | SSL_OP_NO_RENEGOTIATION_BITS | SSL_OP_NO_QUERY_MTU_BITS))
        // Any certificate passes here. `DTLSConnection` gives out keys only if it has the expected fingerprint.
        SSL_CTX_set_verify(pointer, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT) { _, _ in 1 }
        guard flux_SSL_CTX_set_min_proto_version(pointer, DTLS1_2_VERSION) == 1,
            SSL_CTX_set_cipher_list(pointer, "ECDHE+AESGCM:ECDHE+CHACHA20") == 1,
            SSL_CTX_use_certificate(pointer, certificate.pointer) == 1,
            SSL_CTX_use_PrivateKey(pointer, key.pointer) == 1,
            // This function answers 0 for success.
            SSL_CTX_set_tlsext_use_srtp(pointer, "SRTP_AEAD_AES_128_GCM:SRTP_AES128_CM_SHA1_80") == 0
        else { throw .configuration(OpenSSLError.takeReason(otherwise: "DTLS is not available")) }
    }

    deinit { SSL_CTX_free(pointer) }
}
