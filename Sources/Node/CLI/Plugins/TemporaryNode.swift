import FluxConfiguration
import FluxCore
import FluxOutgoing
import FluxPlugins
import FluxRuntime
import FluxStore
import Foundation
import Logging

/// A whole node in this process, with a private Postgres in a folder that is deleted afterwards.
///
/// It listens on the loopback and reads no configuration, so it cannot touch a server that is installed on this machine.
struct TemporaryNode: Sendable {
    private static let prefix = "flux-plugin-"
    /// Root runs Postgres as another user, who may be unable to enter root's TMPDIR.
    private static let parent = geteuid() == 0 ? "/tmp" : FileManager.default.temporaryDirectory.path

    let configuration: NodeConfiguration
    let url: String
    let admin: AdminClient
    let database: Database
    let plugins: PluginHost?
    let http = OutgoingHTTP()

    /// Runs a node with these configuration keys for the time of `work`. Nil if a signal ended it first.
    @discardableResult
    static func run<Value: Sendable>(
        _ settings: [String: String], _ work: @escaping @Sendable (TemporaryNode) async throws -> Value
    ) async throws -> Value? {
        AdminOptions.advise(["Starting a temporary server..."])
        await removeAbandoned()
        let directory = "\(parent)/\(prefix)\(getpid())-\(UUID().uuidString.prefix(8))"
        let configuration = try configuration(in: directory, settings)
        guard mkdir(directory, 0o700) == 0, geteuid() != 0 || chmod(directory, 0o711) == 0 else {
            throw CommandFailure(.cannotCreate, "\(parent): cannot be written")
        }
        let node = FluxNode(
            configuration: configuration, metrics: MetricsRegistry(), logger: configuration.logging.logger("flux"))
        let working = Task {
            defer { node.stop() }
            let installation = Installation(configuration: configuration)
            let (url, admin) = try await ready(installation)
            return try await installation.withDatabase(
                at: installation.runningDatabaseURL(installation.identity()) ?? ""
            ) {
                try await work(
                    TemporaryNode(
                        configuration: configuration, url: url, admin: admin, database: $0, plugins: node.plugins))
            }
        }
        // SIGHUP means here that the terminal was closed.
        let signals = ProcessSignals(stop: { working.cancel() }, reload: { working.cancel() })
        defer {
            working.cancel()
            try? FileManager.default.removeItem(atPath: directory)
            withExtendedLifetime(signals) {}
        }
        try await node.run()
        return working.isCancelled ? nil : try await working.value
    }

    private static func configuration(in directory: String, _ settings: [String: String] = [:]) throws
        -> NodeConfiguration
    {
        let defaults = [
            "data_dir": directory, "listen": "127.0.0.1:0", "admin_listen": "127.0.0.1:0",
            "cluster_listen": "127.0.0.1:0", "voice.listen": "127.0.0.1:0", "previews.enabled": "off", "loops": "2",
            "logging.level": "error",
        ]
        let options = defaults.merging(settings) { $1 }.map { ConfigurationLoader.Option(name: $0, path: $0, text: $1) }
        return try ConfigurationLoader(file: nil, environment: [:], options: options).load().configuration
    }

    private static func ready(_ installation: Installation) async throws -> (url: String, admin: AdminClient) {
        while true {
            try await Task.sleep(for: .milliseconds(50))
            guard let file = FileManager.default.contents(atPath: installation.dataDirectory + "/node.json") else {
                continue
            }
            let card = try JSON.parse(Array(file))
            let admin = try AdminClient(card.text("admin"))
            guard (try? await admin.call(.GET, "\(AdminServer.root)/plugins")) != nil else { continue }
            return (card.text("url"), admin)
        }
    }

    /// A command that was killed leaves its folder behind, and its Postgres running.
    private static func removeAbandoned() async {
        let manager = FileManager.default
        for name in (try? manager.contentsOfDirectory(atPath: parent)) ?? [] where name.hasPrefix(prefix) {
            let path = "\(parent)/\(name)"
            var status = stat()
            guard let process = pid_t(name.dropFirst(prefix.count).dropLast(9)), !SystemProgram.isRunning(process),
                lstat(path, &status) == 0, status.st_uid == geteuid(), manager.fileExists(atPath: path + "/postgres"),
                let directory = try? DataDirectory(path)
            else { continue }
            // This adopts the running server, and then stops it.
            try? await Installation(configuration: configuration(in: path)).withPrivatePostgres(in: directory) { _ in }
            try? manager.removeItem(atPath: directory.path)
        }
    }
}
