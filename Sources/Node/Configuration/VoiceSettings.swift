import FluxSecurity

/// The keys of voice and video.
public struct VoiceSettings: Sendable, Equatable {
    package static let usualPort = 7402

    package var isEnabled = true
    package var listen: Endpoint?
    /// Port 0 stands for the port that is listened on.
    package var publicAddresses: [Endpoint] = []
    package var turnURLs: [String] = []
    package var turnSecret: Secret?
    var turnSecretFile: String?

    /// The broken rules, each with the key at which it is reported.
    var problems: [(key: String, message: String)] {
        guard turnURLs.isEmpty != (turnSecret == nil) else { return [] }
        return [
            (
                turnURLs.isEmpty ? "voice.turn_secret" : "voice.turn_urls",
                "voice.turn_urls and voice.turn_secret: set both or none"
            )
        ]
    }
}

extension ConfigurationSchema {
    static let voice: [ConfigurationKey] = [
        ConfigurationKey(
            "voice.enabled", .flag, \.voice.isEnabled, "Opens the media port. Use the same value on all nodes."),
        ConfigurationKey(
            "voice.listen", optional: .endpoint, \.voice.listen,
            "The media port, UDP and TCP; 0.0.0.0 includes IPv6. Default: 7402, or a free port if that is taken, on the address of "
                + "listen. If that is the loopback: on all addresses, but without a public_url only for this machine."),
        ConfigurationKey(
            "voice.public_addresses", list: publicAddress, \.voice.publicAddresses,
            "The addresses advertised to clients, for a node behind NAT. A host name is looked up every 10 seconds."),
        ConfigurationKey(
            "voice.turn_urls", list: turnURL, \.voice.turnURLs,
            "TURN servers for clients that cannot reach the media port."),
        ConfigurationKey(
            "voice.turn_secret", optional: .secret("a secret"), \.voice.turnSecret, secret: true,
            "coturn's static-auth-secret."),
        ConfigurationKey(
            "voice.turn_secret_file", optional: .path, \.voice.turnSecretFile,
            "A file that contains it, instead of turn_secret."),
    ]

    private static let publicAddress = ConfigurationValueType<Endpoint>(
        allowed: "an IP address or a host name, with a port if that differs",
        scalar: { text in
            let endpoint = Endpoint(text) ?? Endpoint(host: text, port: 0)
            let isValid = ClientAddress(endpoint.host) == nil ? isHostName(endpoint.host) : !endpoint.isEveryAddress
            return isValid ? endpoint : nil
        }, text: { $0.port == 0 ? $0.host : $0.description })

    /// A name whose last label is a number is a mistyped address.
    private static func isHostName(_ text: String) -> Bool {
        let labels = text.split(separator: ".", omittingEmptySubsequences: false)
        return text.utf8.count <= 253 && labels.last?.contains(where: \.isLetter) == true
            && labels.allSatisfy {
                !$0.isEmpty && $0.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") }
            }
    }

    private static let turnURL = ConfigurationValueType<String>(
        allowed: "a URL such as turn:HOST:3478 or turns:HOST:443",
        scalar: { ($0.hasPrefix("turn:") || $0.hasPrefix("turns:")) && !$0.contains("/") ? $0 : nil }, text: { $0 })
}
