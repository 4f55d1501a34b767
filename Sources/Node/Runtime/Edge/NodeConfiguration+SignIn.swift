import FluxAPI
import FluxConfiguration
import FluxOutgoing
import FluxSecurity

extension NodeConfiguration {
    /// Nil where none is configured.
    package func openIDProvider(origin: PublicOrigin, http: OutgoingHTTP) -> OpenIDProvider? {
        guard let issuer = signIn.issuer, let clientID = signIn.clientID else { return nil }
        let settings = OpenIDProvider.Settings(
            issuer: issuer, clientID: clientID, clientSecret: signIn.clientSecret?.exposed, name: signIn.providerName,
            admitsAll: signIn.admitsAll)
        return OpenIDProvider(settings, origin: origin, http: http)
    }

    /// Nil where none is configured.
    package func mailServer() -> MailServer? {
        guard let host = signIn.mailHost, let sender = signIn.sender.flatMap(MailSender.init) else { return nil }
        let usualPort =
            switch signIn.mailSecurity {
            case .starttls: 587
            case .tls: 465
            case .plain: 25
            }
        return MailServer(
            host: host, port: signIn.mailPort ?? usualPort, security: signIn.mailSecurity, sender: sender,
            account: signIn.mailUsername.map { ($0, signIn.mailPassword?.exposed ?? "") }, refusal: outgoingRefusal)
    }
}
