import ArgumentParser
import CoreMetrics
import FluxConfiguration
import FluxCore
import FluxRuntime
import FluxSecurity
import Foundation
import Logging

/// `flux node`: this machine's node, and its cluster.
struct NodeCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "node",
        abstract: "Run a node and manage its cluster.",
        discussion: """
            One node is a cluster of one. A second one joins it:

              on a node of the cluster   flux node token create
              on the new machine         flux node join HOST:7400 --token TOKEN --cluster-listen ADDRESS:7400

            `run`, `init`, `join` and `promote` work on this machine's data directory. The others call a running node through \
            its admin port.
            """,
        subcommands: [
            Run.self, Init.self, Join.self, NodeTokenCommand.self, List.self, Status.self, Drain.self,
            Undrain.self, Leave.self, Remove.self, NodePromoteCommand.self,
        ])

    /// `flux node run`.
    struct Run: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Run a node until SIGTERM.",
            discussion: """
                The options override the configuration file and FLUX_* variables. With an empty data directory it first \
                creates a cluster, like `flux node init`. SIGTERM or SIGINT starts a graceful shutdown: the node stops being \
                ready, tells its clients to reconnect, commits all accepted writes, and exits with status 0. A second \
                signal, at least a second later, stops it immediately. SIGHUP reloads the certificates.

                While it runs, node.json in the data directory contains its process id and addresses.
                """
        ).withExamples(["flux node run --config node.yaml", "flux node run --data-dir trial"])

        @OptionGroup var options: ConfigurationOptions

        func run() async throws {
            try await NodeCommand.run(options)
        }
    }

    /// `flux node init`.
    struct Init: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Create a new cluster and its first node, without running it.",
            discussion: """
                Creates the cluster's id, its certificate authority and the node's certificate in the data directory, and \
                the schema in the database. If they exist, it changes nothing. A database that belongs to another cluster is \
                rejected.

                With --anew it replaces the database's old cluster. Use that if all its nodes are lost together with their \
                identity.json, or if the database is a copy. It fails while a node of the old cluster is running. The new \
                cluster keeps all data, including accounts; the old nodes and join tokens become invalid. This node's old \
                identity is saved as identity-CLUSTER.json. Each run creates another cluster, but an interrupted run is \
                resumed.

                A copy must not accept the original's tokens, so --anew ends all logins and invites, and the tokens of bots, \
                webhooks and applications. Passwords stay. If the old cluster is gone for good, add --keep-tokens.

                The secrets in the database are sealed under secrets.key, or else under a key in identity.json. If that is \
                lost, stop all nodes and add --lose-secrets. Webhooks and applications get new tokens and keys; invites, push \
                subscriptions, moves and bridges end; people with an authenticator app need a backup code. Accounts, \
                logins, bots and messages stay.
                """)

        @Flag(help: "Replace a lost or copied cluster with a new one, and keep its data.")
        var anew = false

        @Flag(help: "With --anew, keep the old cluster's logins and tokens. Never use it for a copy.")
        var keepTokens = false

        @Flag(help: "Give up the sealed secrets if their key is missing.")
        var loseSecrets = false

        @Flag(help: "Print one JSON object.")
        var json = false

        @OptionGroup var consent: TerminalConsent
        @OptionGroup var options: ConfigurationOptions

        func run() async throws {
            let (loaded, logger) = try NodeCommand.load(options)
            var effects: [String] = []
            if anew { effects.append("This replaces the database's cluster. Its other nodes must join again.") }
            if anew, !keepTokens { effects.append("All logins, invites and tokens end.") }
            if loseSecrets { effects.append("Sealed secrets whose key is missing are permanently lost.") }
            if !effects.isEmpty { try consent.ask(effects.joined(separator: " ")) }
            let member = try await NodeFounding(
                configuration: loaded.configuration, isAnew: anew, keepsTokens: keepTokens, losesSecrets: loseSecrets,
                logger: logger
            ).run()
            let made: JSON = [
                "cluster": .string(member.cluster.description), "name": .string(member.name),
                "id": JSON(Int(member.node.rawValue)),
            ]
            print(
                json
                    ? String(decoding: made.encoded(), as: UTF8.self)
                    : "cluster \(member.cluster), node \(member.name) (\(member.node))")
        }
    }

    /// `flux node join`.
    struct Join: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Join a cluster, then run the node until SIGTERM.",
            discussion: """
                Contacts the node at HOST:PORT, which is the cluster_listen of any node in the cluster. That node is trusted \
                only if its certificate authority matches the token. The new node receives its id, its certificate and the \
                database URL, and then runs. From then on, start it with `flux node run`. If it has joined already, it only \
                runs.

                Exit status, in addition to those of `run`: 10 unknown token, 11 token already used, 12 token expired, 13 \
                wrong cluster, 14 name already taken, 15 this build is too old or too new for the cluster, 17 node \
                unreachable, 69 Postgres unreachable. In these cases nothing has changed.
                """
        ).withExamples(["flux node join 10.0.0.11:7400 --token-file token.txt"])

        @Argument(help: ArgumentHelp("A node of the cluster.", valueName: "host:port"))
        var address: String

        @Option(
            help: "The token from `flux node token create`. Other users of the machine can see it: prefer --token-file."
        )
        var token: String?

        @Option(help: "A file that contains the token.", completion: .file())
        var tokenFile: String?

        @OptionGroup var options: ConfigurationOptions

        mutating func validate() throws {
            guard Endpoint(address).map({ $0.port > 0 }) == true else {
                let objection = Endpoint.objection(to: address).map { "; " + $0 } ?? ""
                throw ValidationError("\(address): expected host:port\(objection)")
            }
            guard (token == nil) != (tokenFile == nil) else {
                throw ValidationError("specify either --token or --token-file")
            }
        }

        func run() async throws {
            guard let address = Endpoint(address) else { throw CommandFailure(.usage, "expected host:port") }
            // A node that restarts itself repeats its command, perhaps long after the file was deleted.
            if let tokenFile, !FileManager.default.fileExists(atPath: tokenFile),
                try Installation(configuration: options.load().configuration).identity() != nil
            {
                return try await NodeCommand.run(options)
            }
            guard let token = JoinToken(parsing: try text()) else {
                throw CommandFailure(
                    .wrongToken, "this is not a join token; copy the whole line that `flux node token create` printed")
            }
            try await NodeCommand.run(options, joining: NodeJoining(address: address, token: token))
        }

        private func text() throws -> String {
            guard let tokenFile else { return token?.normalized ?? "" }
            return try TextFile.read(tokenFile, option: "--token-file").normalized
        }
    }

    // MARK: What they share

    private static func load(_ options: ConfigurationOptions) throws -> (LoadedConfiguration, Logger) {
        let loaded = try options.load()
        let found = options.foundFile()
        // The service could not read the files that root would store.
        if let found, ServiceUser(owning: loaded.configuration.dataDirectory) != nil {
            throw CommandFailure(
                .usage, "the node of \(found) does not run as root; run this as its user, such as with `sudo -u flux`")
        }
        let settings = loaded.configuration.logging
        LoggingSystem.bootstrap { FluxLogHandler(label: $0, settings: settings, sink: .standardError) }
        let logger = Logger(label: "flux")
        if let found { logger.info("using the configuration", metadata: ["file": "\(found)"]) }
        for warning in loaded.warnings {
            logger.warning("\(warning)")
        }
        return (loaded, logger)
    }

    private static func run(_ options: ConfigurationOptions, joining: NodeJoining? = nil) async throws {
        let (loaded, logger) = try load(options)
        let configuration = loaded.configuration
        CrashReport.begin(configuration.logging.format)
        let metrics = MetricsRegistry()
        MetricsSystem.bootstrap(metrics)
        let dropped = Counter(label: "flux_log_dropped_lines_total")
        LogSink.standardError.writeInBackground {
            dropped.increment()
        } report: { count in
            logger.error("lines were dropped, because the log was blocked or full", metadata: ["lines": "\(count)"])
        }
        let version = try RehearsedWire.version(ProcessInfo.processInfo.environment)
        let node = FluxNode(
            configuration: configuration, writtenKeys: loaded.places.mapValues(\.precedence), version: version,
            metrics: metrics,
            logger: logger)
        let signals = ProcessSignals(stop: node.stop, reload: node.reload)
        defer { withExtendedLifetime(signals) {} }
        do {
            try await node.run(joining: joining)
        } catch {
            // Programs read a log of JSON to its last line.
            guard configuration.logging.format == .json else { throw error }
            let failure = error as? CommandFailure ?? CommandFailure(.failure, "\(error)")
            logger.critical("\(failure.message)", metadata: ["status": "\(failure.status.rawValue)"])
            throw LoggedFailure(status: failure.status)
        }
    }
}
