import FluxConfiguration
import FluxCore
import FluxRuntime
import Foundation

/// The options of `flux setup` where the configuration file exists already. Setup never rewrites that file, so an option either changes
/// a shared setting, or asks for what holds already, or is refused.
struct RepeatedSetup {
    /// The shared settings that the options name, as text by key.
    private let settings: [String: String]

    /// - Throws: ``CommandFailure`` if an option asks for something that only an edit of the file can give.
    init(_ command: SetupCommand, file: String) throws {
        let kept = try ConfigurationLoader(file: file, environment: [:]).load().configuration
        var options = command.options
        let answers = [
            "public_url": command.address.map { $0.contains("://") ? $0 : "https://" + $0 },
            "auth.registration": command.registration, "auth.homes.enabled": command.homes,
        ]
        options.assignments += answers.compactMap { key, answer in answer.map { "\(key)=\($0)" } }
        let asked = try options.load(file: file, environment: [:])

        var settings: [String: String] = [:]
        var differing: [String] = []
        let holding = [kept, Self.inEffect(kept, asked: asked.configuration)]
        for key in ConfigurationSchema.keys {
            guard case .option? = asked.places[key.path] else { continue }
            let value = key.read(asked.configuration)
            if !command.noStart, ConfigurationSchema.sharedKeys.contains(where: { $0.path == key.path }) {
                settings[key.path] = value?.scalarText ?? ""
            } else if !holding.contains(where: { key.read($0) == value }),
                !Self.isSecret(key, of: asked.configuration, in: kept)
            {
                differing.append(key.path)
            }
        }
        if let front = command.front, !Self.has(front: front, kept, file: file) { differing.append("--front") }
        if let backups = command.backups, !Self.has(backups: backups, kept) { differing.append("--backups") }
        guard differing.isEmpty else {
            throw CommandFailure(
                .usage,
                "\(file) exists, and differs in \(differing.joined(separator: ", ")); nothing was done: edit the file and "
                    + "restart the node, or run setup without these options")
        }
        self.settings = settings
    }

    /// Changes the shared settings, as `flux config set` does.
    func apply(through node: AdminClient, dialogue: Dialogue) async throws {
        for (key, value) in settings.sorted(by: { $0.key < $1.key }) {
            _ = try await node.call(
                .POST, ClusterRoutes.root + "/settings", body: ["key": .string(key), "value": .string(value)])
            dialogue.say("Set \(key) to \(value).")
        }
    }

    /// The configuration with what its node has made of it. Port 0 asks for no port in particular.
    private static func inEffect(_ kept: NodeConfiguration, asked: NodeConfiguration) -> NodeConfiguration {
        let installation = Installation(configuration: kept)
        var result = kept
        result.listen = installation.card?.listen ?? kept.listen
        result.publicURL = installation.card?.url ?? kept.publicURL
        if Installation(configuration: asked).dataDirectory == installation.dataDirectory {
            result.dataDirectory = asked.dataDirectory
        }
        for place in [\NodeConfiguration.listen, \.clusterListen, \.adminListen] where asked[keyPath: place].port == 0 {
            result[keyPath: place].port = 0
        }
        return result
    }

    /// Setup writes a secret in place of the file that it was read from.
    private static func isSecret(_ key: ConfigurationKey, of asked: NodeConfiguration, in kept: NodeConfiguration)
        -> Bool
    {
        ConfigurationSchema.keys.contains {
            $0.isSecret && $0.path + "_file" == key.path && $0.read(asked) == $0.read(kept)
        }
    }

    private static func has(front name: String, _ kept: NodeConfiguration, file: String) -> Bool {
        guard let front = ReverseProxy(rawValue: name.lowercased()) else { return false }
        guard let example = front.example else {
            if kept.tls.isEnabled { return front == (kept.tls.acme.isEnabled ? .acme : .certificate) }
            return front == .plain && kept.publicURL?.hasPrefix("https:") != true
        }
        let folder = URL(fileURLWithPath: file).deletingLastPathComponent().path
        return !kept.tls.isEnabled && FileManager.default.fileExists(atPath: folder + "/flux-" + example.name)
    }

    private static func has(backups answer: String, _ kept: NodeConfiguration) -> Bool {
        let places = [kept.backup.target?.description, kept.backup.directory].compactMap { $0 }
        return answer.lowercased() == "none"
            ? places.isEmpty && !kept.backup.isRequired : places.contains(BackupLocation(answer)?.description ?? answer)
    }
}
