import FluxAPI
import FluxOutgoing

/// The keys of the optional services for accounts: an OpenID provider, home servers, a mail server and push.
public struct SignInSettings: Sendable, Equatable {
    package var issuer: String?
    package var clientID: String?
    package var clientSecret: Secret?
    var clientSecretFile: String?
    package var providerName = "single sign-on"
    package var admitsAll = false

    package var homes = HomePolicy()

    package var mailHost: String?
    package var mailPort: Int?
    package var mailSecurity = MailServer.Security.starttls
    package var sender: String?
    package var mailUsername: String?
    package var mailPassword: Secret?
    var mailPasswordFile: String?

    package var pushContact: String?

    /// The broken rules, each with the key at which it is reported.
    var problems: [(key: String, message: String)] {
        var found: [(key: String, message: String)] = []
        func together(_ one: String, _ isSet: Bool, _ other: String, _ isOtherSet: Bool) {
            if isSet != isOtherSet { found.append((isSet ? one : other, "\(one) and \(other): set both or none")) }
        }
        func refuse(_ key: String, _ reason: String) { found.append((key, "\(key): \(reason)")) }
        together("auth.oidc.issuer", issuer != nil, "auth.oidc.client_id", clientID != nil)
        together("mail.host", mailHost != nil, "mail.from", sender != nil)
        together("mail.username", mailUsername != nil, "mail.password", mailPassword != nil)
        if let issuer, OpenIDProvider.trustedAddress(issuer) == nil {
            refuse("auth.oidc.issuer", "needs an https:// URL; http:// is for this machine only")
        }
        if let sender, MailSender(sender) == nil {
            refuse("mail.from", "needs an address, such as flux@example.org or Chess Club <flux@example.org>")
        }
        if let pushContact, WebAddress(pushContact)?.isSecure != true,
            !pushContact.hasPrefix("mailto:") || Mailbox(String(pushContact.dropFirst(7))) == nil
        {
            refuse("push.contact", "needs a URL, such as mailto:admin@example.org or https://example.org")
        }
        if mailPassword != nil, mailSecurity == .plain {
            refuse("mail.security", "plain would send mail.password unencrypted; use starttls or tls")
        }
        return found
    }
}
