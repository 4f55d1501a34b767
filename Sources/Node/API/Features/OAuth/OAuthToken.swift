import FluxCore
import FluxSecurity
import FluxStore

/// A client secret, a code or an access token: 256 random bits. It has no dot, unlike the tokens of people and bots.
struct OAuthToken {
    fileprivate static let length = 43

    let text: String

    init() { text = SecureRandom.text(byteCount: 32) }

    /// Nil for a text that cannot be one, which spares the lookup.
    init?(_ text: String) {
        guard text.utf8.count == Self.length, !text.utf8.contains(UInt8(ascii: ".")) else { return nil }
        self.text = text
    }

    var hash: [UInt8] { Digest.sha256(text.utf8) }
}

/// A refresh token: the key of its family, then 256 random bits of its own.
struct OAuthRefreshToken {
    private static let familyLength = 32

    let text: String

    /// The first of a family.
    init() { text = SecureRandom.text(byteCount: Self.familyLength / 4 * 3) + OAuthToken().text }

    init?(_ text: String) {
        guard text.utf8.count == Self.familyLength + OAuthToken.length else { return nil }
        self.text = text
    }

    init(after former: OAuthRefreshToken) {
        text = String(decoding: former.text.utf8.prefix(Self.familyLength), as: UTF8.self) + OAuthToken().text
    }

    var hash: [UInt8] { Digest.sha256(text.utf8) }
    var familyHash: [UInt8] { Digest.sha256(text.utf8.prefix(Self.familyLength)) }

    func paired(with access: OAuthToken) -> OAuthTokens.Pair {
        OAuthTokens.Pair(access: access.hash, family: familyHash, refresh: hash)
    }
}

extension OAuthTokens {
    /// What a text allows as an access token.
    func access(text: String) async throws -> Access? {
        guard let token = OAuthToken(text) else { return nil }
        return try await access(token.hash)
    }
}
