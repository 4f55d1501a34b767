/// What a server and `flux bot run` agree on (protocol 2).
package enum BotRun {
    /// The header that `flux bot run` adds to every request.
    package static let header = "x-flux-bot-run"

    /// The gateway's URL for a program under `flux bot run`.
    ///
    /// Libraries insist on TLS for voice, and some for the gateway. A server without TLS therefore names a host for which
    /// the command has a certificate. It resolves nowhere else (RFC 6761), so a socket that escapes gives Discord no token.
    package static func gatewayURL(insteadOf own: String) -> String {
        own.hasPrefix("ws://") ? "wss://gateway.discord.invalid/" : own
    }
}
