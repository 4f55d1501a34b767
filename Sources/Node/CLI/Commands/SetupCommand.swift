import ArgumentParser
import FluxConfiguration
import FluxCore
import FluxRuntime
import FluxSecurity
import FluxStore
import Foundation

/// `flux setup`.
struct SetupCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "setup",
        abstract: "Ask seven questions, start the server, create its administrator and check its address.",
        discussion: """
            Writes \(Installation.systemFile), or ./node.yaml if /etc/flux is missing. An existing file is left unchanged, \
            and only the missing steps are run. An option then changes a shared setting, or is refused if it differs from the file. \
            Exits with status 69 if the server runs but its backup or its address does not work yet.

            Postgres, files and certificates can be set by their keys: --set database.url_file=FILE.
            """
    ).withExamples([
        "flux setup --yes --address chat.example.org", "flux setup --yes --address chat.example.org --front nginx",
    ])

    @Flag(help: "Do not prompt: use the options and the defaults.")
    var yes = false

    @Option(help: "The address that people will open.")
    var address: String?

    @Option(
        help:
            "acme (an automatic certificate), caddy, nginx, haproxy, traefik, certificate (your own files) or plain (no TLS)."
    )
    var front: String?

    @Option(help: "Who may register: open, invitation, approval or closed.")
    var registration: String?

    @Option(help: "Whether people may sign in with their account on another Flux server: yes or no.")
    var homes: String?

    @Option(help: "Where backups go: a directory, a bucket as https://HOST/BUCKET, or none.")
    var backups: String?

    @Option(help: "The first administrator's username.")
    var administrator: String?

    @Option(
        help: "A file with that account's password. Otherwise it is asked for, or generated and printed.",
        completion: .file())
    var passwordFile: String?

    @Flag(help: "Only write the configuration.")
    var noStart = false

    @OptionGroup var options: ConfigurationOptions

    private var dialogue: Dialogue { Dialogue(isInteractive: !yes) }

    func validate() throws {
        if noStart, administrator != nil { throw ValidationError("--no-start creates no --administrator.") }
    }

    func run() async throws {
        try await CommandFailure.explaining {
            let file = options.installedFile() ?? ConfigurationOptions.usualFile
            let password = try readPassword()
            var repeated: RepeatedSetup?
            if FileManager.default.fileExists(atPath: file) {
                repeated = try RepeatedSetup(self, file: file)
                dialogue.say("Keeping \(file) as it is.")
            } else {
                try await configure(file)
            }
            guard !noStart else { return }
            // The service sees the file alone.
            let installation = Installation(
                configuration: try ConfigurationLoader(file: file, environment: [:]).load().configuration)
            if installation.card == nil {
                dialogue.say(try await NodeService(installation: installation, file: file).start())
            }
            guard let card = installation.card else {
                throw CommandFailure(.noNode, "the node has stopped; see its log")
            }
            let node = try AdminClient(card.admin, near: installation)
            try await makeAdministrator(node, password: password, in: installation)
            try await repeated?.apply(through: node, dialogue: dialogue)
            try await FirstBackup(dialogue: dialogue, installation: installation).wait()
            if let port = card.voice.first?.port {
                dialogue.say("Voice and video use port \(port). Open it in the firewall, for UDP and TCP.")
            }
            try await ACMESetup(dialogue: dialogue, configuration: installation.configuration)
                .waitForCertificate(of: node)
            try await check(card.url, of: installation)
        }
    }

    private func readPassword() throws(CommandFailure) -> String? {
        guard let passwordFile else { return nil }
        return try TextFile.read(passwordFile, option: "--password-file").trimmingCharacters(in: .newlines)
    }

    private func configure(_ file: String) async throws {
        var questions = SetupQuestions(
            dialogue: dialogue, installation: try options.installation(toBeWrittenTo: file, from: nil),
            startsNode: !noStart)
        let (address, front) = try await questions.addressAndFront(address: address, front: front)
        try await questions.postgres()
        try await questions.files()
        try await questions.registration(
            given: registration ?? questions.configuration.authentication.registration?.rawValue)
        try await questions.homes(given: homes)
        // Scripts that pipe their answers have none for this question, and their output may go into a log.
        if isatty(STDIN_FILENO) == 0 { questions.dialogue = Dialogue(isInteractive: false) }
        let printsSecrets = questions.dialogue.isInteractive || (yes && passwordFile == nil)
        try await questions.backups(given: backups, printsPassphrase: printsSecrets)
        try questions.installation.writeConfiguration(to: file)
        dialogue.say("Wrote \(file).")
        guard let example = front.example else { return }
        let path = URL(fileURLWithPath: file).deletingLastPathComponent().path + "/flux-" + example.name
        if let text = front.configuration(for: address, node: questions.installation.configuration.listen) {
            try text.write(toFile: path, atomically: true, encoding: .utf8)
            dialogue.say("Wrote \(path). \(example.use)")
        } else {
            dialogue.say("Set up the proxy from cluster-config/proxy/\(example.name) of Flux's sources.")
        }
    }

    private func makeAdministrator(_ node: AdminClient, password: String?, in installation: Installation) async throws {
        let existing = try await node.call(.GET, "/admin/v1/users?filter=administrators&limit=200")
        let names = existing["users"]?.arrayValue?.compactMap { $0["username"]?.stringValue } ?? []
        guard names.isEmpty else {
            return try await requireAdministrator(among: names, password: password, in: installation)
        }
        var given = password
        try await dialogue.ask("The administrator's username", preset: "admin", given: administrator) { name in
            let password =
                try given.take() ?? dialogue.read("   Password (hidden; leave empty to generate one)", isSecret: true)
            let body: JSON = [
                "username": .string(name), "administrator": true,
                "password": password.isEmpty ? .null : .string(password),
            ]
            let drawn = try await node.call(.POST, "/admin/v1/users", body: body)["password"]?.stringValue
            dialogue.say("Created the administrator \(name)" + (drawn.map { " with the password \($0)" } ?? "."))
        }
    }

    /// Setup changes no account, so its options must describe one that exists.
    private func requireAdministrator(among names: [String], password: String?, in installation: Installation)
        async throws
    {
        guard administrator != nil || password != nil else { return }
        let name = administrator?.lowercased() ?? "admin"
        guard names.contains(name) else {
            throw CommandFailure(
                .usage,
                "the server has an administrator already; `flux admin user create \(name) --administrator` adds one")
        }
        guard let password else { return }
        let hash = try await installation.withDatabase(of: installation.requireIdentity()) { database, _, _ in
            try await Accounts(database).credentials(login: name).first?.passwordHash
        }
        let hasher = PasswordHasher(threads: 1)
        defer { hasher.shutdown() }
        guard let hash, try await hasher.verify(password, against: hash) else {
            throw CommandFailure(
                .usage,
                "\(name) has another password than --password-file; `flux admin user password \(name)` sets a new one")
        }
    }

    private func check(_ origin: String, of installation: Installation) async throws {
        let check = AddressCheck(
            origin: origin, cluster: try installation.requireIdentity().cluster,
            configuration: installation.configuration)
        repeat {
            let findings = await check.run()
            dialogue.say(Finding.table(findings))
            if !findings.contains(where: { $0.level == .problem }) { return dialogue.say("Open \(origin)") }
        } while !yes && (try? dialogue.read("Check again (yes, no)", preset: "yes"))?.lowercased().first == "y"
        throw CommandFailure(
            .unavailable, "the server runs, but its address does not work yet; `flux doctor` checks again")
    }
}
