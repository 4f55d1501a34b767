extension ConfigurationSchema {
    static let provider: [ConfigurationKey] = [
        ConfigurationKey(
            "auth.oidc.issuer", optional: .text("an https:// URL"), \.signIn.issuer,
            "An OpenID Connect provider, exactly as in its issuer field. Register public_url/login/oidc there as the redirect URI."
        ),
        ConfigurationKey(
            "auth.oidc.client_id", optional: .text("a client id"), \.signIn.clientID,
            "This server's client id at the provider."),
        ConfigurationKey(
            "auth.oidc.client_secret", optional: .secret("a client secret"), \.signIn.clientSecret, secret: true,
            "The client secret. Unset for a public client."),
        ConfigurationKey(
            "auth.oidc.client_secret_file", optional: .path, \.signIn.clientSecretFile,
            "A file that contains it, instead of client_secret."),
        ConfigurationKey(
            "auth.oidc.name", .text("a name"), \.signIn.providerName, "The provider's name on the login button."),
        ConfigurationKey(
            "auth.oidc.admit_all", .flag, \.signIn.admitsAll,
            "Any user of the provider may create an account, unless auth.registration is approval."),
    ]

    static let push: [ConfigurationKey] = [
        ConfigurationKey(
            "push.contact", optional: .text("a mailto: or https:// URL"), \.signIn.pushContact,
            "Where push services can reach you. Default: public_url.")
    ]

    static let mail: [ConfigurationKey] = [
        ConfigurationKey(
            "mail.host", optional: .text("a host name"), \.signIn.mailHost,
            "The SMTP server. If unset, no mail is sent."
        ),
        ConfigurationKey(
            "mail.port", optional: .number(1...65_535), \.signIn.mailPort,
            "Its port. Default: 587 for starttls, 465 for tls, 25 for plain."),
        ConfigurationKey("mail.security", .choice(), \.signIn.mailSecurity, "How the connection is encrypted."),
        ConfigurationKey(
            "mail.from", optional: .text("an email address"), \.signIn.sender,
            "The sender's address, with or without a name."),
        ConfigurationKey(
            "mail.username", optional: .text("a username"), \.signIn.mailUsername, "The SMTP username."),
        ConfigurationKey(
            "mail.password", optional: .secret("a password"), \.signIn.mailPassword, secret: true, "Its password."),
        ConfigurationKey(
            "mail.password_file", optional: .path, \.signIn.mailPasswordFile,
            "A file that contains it, instead of password."),
    ]
}
