import ArgumentParser
import FluxAPI
import FluxConfiguration
import FluxData
import FluxPlugins
import FluxRuntime
import FluxSecurity
import FluxStore
import Logging

/// `flux demo`: a server to look at.
struct DemoCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "demo",
        abstract: "Fill a new server with a demo community.",
        discussion: """
            Writes thirteen people, three guilds and ten weeks of messages into the data directory and database of a stopped \
            node, and prints how to log in. Then start it with `flux node run` and the same options. A server that already \
            has accounts is left unchanged. Beside an installed server, it needs --data-dir or --config.
            """
    ).withExamples(["flux demo --data-dir demo && flux node run --data-dir demo"])

    @Option(help: "The password of all accounts: 8 to 72 characters. If omitted, one is generated.")
    var password: String?

    @Flag(help: "Write a five-year-old server instead, with 50,000 members and a million messages.")
    var large = false

    @Flag(help: "With --large: write a tenth of the members, channels and messages.")
    var tenth = false

    @Flag(help: "With --large: write the same channels after half a year, with a tenth of the members and messages.")
    var young = false

    @Option(help: "With --large: the same seed gives the same names and texts. (default: 1)")
    var seed: UInt64?

    @OptionGroup var options: ConfigurationOptions

    mutating func validate() throws {
        guard (8...72).contains(password?.count ?? 8) else {
            throw ValidationError("--password: expected 8 to 72 characters")
        }
        if let password, PasswordStrength.isGuessable(password) {
            throw ValidationError("--password: too easy to guess")
        }
        guard large || !tenth && !young && seed == nil else {
            throw ValidationError("--tenth, --young and --seed need --large")
        }
    }

    func run() async throws {
        if let found = options.foundFile() {
            throw CommandFailure(
                .usage, "\(found) belongs to this machine's server; give the demo a --data-dir of its own")
        }
        let loaded = try options.load()
        let logger = loaded.configuration.logging.logger("flux.demo")
        let password = password ?? SecureRandom.text(byteCount: 12)
        try await fill(loaded.configuration, password: password, logger: logger)
        guard !large else {
            print("Log in with the password \(password) as")
            for login in LargeDemo.Login.allCases { print("  \(login.rawValue), \(login.summary)") }
            return
        }
        print(
            """
            Log in as \(DemoCommunity.visitor) with the password \(password)
            In another browser, log in as jonas, greta or aylin, with the same password.
            """)
    }

    private func fill(_ configuration: NodeConfiguration, password: String, logger: Logger) async throws {
        do {
            try await NodeFounding(configuration: configuration, isAnew: false, logger: logger).run {
                if large {
                    try await DemoFilling.fillLarge(
                        $0, configuration: configuration, in: $1, isTenth: tenth, isYoung: young, seed: seed ?? 1,
                        password: password, logger: logger,
                        plugins: BundledPlugins.provision)
                } else {
                    try await DemoFilling.fill(
                        $0, configuration: configuration, in: $1, password: password, plugins: BundledPlugins.provision)
                }
            }
        } catch let error as StoreError {
            throw CommandFailure(error)
        }
    }
}
