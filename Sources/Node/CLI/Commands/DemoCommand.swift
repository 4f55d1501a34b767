import ArgumentParser
import FluxConfiguration
import FluxData
import FluxRuntime
import FluxSecurity
import FluxStore
import Logging

/// `flux demo`: a server to look at.
struct DemoCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "demo",
        abstract: "Fill a new server with a made-up community, for a look around.",
        discussion: """
            Writes thirteen people, three guilds and ten weeks of talk into the data directory and the database of a node \
            that does not run, and says how to log in. `flux node run` with the same options then serves them. A server \
            on which people have accounts is refused and stays as it is.
            """)

    @Option(help: "Everybody's password: 8 to 72 characters. Without it one is made up.")
    var password: String?

    @OptionGroup var options: ConfigurationOptions

    mutating func validate() throws {
        guard (8...72).contains(password?.count ?? 8) else {
            throw ValidationError("--password: expected 8 to 72 characters")
        }
    }

    func run() async throws {
        let loaded = try options.load()
        let logger = loaded.configuration.logging.logger("flux.demo")
        let password = password ?? SecureRandom.text(byteCount: 9)
        try await fill(loaded.configuration, password: password, logger: logger)
        print(
            """
            Log in as \(DemoCommunity.visitor) with the password \(password)
            In another browser be somebody else, such as jonas, greta or aylin: all have this password.
            """)
    }

    private func fill(_ configuration: NodeConfiguration, password: String, logger: Logger) async throws {
        do {
            try await NodeFounding(configuration: configuration, isAnew: false, logger: logger).run {
                try await DemoFilling.fill($0, configuration: configuration, in: $1, password: password)
            }
        } catch let error as StoreError {
            throw CommandFailure(error)
        }
    }
}
