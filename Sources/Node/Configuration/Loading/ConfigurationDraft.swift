import FluxOutgoing
import FluxStore

/// A configuration while its sources are laid over each other.
struct ConfigurationDraft {
    private var configuration = NodeConfiguration()
    private var places: [String: ConfigurationProblem.Place] = [:]
    private var problems: [ConfigurationProblem] = []
    private var warnings: [String] = []

    private static let keysByPath = Dictionary(uniqueKeysWithValues: ConfigurationSchema.keys.map { ($0.path, $0) })
    /// Every proper prefix of a key's path.
    private static let sections = Set(ConfigurationSchema.keys.flatMap { prefixes(of: $0.path) })

    private static func prefixes(of path: String) -> [String] {
        let parts = path.split(separator: ".")
        return (1..<max(1, parts.count)).map { parts.prefix($0).joined(separator: ".") }
    }

    /// Lays a file's values over what is there.
    mutating func take(_ document: ConfigurationDocument, file: String) {
        problems += document.problems
        var refused: [String] = []
        for entry in document.entries {
            // Below an unknown section every key is unknown; saying so once is enough.
            guard !refused.contains(where: { entry.path.hasPrefix($0 + ".") }) else { continue }
            let place = ConfigurationProblem.Place.file(file, line: entry.line)
            switch (entry.text, Self.keysByPath[entry.path], Self.sections.contains(entry.path)) {
            case (.scalar("")?, let key?, _):  // left empty: not set
                if entry.isTilde, let preset = key.read(NodeConfiguration()) {
                    warnings.append(
                        "\(place): \(key.path): ~ alone means null in YAML, so the default is used, \(preset.line); "
                            + "write the path out if a home directory was meant")
                } else if key.path == "web.colors" {
                    warnings.append("\(place): \(key.path) is empty, so the default is used; a # begins a comment")
                }
            case (.scalar("")?, nil, true), (nil, nil, true): break
            case (_?, let key?, _) where places[key.path] != nil:
                report(.init(place: place, message: "duplicate key: \(key.path)"))
            case (let text?, let key?, _): set(key, to: text, from: place)
            case (nil, let key?, _):
                problems.append(
                    .init(place: place, message: "\(key.path) is a value, not a section; allowed: \(key.allowed)"))
                refused.append(entry.path)
            case (_?, nil, true):
                problems.append(
                    .init(place: place, message: "\(entry.path) is a section; its keys go below it, indented"))
            case (_, nil, false):
                reportUnknown(entry.path, at: place)
                refused.append(entry.path)
            }
        }
    }

    /// Sets a key by its path.
    mutating func set(path: String, to text: ConfigurationText, from place: ConfigurationProblem.Place) {
        guard let key = Self.keysByPath[path] else { return reportUnknown(path, at: place) }
        set(key, to: text, from: place)
    }

    /// Sets a key, or reports why not.
    mutating func set(_ key: ConfigurationKey, to text: ConfigurationText, from place: ConfigurationProblem.Place) {
        guard !text.line.namesVariable else {
            let message =
                "variables (${NAME}) are not expanded here; set \(key.environmentName) in the environment instead"
            return report(.init(place: place, message: "\(key.path): \(message)"))
        }
        guard key.write(text, &configuration) else {
            return report(.init(place: place, message: key.refusal(of: text.line)))
        }
        places[key.path] = place
    }

    /// Adds a problem.
    mutating func report(_ problem: ConfigurationProblem) {
        problems.append(problem)
    }

    /// Adds a problem at the place where a key was set.
    private mutating func report(_ message: String, at path: String) {
        report(.init(place: places[path] ?? .preset, message: message))
    }

    /// The checked configuration, its secrets read from their files.
    consuming func finished(warnings: [String]) throws(ConfigurationProblems) -> LoadedConfiguration {
        readSecrets()
        if configuration.tls.acme.isEnabled, places["listen"] == nil,
            let address = configuration.publicURL.flatMap(WebAddress.init)
        {
            configuration.listen = Endpoint(host: "::", port: address.port)
        }
        checkWhole()
        guard problems.isEmpty else { throw ConfigurationProblems(problems: problems) }
        return LoadedConfiguration(
            configuration: configuration, places: places, warnings: self.warnings + warnings)
    }

    private mutating func reportUnknown(_ path: String, at place: ConfigurationProblem.Place) {
        // Without a space behind its colon a value, which may be a secret, becomes a part of the key.
        if let colon = path.firstIndex(of: ":") {
            return report(.init(place: place, message: "\(path[..<colon]): a space must follow the colon"))
        }
        let section = path.split(separator: ".").dropLast().joined(separator: ".")
        let candidates = Set(Self.keysByPath.keys).union(Self.sections)
        let hint: String
        if let nearest = EditDistance.nearest(to: path, among: candidates.sorted()) {
            hint = "did you mean \(nearest)?"
        } else {
            let here = candidates.filter { $0.split(separator: ".").dropLast().joined(separator: ".") == section }
            let known = here.isEmpty ? candidates.filter { !$0.contains(".") } : here
            hint = "valid keys: " + known.sorted().joined(separator: ", ")
        }
        report(.init(place: place, message: "unknown key \(path); \(hint)"))
    }

