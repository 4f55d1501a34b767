import FluxAPI
import FluxOutgoing

/// The keys with which a node gets its own certificate (RFC 8555).
public struct ACMESettings: Sendable, Equatable {
    package var isEnabled = false
    package var directory = "https://acme-v02.api.letsencrypt.org/directory"
    package var authoritiesFile: String?
    package var email: String?
}

extension WebAddress {
    /// The host, if the address is `https` and an ACME server can validate its host: no IP address and no bare name.
    package var certifiableDomain: String? {
        let labels = host.split(separator: ".", omittingEmptySubsequences: false)
        let areValid = labels.allSatisfy { label in
            (1...63).contains(label.count) && label.first != "-" && label.last != "-"
                && label.allSatisfy { $0.isLetter || $0.isNumber || $0 == "-" }
        }
        return isSecure && areValid && labels.count > 1 && labels.last?.contains(where: \.isLetter) == true ? host : nil
    }
}

extension NodeConfiguration {
    /// The domain that the node gets a certificate for; nil without ACME.
    package var acmeDomain: String? {
        tls.acme.isEnabled ? publicURL.flatMap(WebAddress.init)?.certifiableDomain : nil
    }

    /// Where plain HTTP is redirected and challenges are answered, if anywhere.
    package var httpListen: Endpoint? {
        tls.httpListen ?? (tls.acme.isEnabled ? Endpoint(host: listen.host, port: 80) : nil)
    }

    /// The broken rules of the section `tls`, each with the key at which it is reported.
    var tlsProblems: [(key: String, message: String)] {
        var found: [(key: String, message: String)] = []
        func refuse(_ key: String, _ reason: String) { found.append((key, "\(key): \(reason)")) }
        if (tls.certificate == nil) != (tls.key == nil) {
            found.append((tls.certificate == nil ? "tls.key" : "tls.cert", "tls.cert and tls.key: set both or none"))
        }
        if tls.acme.isEnabled, tls.certificate != nil {
            refuse("tls.acme.enabled", "tls.cert is set too; keep one")
        } else if tls.acme.isEnabled, acmeDomain == nil {
            refuse("tls.acme.enabled", "needs a public_url with https and a domain, such as https://chat.example.org")
        }
        if WebAddress(tls.acme.directory)?.isSecure != true { refuse("tls.acme.directory", "needs an https:// URL") }
        if let email = tls.acme.email, Mailbox(email) == nil {
            refuse("tls.acme.email", "needs a bare address, such as admin@example.org")
        }
        if tls.httpListen != nil, !tls.isEnabled { refuse("tls.http_listen", "needs tls.acme.enabled or tls.cert") }
        return found
    }
}

extension ConfigurationSchema {
    static let acme: [ConfigurationKey] = [
        ConfigurationKey(
            "tls.acme.enabled", .flag, \.tls.acme.isEnabled,
            "Get and renew a certificate for the domain of public_url, and accept the certificate authority's terms. "
                + "The default of listen becomes [::] with the port of public_url."),
        ConfigurationKey(
            "tls.acme.directory", .text("an https:// URL"), \.tls.acme.directory,
            "The certificate authority's ACME directory."),
        ConfigurationKey(
            "tls.acme.ca_file", optional: .path, \.tls.acme.authoritiesFile,
            "PEM: the roots that are trusted for the directory, instead of the system's."),
        ConfigurationKey(
            "tls.acme.email", optional: .text("an email address"), \.tls.acme.email,
            "The contact of a new ACME account."),
    ]
}
