import FluxConfiguration
import Foundation

extension ConfigurationOptions {
    static let installedHelp =
        "Without --config and --data-dir, the configuration is \(Installation.systemFile), or ./node.yaml if /etc/flux is missing."

    /// The configuration file of this machine's node, which need not exist. Nil if only a data directory is named, because that may
    /// be another node's.
    var installedFile: String? {
        let environment = ProcessInfo.processInfo.environment
        if let named = file(environment) { return named }
        let namesData =
            dataDir != nil || environment["FLUX_DATA_DIR"]?.isEmpty == false
            || assignments.contains { $0.hasPrefix("data_dir=") }
        return namesData ? nil : Self.usualFile
    }

    static var usualFile: String {
        FileManager.default.fileExists(atPath: "/etc/flux") ? Installation.systemFile : "node.yaml"
    }

    /// The node that is on this machine.
    func installation() throws(ConfigurationProblems) -> Installation {
        var options = self
        if let file = installedFile, FileManager.default.fileExists(atPath: file) { options.config = file }
        return Installation(configuration: try options.load().configuration)
    }

    /// A node whose configuration will be written to `path`: these options over the file `base`.
    func installation(toBeWrittenTo path: String, from base: String?) throws -> Installation {
        let folder = URL(fileURLWithPath: path).deletingLastPathComponent().path
        guard FileManager.default.isWritableFile(atPath: folder) else {
            throw CommandFailure(
                .cannotCreate, "\(path) cannot be written; run this as root, or specify another --config")
        }
        var options = self
        options.config = base ?? ""
        let loaded = try options.load()
        var installation = Installation(configuration: loaded.configuration)
        let usual = path == Installation.systemFile ? Installation.systemData : folder + "/data"
        installation.configuration.dataDirectory = loaded.places["data_dir"] == nil ? usual : installation.dataDirectory
        return installation
    }
}
