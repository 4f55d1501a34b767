import CPluginFiles

/// The plugins that come with Flux.
package enum BundledPlugins {
    /// Ordered by id. A test checks that none is left out.
    package static let all: [PluginCode] = EmbeddedFiles.folders.filter { $0.key.hasPrefix("plugins/") }
        .compactMap { try? PluginCode(files: $0.value) }.sorted { $0.manifest.id < $1.manifest.id }
}

/// The text files that `CPluginFiles` puts into the binary.
package enum EmbeddedFiles {
    /// By folder, and then by name.
    package static let folders: [String: [String: String]] = {
        var folders: [String: [String: String]] = [:]
        for index in 0..<flux_plugin_file_count {
            // Safe: the array has that many entries, and each of their texts ends with a NUL.
            let file = flux_plugin_files[index]
            folders[String(cString: file.folder), default: [:]][String(cString: file.name)] = String(cString: file.text)
        }
        return folders
    }()
}
