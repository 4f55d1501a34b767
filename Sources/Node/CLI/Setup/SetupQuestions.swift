import FluxConfiguration
import FluxRuntime
import FluxSecurity
import FluxStore
import Foundation

/// The questions of `flux setup`. Each answer is tried before it counts. Values that the options have set are the defaults.
struct SetupQuestions {
    var dialogue: Dialogue
    var installation: Installation
    /// False with `--no-start`.
    let startsNode: Bool

    var configuration: NodeConfiguration {
        get { installation.configuration }
        set { installation.configuration = newValue }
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
        let allowsFsyncOff = configuration.database.allowsFsyncOff
        try await installation.withDatabase(at: url) { database in
            try await ServerCheck(database).requireDurability(allowsFsyncOff: allowsFsyncOff)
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
    func prepare(directory: String) throws {
        let manager = FileManager.default
        try manager.createDirectory(atPath: directory, withIntermediateDirectories: true)
        guard manager.isWritableFile(atPath: directory),
            try manager.contentsOfDirectory(atPath: directory).allSatisfy({ $0 == "lost+found" })
        else {
            throw CommandFailure(.cannotCreate, "\(directory) must be empty and writable")
        }
        try ServiceUser(owning: installation.dataDirectory)?.take(directory)
    }

    private mutating func bucket() async throws {
        configuration.storage.kind = .s3
        try read(["endpoint", "bucket", "region", "access_key", "secret_key"], of: "storage.s3.")
        try require(await Doctor(installation: installation).bucket())
    }

    /// Asks for keys of a section, which are all required.
    mutating func read(_ names: [String], of section: String) throws {
        for name in names {
            let key = try key(section + name)
            let answer = try dialogue.read(
                "   " + name, preset: key.read(configuration)?.line ?? "", isSecret: key.isSecret)
            guard !answer.isEmpty else { throw CommandFailure(.usage, "\(key.path) is required") }
            try set(key.path, answer.normalized)
        }
    }

    mutating func registration(given: String?) async throws {
        try await dialogue.ask(
            "5. Who may register (open, invitation, approval, closed)", preset: "invitation", given: given
        ) {
            try set("auth.registration", $0)
        }
    }

    mutating func homes(given: String?) async throws {
        try await dialogue.ask(
            "6. May people sign in with their account on another Flux server (yes, no)",
            preset: configuration.signIn.homes.isEnabled ? "yes" : "no", given: given
        ) {
            guard let isEnabled = ["yes": true, "y": true, "no": false, "n": false][$0.lowercased()] else {
                throw CommandFailure(.usage, "allowed: yes, no")
            }
            configuration.signIn.homes.isEnabled = isEnabled
        }
    }

    private func key(_ path: String) throws(CommandFailure) -> ConfigurationKey {
        if let key = ConfigurationSchema.keys.first(where: { $0.path == path }) { return key }
        throw CommandFailure(.failure, "unknown key \(path)")
    }

    mutating func set(_ path: String, _ text: String) throws(CommandFailure) {
        let key = try key(path)
        guard key.write(.scalar(text), &configuration) else { throw CommandFailure(.usage, key.refusal(of: text)) }
    }

    func require(_ findings: [Finding]) throws(CommandFailure) {
        guard let problem = findings.first(where: { $0.level == .problem }) else { return }
        let remedy = problem.remedy.map { "; " + $0.prefix(1).lowercased() + $0.dropFirst() } ?? ""
        throw CommandFailure(.configuration, "\(problem.check): \(problem.text)\(remedy)")
    }
}
