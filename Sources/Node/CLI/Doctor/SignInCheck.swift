import FluxConfiguration
import FluxOutgoing
import FluxRuntime
import FluxSecurity

/// Tries the mail server and the OpenID provider, where they are configured.
struct SignInCheck {
    /// Providers at which anybody can get an account.
    private static let publicProviders = ["accounts.google.com", "appleid.apple.com", "gitlab.com", "codeberg.org"]

    let configuration: NodeConfiguration
    let origin: String

    func run() async -> [Finding] { await mail() + provider() + admission() }

    private func mail() async -> [Finding] {
        guard let server = configuration.mailServer() else { return [] }
        return [await .mail(server)]
    }

    private func provider() async -> [Finding] {
        guard
            let provider = configuration.openIDProvider(
                origin: PublicOrigin(url: origin), http: configuration.outgoingHTTP())
        else { return [] }
        do {
            try await provider.check()
            return [Finding("openid", .ok, "the provider answers, and does not refuse the client")]
        } catch {
            return [Finding("openid", failed: error, remedy: "Check auth.oidc.issuer, client_id and client_secret.")]
        }
    }

    func admission() -> [Finding] {
        guard configuration.signIn.admitsAll, let host = configuration.signIn.issuer.flatMap({ WebAddress($0) })?.host,
            Self.publicProviders.contains(host)
        else { return [] }
        return [
            Finding(
                "openid", .warning, "anybody with an account at \(host) may register",
                remedy: "Turn auth.oidc.admit_all off, unless the provider limits this client to your organisation.")
        ]
    }
}
