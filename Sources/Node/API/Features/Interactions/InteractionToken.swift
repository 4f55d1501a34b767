import FluxSecurity

/// The secret with which a bot answers one interaction. Only its hash is stored.
struct InteractionToken: Sendable {
    /// "interaction:" in base64, as on Discord. It tells these tokens from those of webhooks.
    private static let prefix = "aW50ZXJhY3Rpb246"

    let text: String

    /// Draws a new token.
    init() { text = Self.prefix + SecureRandom.text(byteCount: 48) }

    /// Nil if the text is another kind of token.
    init?(_ text: String) {
        guard text.hasPrefix(Self.prefix) else { return nil }
        self.text = text
    }

    var hash: [UInt8] { Digest.sha256(Array(text.utf8)) }
}
