import FluxAPI

extension ConfigurationSchema {
    static let provider: [ConfigurationKey] = [
        ConfigurationKey(
            "auth.oidc.issuer", optional: .text("an https:// URL"), \.signIn.issuer,
            "An OpenID Connect provider, exactly as it names itself. Register public_url/login/oidc there as the redirect."
        ),
        ConfigurationKey(
            "auth.oidc.client_id", optional: .text("a client id"), \.signIn.clientID,
            "This server's id at the provider."),
        ConfigurationKey(
            "auth.oidc.client_secret", optional: .secret("a client secret"), \.signIn.clientSecret, secret: true,
            "Its secret. Nothing: a public client."),
        ConfigurationKey(
            "auth.oidc.client_secret_file", optional: .path, \.signIn.clientSecretFile,
            "A file that holds it, instead of client_secret."),
        ConfigurationKey(
            "auth.oidc.name", .text("a name"), \.signIn.providerName, "The provider's name on the log-in button."),
        ConfigurationKey(
            "auth.oidc.admit_all", .flag, \.signIn.admitsAll,
            "Everybody whom the provider knows may make an account, whatever auth.registration says."),
    ]

    static let mail: [ConfigurationKey] = [
        ConfigurationKey(
            "mail.host", optional: .text("a host name"), \.signIn.mailHost, "The SMTP server. Nothing: no mail is sent."
        ),
        ConfigurationKey(
            "mail.port", optional: .number(1...65_535), \.signIn.mailPort,
            "Its port. Nothing: 587 for starttls, 465 for tls, 25 for plain."),
        ConfigurationKey("mail.security", .choice(), \.signIn.mailSecurity, "How the connection is protected."),
        ConfigurationKey("mail.from", optional: .text("an e-mail address"), \.signIn.sender, "The sender's address."),
        ConfigurationKey(
            "mail.username", optional: .text("a user name"), \.signIn.mailUsername, "The account at the server."),
        ConfigurationKey(
            "mail.password", optional: .secret("a password"), \.signIn.mailPassword, secret: true, "Its password."),
        ConfigurationKey(
            "mail.password_file", optional: .path, \.signIn.mailPasswordFile,
            "A file that holds it, instead of password."),
    ]
}
