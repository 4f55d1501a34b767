/// Finds a plugin in a ZIP, tar or tar.gz file. It works in memory, and reads only the plugin's own files.
package enum PluginArchive {
    package static let byteLimit = 10_000_000
    static let unpackedLimit = 64_000_000
    static let entryLimit = 10_000

    /// The text of each file, by its name. It blocks its thread.
    package static func files(in archive: [UInt8]) throws(PluginProblem) -> [String: String] {
        try checkSize(archive.count)
        let bytes = archive.starts(with: [0x1F, 0x8B]) ? try Gzip.unpack(archive, limit: unpackedLimit) : archive
        var entries: [ArchiveReader.Entry] = []
        try ArchiveReader.forEachEntry(in: bytes) { entry, _ throws(PluginProblem) in
            guard entries.count < entryLimit else { throw .archive("it may have at most \(entryLimit) entries") }
            entries.append(entry)
        }
        let names = try choose(from: entries)
        var files: [String: String] = [:]
        try ArchiveReader.forEachEntry(in: bytes) { entry, reader throws(PluginProblem) in
            guard let name = names[entry.index] else { return }
            files[name] = try PluginCode.text(of: reader.content(size: entry.size), file: name)
        }
        return files
    }

    package static func checkSize(_ bytes: Int) throws(PluginProblem) {
        guard bytes <= byteLimit else { throw .archive("it may have at most \(byteLimit / 1_000_000) MB") }
    }

    /// The names of the plugin's files, by their entries' indexes. They are in the topmost folder that has a manifest.
    static func choose(from entries: [ArchiveReader.Entry]) throws(PluginProblem) -> [Int: String] {
        let visible = entries.compactMap { entry -> (entry: ArchiveReader.Entry, folder: [String], name: String)? in
            // Some programs on Windows write backslashes. macOS adds a hidden twin of each file.
            let parts = entry.path.utf8.split { $0 == UInt8(ascii: "/") || $0 == UInt8(ascii: "\\") }
                .map { String(decoding: $0, as: UTF8.self) }.filter { $0 != "." }
            guard entry.kind != .folder, let name = parts.last, !parts.contains(where: { $0.hasPrefix(".") })
            else { return nil }
            return (entry, Array(parts.dropLast()), name)
        }
        let folders = visible.filter { $0.name == PluginManifest.file }.map(\.folder)
        guard let folder = folders.min(by: { $0.count < $1.count }) else { throw .archive("it has no plugin.yaml") }
        if let other = folders.first(where: { $0.count == folder.count && $0 != folder }) {
            let both = [folder, other].map { PluginProblem.excerpt($0.joined(separator: "/")) }
            throw .archive("it has several plugins, such as \(both.joined(separator: " and ")); pack only one")
        }
        var (names, size) = ([Int: String](), 0)
        for (entry, place, name) in visible where place == folder && PluginCode.includes(name) {
            let shown = PluginProblem.excerpt(name)
            guard !entry.isEncrypted else { throw .archive("it has a password; pack it without one") }
            guard entry.kind == .file else { throw PluginProblem(file: shown, message: "it is a link, not a file") }
            guard !names.values.contains(name) else {
                throw PluginProblem(file: shown, message: "the archive has this file twice")
            }
            size += min(entry.size, byteLimit)
            try PluginCode.checkLimits(files: names.count + 1, bytes: size, at: shown)
            names[entry.index] = name
        }
        return names
    }
}

extension PluginProblem {
    static let damagedArchive = archive("it is damaged, or is not a ZIP or tar.gz file")

    static func archive(_ message: String) -> PluginProblem { PluginProblem(file: "archive", message: message) }
}
