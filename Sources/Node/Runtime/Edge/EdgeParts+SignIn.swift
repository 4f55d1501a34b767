import FluxAPI
import FluxConfiguration

extension EdgeParts {
    /// Adds the ways to sign in and to look after an account.
    func addSignIn() throws(CommandFailure) -> [Chore] {
        let mail = try mailServer().map { AccountMail(system: accounts, server: $0) }
        AccountFeature(
            system: accounts, services: services, gate: store.settings.registrationGate, provider: provider, mail: mail
        ).register(in: routes)
        guard let mail else { return [] }
        return [mail.deliver]
    }

    private var provider: OpenIDProvider? {
        let keys = configuration.signIn
        guard let issuer = keys.issuer, let clientID = keys.clientID else { return nil }
        let settings = OpenIDProvider.Settings(
            issuer: issuer, clientID: clientID, clientSecret: keys.clientSecret?.exposed, name: keys.providerName,
            admitsAll: keys.admitsAll)
        return OpenIDProvider(settings, origin: accounts.origin, http: outgoing)
    }

    private func mailServer() throws(CommandFailure) -> MailServer? {
        let keys = configuration.signIn
        guard let host = keys.mailHost, let sender = keys.sender.flatMap(Mailbox.init) else { return nil }
        let usualPort =
            switch keys.mailSecurity {
            case .starttls: 587
            case .tls: 465
            case .plain: 25
            }
        do {
            return try MailServer(
                host: host, port: keys.mailPort ?? usualPort, security: keys.mailSecurity, sender: sender,
                account: keys.mailUsername.map { ($0, keys.mailPassword?.exposed ?? "") }, group: group)
        } catch { throw CommandFailure(.configuration, "mail: \(error)") }
    }
}
