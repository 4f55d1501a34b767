import FluxConfiguration
import FluxOutgoing
import FluxRuntime
import FluxSecurity
import Foundation

extension SetupQuestions {
    private var ports: PortCheck { PortCheck(installation: installation, startsNode: startsNode) }

    /// The first two questions. A port or a domain that fails may be the fault of either answer, so both are asked again.
    mutating func addressAndFront(address: String?, front: String?) async throws -> (WebAddress, ReverseProxy) {
        try await ports.require(configuration.adminListen, or: "choose another with --admin-listen")
        try await ports.require(configuration.clusterListen, or: "choose another with --cluster-listen")
        var (givenAddress, givenFront, preset) = (address, front, configuration)
        while true {
            let address = try await self.address(given: givenAddress.take())
            let front = try await self.front(at: address, given: givenFront.take())
            do {
                if front.example == nil { try await listen(at: address) } else { try await listenBehindProxy() }
                return (address, front)
            } catch let failure as CommandFailure where dialogue.isInteractive {
                dialogue.say("  " + failure.message)
                preset.publicURL = configuration.publicURL
                configuration = preset
            }
        }
    }

    private mutating func address(given: String?) async throws -> WebAddress {
        let preset = configuration.publicURL ?? "http://localhost:\(configuration.listen.port)"
        return try await dialogue.ask("1. Address, such as chat.example.org", preset: preset, given: given) { answer in
            try set("public_url", answer.contains("://") ? answer : "https://" + answer)
            // The host goes into a proxy's configuration.
            guard let address = WebAddress(configuration.publicURL ?? ""),
                address.host.allSatisfy({ $0.isLetter || $0.isNumber || ".-:".contains($0) })
            else { throw CommandFailure(.usage, "a host name has only letters, digits, dots and hyphens") }
            return address
        }
    }

    private mutating func front(at address: WebAddress, given: String?) async throws -> ReverseProxy {
        let allowed = ReverseProxy.allCases.filter { ($0 != .plain) == address.isSecure }
        let choices = allowed.map(\.rawValue).joined(separator: ", ")
        let preset = await usualFront(at: address)
        if address.certifiableDomain != nil, dialogue.isInteractive || given ?? preset.rawValue == "acme" {
            let authority = WebAddress(configuration.tls.acme.directory)?.host ?? ""
            dialogue.say(
                "   With acme, Flux gets its certificate from \(authority), and you accept that service's terms.")
        }
        return try await dialogue.ask("2. Certificate or proxy (\(choices))", preset: preset.rawValue, given: given) {
            guard let front = ReverseProxy(rawValue: $0.lowercased()), allowed.contains(front) else {
                throw CommandFailure(
                    .usage, "allowed for an \(address.isSecure ? "https" : "http"):// address: \(choices)")
            }
            configuration.tls.acme.isEnabled = front == .acme
            switch front {
            case .acme where address.certifiableDomain == nil:
                throw CommandFailure(
                    .usage, "\(address.host) is not a domain; give one such as chat.example.org, or choose certificate")
            case .acme: (configuration.tls.certificate, configuration.tls.key) = (nil, nil)
            case .certificate: try certificate()
            default: configuration.tls = .init()
            }
            try require(CertificateCheck(installation: installation).files())
            return front
        }
    }

    /// ACME for a domain, unless something suggests a proxy.
    private func usualFront(at address: WebAddress) async -> ReverseProxy {
        if !address.isSecure { return .plain }
        if configuration.tls.certificate != nil { return .certificate }
        if configuration.tls.acme != NodeConfiguration().tls.acme { return .acme }
        guard startsNode, address.certifiableDomain != nil, configuration.listen == NodeConfiguration().listen,
            configuration.trustedProxies.isEmpty
        else { return .caddy }
        return await PortCheck.failure(at: Endpoint(host: "::", port: address.port)) == EADDRINUSE ? .caddy : .acme
    }

    private mutating func certificate() throws {
        let chain = try dialogue.read(
            "   Certificate file", preset: configuration.tls.certificate ?? "/etc/flux/fullchain.pem")
        let key = try dialogue.read("   Key file", preset: configuration.tls.key ?? "/etc/flux/privkey.pem")
        try set("tls.cert", URL(fileURLWithPath: chain).path)
        try set("tls.key", URL(fileURLWithPath: key).path)
    }

    private mutating func listenBehindProxy() async throws {
        if configuration.trustedProxies.isEmpty { configuration.trustedProxies = ["127.0.0.1", "::1"] }
        let preset = configuration.listen.description
        try await dialogue.ask("   Where the node listens", preset: preset, given: preset) {
            try set("listen", $0)
            try await ports.require(configuration.listen, or: "choose another with --listen")
        }
    }

    private mutating func listen(at address: WebAddress) async throws {
        if configuration.listen == NodeConfiguration().listen {
            let isLocal = address.host == "localhost" || ClientAddress(address.host)?.isLoopback == true
            configuration.listen = Endpoint(host: isLocal ? "127.0.0.1" : "::", port: address.port)
        }
        let proxy = "put Flux behind a proxy with --front"
        try await ports.require(configuration.listen, or: address.isSecure ? proxy : "give the address another port")
        if let endpoint = configuration.httpListen {
            try await ports.require(endpoint, or: proxy)
        } else if address.isSecure, configuration.listen.port == 443 {
            await redirectIfFree()
        }
        // The service has another working directory.
        let roots = configuration.tls.acme.authoritiesFile
        configuration.tls.acme.authoritiesFile = roots.map { URL(fileURLWithPath: $0).path }
        if startsNode { try await ACMESetup(dialogue: dialogue, configuration: configuration).tryDomain() }
    }

    private mutating func redirectIfFree() async {
        let endpoint = Endpoint(host: configuration.listen.host, port: 80)
        if FileManager.default.fileExists(atPath: "/etc/letsencrypt/renewal") {
            dialogue.say("Port 80 stays free for certbot. tls.http_listen would redirect it to HTTPS.")
        } else if await PortCheck.failure(at: endpoint) == nil {
            configuration.tls.httpListen = endpoint
            dialogue.say("Port 80 will redirect to HTTPS. Remove tls.http_listen if your renewals need that port.")
        }
    }
}
