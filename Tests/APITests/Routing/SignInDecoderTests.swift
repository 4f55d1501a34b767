import FluxCore
import FluxSecurity
import Testing

@testable import FluxAPI

/// The decoders of what authenticator apps and OpenID providers send, and of mail addresses.
struct SignInDecoderTests {
    private static let secret = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ"
    private static let claims: JSON = ["iss": "i", "aud": "c", "exp": 1_000, "nonce": "n", "sub": "s"]

    private func token(_ claims: [UInt8]) -> IdentityToken? {
        try? IdentityToken(
            "e30.\(Base64URL.encode(claims)).x", issuer: "i", clientID: "c", nonce: "n",
            at: Timestamp(milliseconds: 1_000_000))
    }

    /// The last six digits of the SHA-1 values in appendix B of RFC 6238.
    @Test func codesAgreeWithTheStandard() throws {
        let generator = try #require(OneTimePassword(base32: Self.secret))
        for (seconds, code): (Int64, String) in [(59, "287082"), (1_111_111_109, "081804"), (20_000_000_000, "353130")]
        {
            let steps = [0, 30, 60].map {
                generator.step(of: code, at: Timestamp(milliseconds: (seconds + $0) * 1_000))
            }
            let expected: [Int64?] = [seconds / 30, seconds / 30, nil]
            #expect(steps == expected)
        }
    }

    @Test func everyClaimOfAnIDTokenCounts() {
        #expect(token(Self.claims.encoded())?.subject == "s")
        let wrong: [(String, JSON)] = [
            ("iss", "j"), ("aud", "d"), ("aud", ["c", "d"]), ("azp", "d"), ("exp", 900), ("nonce", "m"), ("sub", ""),
        ]
        for (key, value) in wrong {
            var claims = Self.claims.objectValue ?? JSONObject()
            claims[key] = value
            #expect(token(JSON.object(claims).encoded()) == nil, "\(key)")
        }
    }

    @Test func damagedInputIsRefusedOrStaysWithinBounds() async {
        var state: UInt64 = 23
        func damaged(_ bytes: some Sequence<UInt8>) -> [UInt8] {
            bytes.compactMap { byte in
                state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
                let draw = state >> 58
                return draw == 0 ? nil : draw < 3 ? UInt8(truncatingIfNeeded: state >> 32) : byte
            }
        }
        func text(_ sample: String) -> String { String(decoding: damaged(sample.utf8), as: UTF8.self) }
        for _ in 0..<5_000 {
            if let token = token(damaged(Self.claims.encoded())) { #expect(!token.subject.isEmpty) }
            if let generator = OneTimePassword(base32: text(Self.secret)) { #expect(generator.secret.count >= 16) }
            if let mailbox = Mailbox(text("ada@example.org")) {
                #expect(Set(mailbox.text.utf8).isDisjoint(with: "\0\r\n <>,;\"".utf8))
            }
            if let sender = MailSender(text("Club <ada@example.org>")) {
                let unfolded = sender.header.replacing("\r\n ", with: " ")
                #expect(unfolded.utf8.allSatisfy { (32..<127).contains($0) })
            }
            await Task.yield()
        }
    }
}