    private mutating func readSecrets() {
        configuration.database.url = secret(
            "database.url", given: configuration.database.url, file: configuration.database.urlFile)
        let store = configuration.storage.s3
        configuration.storage.s3.accessKey = secret(
            "storage.s3.access_key", given: store.accessKey, file: store.accessKeyFile)
        configuration.storage.s3.secretKey = secret(
            "storage.s3.secret_key", given: store.secretKey, file: store.secretKeyFile)
        let signIn = configuration.signIn
        configuration.signIn.clientSecret = secret(
            "auth.oidc.client_secret", given: signIn.clientSecret, file: signIn.clientSecretFile)
        configuration.signIn.mailPassword = secret(
            "mail.password", given: signIn.mailPassword, file: signIn.mailPasswordFile)
        let voice = configuration.voice
        configuration.voice.turnSecret = secret(
            "voice.turn_secret", given: voice.turnSecret, file: voice.turnSecretFile)
        let gifs = configuration.gifs
        configuration.gifs.key = secret("gifs.api_key", given: gifs.key, file: gifs.keyFile)
        configuration.outgoingProxyURL = secret(
            "outgoing.proxy", given: configuration.outgoingProxyURL, file: configuration.outgoingProxyFile)
        let (secrets, backup) = (configuration.secrets, configuration.backup)
        configuration.secrets.key = secret("secrets.key", given: secrets.key, file: secrets.keyFile)
        configuration.secrets.previousKey = secret(
            "secrets.previous_key", given: secrets.previousKey, file: secrets.previousKeyFile)
        configuration.backup.passphrase = secret(
            "backup.passphrase", given: backup.passphrase, file: backup.passphraseFile)
        configuration.backup.targetPassphrase = secret(
            "backup.target_passphrase", given: backup.targetPassphrase, file: backup.targetPassphraseFile)
        configuration.backup.s3.accessKey = secret(
            "backup.s3.access_key", given: backup.s3.accessKey, file: backup.s3.accessKeyFile)
        configuration.backup.s3.secretKey = secret(
            "backup.s3.secret_key", given: backup.s3.secretKey, file: backup.s3.secretKeyFile)
    }

    /// The secret of a key, or the content of the file that its `_file` twin names. Where both are set, the source
    /// of higher rank wins, so that a file's key can be overridden from the environment.
    private mutating func secret(_ path: String, given: Secret?, file: String?) -> Secret? {
        let filePath = path + "_file"
        guard let file else { return given }
        let place = places[filePath] ?? .preset
        if given != nil {
            let rank = (places[path] ?? .preset).rank
            if rank > place.rank { return given }
            if rank == place.rank {
                report(.init(place: place, message: "\(path) and \(filePath) are both set; keep one"))
                return given
            }
        }
        do throws(TextFile.Failure) {
            let content = try TextFile.read(file).normalized
            guard !content.isEmpty else { throw TextFile.Failure(reason: "the file is empty") }
            return Secret(content)
        } catch {
            // Somebody may have put the secret itself where its file belongs.
            let name = file.hasPrefix("/") || file.hasPrefix(".") ? file : filePath
            report(.init(place: place, message: "\(name): \(error.reason)"))
            return nil
        }
    }

    /// Checks the rules that involve several keys.
    private mutating func checkWhole() {
        for (key, message) in configuration.tlsProblems { report(message, at: key) }
        checkDatabase()
        if configuration.clusterAdvertise == nil, configuration.clusterListen.isEveryAddress {
            report(
                "cluster_listen: other nodes cannot connect to a wildcard address; set cluster_advertise to the "
                    + "address that they can reach", at: "cluster_listen")
        }
        if configuration.clusterAdvertise?.isEveryAddress == true {
            report(
                "cluster_advertise: other nodes cannot connect to a wildcard address; use one that they can reach",
                at: "cluster_advertise")
        }
        if let address = configuration.clusterAdvertise, address.port == 0 {
            report("cluster_advertise: needs a port", at: "cluster_advertise")
        }
        checkStorage()
        for (key, message) in configuration.secrets.problems + configuration.backup.problems
            + configuration.outgoingProblems
        {
            report(message, at: key)
        }
        let gifs = configuration.gifs.problems(hasImageProxy: configuration.proxiesImages)
        for (key, message) in configuration.signIn.problems + configuration.voice.problems + gifs
            + configuration.discord.problems
        {
            report(message, at: key)
        }
    }

    private mutating func checkDatabase() {
        guard let url = configuration.database.url?.exposed else { return }
        let place = places["database.url"] ?? places["database.url_file"] ?? .preset
        guard url.hasPrefix("postgres://") || url.hasPrefix("postgresql://") else {
            return report(
                .init(place: place, message: "database.url: the value is invalid; allowed: a postgres:// URL"))
        }
        do throws(StoreError) {
            _ = try ConnectionString(url)
        } catch {
            report(.init(place: place, message: "database.url: \(error)"))
        }
    }

    private mutating func checkStorage() {
        let store = configuration.storage.s3
        guard configuration.storage.kind == .s3 else {
            // Who says `kind: directory` means it; keys of a store in the environment may be there for other programs.
            let named = ["endpoint", "bucket", "access_key", "access_key_file", "secret_key", "secret_key_file"]
                .map { "storage.s3.\($0)" }
                .first { path in
                    switch places[path] {
                    case .file?: true
                    case _?: path.hasSuffix("endpoint") || path.hasSuffix("bucket")
                    case nil: false
                    }
                }
            if let named, places["storage.kind"] == nil {
                report(
                    "\(named) has no effect without storage.kind: s3; add that, or remove the S3 settings", at: named)
            }
            return
        }
        let needed: [(String, Bool)] = [
            ("storage.s3.endpoint", store.endpoint != nil), ("storage.s3.bucket", store.bucket != nil),
            ("storage.s3.access_key", store.accessKey != nil), ("storage.s3.secret_key", store.secretKey != nil),
        ]
        for (path, isThere) in needed where !isThere {
            report("storage.kind s3 needs \(path)", at: "storage.kind")
        }
    }
}

extension ConfigurationProblem.Place {
    /// Later sources win: the command line over the environment over the file.
    fileprivate var rank: Int {
        switch self {
        case .preset: 0
        case .file: 1
        case .environment: 2
        case .option: 3
        }
    }
}
