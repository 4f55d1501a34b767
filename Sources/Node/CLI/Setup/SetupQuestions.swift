import FluxAPI
import FluxConfiguration
import FluxSecurity
import FluxStore
import Foundation

/// The five questions of `flux setup`. Each answer is tried before it counts. Values that the options have set are the defaults.
struct SetupQuestions {
    let dialogue: Dialogue
    var installation: Installation

    private var configuration: NodeConfiguration {
        get { installation.configuration }
        set { installation.configuration = newValue }
    }

    mutating func address(given: String?) async throws -> WebAddress {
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

    mutating func front(at address: WebAddress, given: String?) async throws -> ReverseProxy {
        let allowed = ReverseProxy.allCases.filter { ($0 != .plain) == address.isSecure }
        let choices = allowed.map(\.rawValue).joined(separator: ", ")
        let preset: ReverseProxy =
            !address.isSecure ? .plain : configuration.tls.certificate == nil ? .caddy : .certificate
        let front = try await dialogue.ask(
            "2. Proxy or own certificate (\(choices))", preset: preset.rawValue, given: given
        ) {
            guard let front = ReverseProxy(rawValue: $0.lowercased()), allowed.contains(front) else {
                throw CommandFailure(
                    .usage, "allowed for an \(address.isSecure ? "https" : "http"):// address: \(choices)")
            }
            if front == .certificate { try certificate() } else { configuration.tls = .init() }
            return front
        }
        if front.example != nil {
            if configuration.trustedProxies.isEmpty { configuration.trustedProxies = ["127.0.0.1", "::1"] }
        } else if configuration.listen == NodeConfiguration().listen {
            let isLocal = address.host == "localhost" || ClientAddress(address.host)?.isLoopback == true
            configuration.listen = Endpoint(host: isLocal ? "127.0.0.1" : "0.0.0.0", port: address.port)
        }
        return front
    }

    private mutating func certificate() throws {
        let chain = try dialogue.read(
            "   Certificate file", preset: configuration.tls.certificate ?? "/etc/flux/fullchain.pem")
        let key = try dialogue.read("   Key file", preset: configuration.tls.key ?? "/etc/flux/privkey.pem")
        try set("tls.cert", URL(fileURLWithPath: chain).path)
        try set("tls.key", URL(fileURLWithPath: key).path)
        try require(Doctor(installation: installation).certificate())
    }

    mutating func postgres() async throws {
        let preset = configuration.database.url == nil ? "private" : "own"
        try await dialogue.ask("3. Postgres (private: managed by Flux, own: your own server)", preset: preset) {
            answer in
            switch answer.lowercased() {
            case "private":
                try PrivatePostgres.requirePrograms()
                configuration.database.url = nil
            case "own":
                let url = try dialogue.read(
                    "   URL (hidden)", preset: configuration.database.url?.exposed ?? "", isSecret: true)
                try await useDatabase(url.normalized)
            case _ where answer.contains("://"): try await useDatabase(answer)
            default: throw CommandFailure(.usage, "allowed: private, own")
            }
        }
    }

    private mutating func useDatabase(_ url: String) async throws {
        guard url.hasPrefix("postgres://") || url.hasPrefix("postgresql://") else {
            throw CommandFailure(.usage, "expected postgres:// and then USER:PASSWORD@HOST/DATABASE")
        }
        let own = try installation.identity()?.cluster.bytes
        try await installation.withDatabase(at: url) { database in
            try await ServerCheck(database).requireDurability()
            guard try await DatabaseInfo(database).cluster == own else {
                throw CommandFailure(
                    .wrongCluster, "the database belongs to another server; `flux node join` adds a node to that one")
            }
            let warnings = try await DataLossCheck(database: database, url: url).run()
            if !warnings.isEmpty { dialogue.say(Finding.table(warnings)) }
        }
        configuration.database.url = Secret(url)
    }

    mutating func files() async throws {
        let usual = installation.dataDirectory + "/files"
        let preset = configuration.storage.kind == .s3 ? "s3" : configuration.storage.directory ?? usual
        try await dialogue.ask("4. Files (a directory, or s3)", preset: preset) { answer in
            guard answer.lowercased() != "s3" else { return try await bucket() }
            guard answer.hasPrefix("/") else {
                throw CommandFailure(.usage, "allowed: a path that begins with /, or s3")
            }
            if answer != usual { try prepare(directory: answer) }
            configuration.storage.kind = .directory
            configuration.storage.s3 = .init()
            configuration.storage.directory = answer == usual ? nil : answer
        }
    }

    /// The directory changes its owner, so it must hold nobody else's files.
    private func prepare(directory: String) throws {
        let manager = FileManager.default
        try manager.createDirectory(atPath: directory, withIntermediateDirectories: true)
        guard manager.isWritableFile(atPath: directory), try manager.contentsOfDirectory(atPath: directory).isEmpty
        else {
            throw CommandFailure(.cannotCreate, "\(directory) must be empty and writable")
        }
        try ServiceUser(owning: installation.dataDirectory)?.take(directory)
    }

    private mutating func bucket() async throws {
        configuration.storage.kind = .s3
        for name in ["endpoint", "bucket", "region", "access_key", "secret_key"] {
            let key = try key("storage.s3." + name)
            let answer = try dialogue.read(
                "   " + name, preset: key.read(configuration)?.line ?? "", isSecret: key.isSecret)
            guard !answer.isEmpty else { throw CommandFailure(.usage, "\(key.path) is required") }
            try set(key.path, answer.normalized)
        }
        try require(await Doctor(installation: installation).bucket())
    }

    mutating func registration(given: String?) async throws {
        try await dialogue.ask("5. Who may register (open, invitation, closed)", preset: "invitation", given: given) {
            try set("auth.registration", $0)
        }
    }

    private func key(_ path: String) throws(CommandFailure) -> ConfigurationKey {
        if let key = ConfigurationSchema.keys.first(where: { $0.path == path }) { return key }
        throw CommandFailure(.failure, "unknown key \(path)")
    }

    private mutating func set(_ path: String, _ text: String) throws(CommandFailure) {
        let key = try key(path)
        guard key.write(.scalar(text), &configuration) else { throw CommandFailure(.usage, key.refusal(of: text)) }
    }

    private func require(_ findings: [Finding]) throws(CommandFailure) {
        guard let problem = findings.first(where: { $0.level == .problem }) else { return }
        throw CommandFailure(.configuration, "\(problem.check): \(problem.text)")
    }
}
