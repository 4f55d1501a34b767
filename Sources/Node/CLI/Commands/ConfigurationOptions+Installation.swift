import FluxConfiguration
import Foundation
import NIOConcurrencyHelpers

/// How every command finds the configuration of this machine's node.
extension ConfigurationOptions {
    private static let hasNamedFile = NIOLockedValueBox(false)

    static var usualFile: String {
        FileManager.default.fileExists(atPath: "/etc/flux") ? Installation.systemFile : "node.yaml"
    }

    /// The node's configuration file, which need not exist. Nil if only a data directory is named, because that may be another node's.
    func installedFile(_ environment: [String: String] = ProcessInfo.processInfo.environment) -> String? {
        if let named = file(environment) { return named }
        let namesData =
            dataDir != nil || environment["FLUX_DATA_DIR"]?.isEmpty == false
            || assignments.contains { $0.hasPrefix("data_dir=") }
        return namesData ? nil : Self.usualFile
    }

    /// The file that is read although the operator has not named it.
    func foundFile(_ environment: [String: String] = ProcessInfo.processInfo.environment) -> String? {
        guard file(environment) == nil, let usual = installedFile(environment) else { return nil }
        return FileManager.default.fileExists(atPath: usual) ? usual : nil
    }

    /// Reads the named or found file, the environment and these options. It prints nothing.
    func load(environment: [String: String] = ProcessInfo.processInfo.environment) throws(ConfigurationProblems)
        -> LoadedConfiguration
    {
        let found = foundFile(environment)
        if let found, !FileManager.default.isReadableFile(atPath: found) {
            let message = "\(found) cannot be read; use sudo, or give another node's --config or --data-dir"
            throw ConfigurationProblems(problems: [ConfigurationProblem(place: .option("flux"), message: message)])
        }
        return try load(file: found ?? file(environment), environment: environment)
    }

    /// Says on standard error which file was found, once in a process.
    func nameFoundFile() {
        guard let found = foundFile(), !Self.hasNamedFile.withLockedValue({ exchange(&$0, with: true) }) else { return }
        AdminOptions.advise(["Using \(found)."])
    }

    /// The node that is on this machine.
    func installation() throws(ConfigurationProblems) -> Installation {
        let loaded = try load()
        nameFoundFile()
        return Installation(configuration: loaded.configuration)
    }

    /// A node whose configuration will be written to `path`: these options over the file `base`.
    func installation(toBeWrittenTo path: String, from base: String?) throws -> Installation {
        let folder = URL(fileURLWithPath: path).deletingLastPathComponent().path
        guard FileManager.default.isWritableFile(atPath: folder) else {
            throw CommandFailure(
                .cannotCreate, "\(path) cannot be written; run this as root, or specify another --config")
        }
        let loaded = try load(file: base)
        var installation = Installation(configuration: loaded.configuration)
        let usual = path == Installation.systemFile ? Installation.systemData : folder + "/data"
        installation.configuration.dataDirectory = loaded.places["data_dir"] == nil ? usual : installation.dataDirectory
        return installation
    }
}
