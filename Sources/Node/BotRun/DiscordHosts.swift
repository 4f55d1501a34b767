import FluxCore
import FluxOutgoing
import FluxSecurity

/// The host names that `flux bot run` answers for.
package enum DiscordHosts {
    /// With their subdomains. The last one is for a server without TLS (``BotRun/gatewayURL(insteadOf:)``).
    static let domains = [
        "discord.com", "discord.gg", "discord.media", "discordapp.com", "discordapp.net", "discord.invalid",
    ]

    /// Lines for a hosts file, which has no wildcards. The address is that of `preload.c`.
    static var hostsFile: String {
        let prefixes = ["", "www.", "ptb.", "canary.", "gateway.", "cdn.", "media."]
        return domains.flatMap { domain in prefixes.map { "127.77.0.1 \($0)\(domain)\n" } }.joined()
    }

    /// Whether a host, in lower case, is one of them.
    package static func contains(_ host: String) -> Bool { domains.contains { host.isWithin(domain: $0) } }

    /// A new authority that can vouch for these names alone, and a certificate of it for all of them. The authority's key is
    /// dropped, so it signs nothing else.
    static func makeCertificate(at now: Timestamp) throws(TLSError) -> (authorityPEM: [UInt8], identity: TLSIdentity) {
        // A bot may run for years. The name is random, because clients look an authority up by name, and runs may nest.
        var request = CertificateAuthority.Request(
            commonName: "flux bot run " + Hexadecimal.encode(SecureRandom.bytes(4)),
            validFrom: now.adding(seconds: -86_400), validUntil: now.adding(seconds: 3_650 * 86_400))
        let authority = try CertificateAuthority.generate(request, constrainedTo: domains)
        request.commonName = "flux bot run"
        request.hostNames = domains.flatMap { [$0, "*." + $0] }
        return (authority.identity.certificateChainPEM, try authority.issue(request))
    }
}
