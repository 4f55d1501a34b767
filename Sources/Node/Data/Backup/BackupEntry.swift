import FluxConfiguration
import FluxFiles

/// A file of a backup and its SHA-256: one line of `SHA256SUMS`, in the format of `sha256sum`.
package struct BackupEntry: Equatable {
    /// The files that every backup has.
    package enum Part: String, CaseIterable {
        case manifest = "backup.json"
        case database = "database.dump"
        case identity = "identity.json"
        case configuration = "node.yaml"
    }

    static let listName = "SHA256SUMS"
    /// The data key of the sealed secrets, so that a restore needs no master key.
    static let keyName = "data.key"
    static let filesFolder = "files/"
    private static let digestLength = 64

    let name: String
    /// In hexadecimal digits.
    let digest: String

    var line: String { "\(digest)  \(name)\n" }

    static func name(of key: ObjectKey) -> String { filesFolder + key.description }

    /// The key of an uploaded file; nil for the other parts.
    var key: ObjectKey? {
        name.hasPrefix(Self.filesFolder) ? ObjectKey(path: String(name.dropFirst(Self.filesFolder.count))) : nil
    }

    /// Reads a list. No name in it can lead out of the backup's directory.
    static func parse(_ list: [UInt8]) throws(CommandFailure) -> [BackupEntry] {
        var entries: [BackupEntry] = []
        var names: Set<String> = []
        for line in list.split(separator: UInt8(ascii: "\n")) {
            let entry = BackupEntry(
                name: String(decoding: line.dropFirst(digestLength + 2), as: UTF8.self),
                digest: String(decoding: line.prefix(digestLength), as: UTF8.self))
            guard Part(rawValue: entry.name) != nil || entry.name == keyName || entry.key != nil,
                names.insert(entry.name).inserted
            else {
                throw .damagedBackup("line \(entries.count + 1) of \(listName) is invalid")
            }
            entries.append(entry)
        }
        if let part = Part.allCases.first(where: { !names.contains($0.rawValue) }) {
            throw .damagedBackup("\(listName) is missing \(part.rawValue)")
        }
        return entries
    }
}
