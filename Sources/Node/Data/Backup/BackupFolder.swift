import FluxAPI
import FluxConfiguration
import FluxSecurity
import FluxStore
import Foundation

/// The directory of one backup.
package struct BackupFolder {
    /// The content of a backup whose every byte was checked.
    package struct Verified {
        package let manifest: BackupManifest
        let identity: MemberIdentity
        let files: [ObjectKey]
    }

    private static let pieceBytes = 1 << 20
    /// Enough for about six million files.
    private static let listLimit = 1 << 30

    package let path: String

    package init(_ path: String) { self.path = URL(fileURLWithPath: path).path }

    package func path(of part: BackupEntry.Part) -> String { "\(path)/\(part.rawValue)" }
    package func path(of key: ObjectKey) -> String { "\(path)/\(BackupEntry.filesFolder)\(key)" }

    // MARK: Writing

    /// Copies an uploaded file in.
    func add(_ object: OpenObject, at key: ObjectKey) async throws -> BackupEntry {
        let place = URL(fileURLWithPath: path(of: key))
        try FileManager.default.createDirectory(
            at: place.deletingLastPathComponent(), withIntermediateDirectories: true)
        try Data().write(to: place)
        let file = try FileHandle(forWritingTo: place)
        var digest = RunningDigest()
        while let piece = try await object.reader.next() {
            digest.add(piece.readableBytesView)
            try file.write(contentsOf: Data(piece.readableBytesView))
        }
        try file.close()
        return BackupEntry(name: BackupEntry.filesFolder + key.description, digest: Hexadecimal.encode(digest.finish()))
    }

    /// Writes the list of checksums, once every part is there.
    func seal(files: [BackupEntry]) throws {
        let parts = try BackupEntry.Part.allCases.map { try entry(named: $0.rawValue) }
        try PrivateFile(path: "\(path)/\(BackupEntry.listName)").write((parts + files).flatMap(\.line.utf8))
    }

    // MARK: Reading

    /// Reads the whole backup. Refuses one that is damaged or newer, and anything that is no backup.
    package func verify() throws -> Verified {
        guard FileManager.default.isReadableFile(atPath: path(of: .manifest)) else {
            throw CommandFailure(
                .configuration,
                "\(path) is not a Flux backup that this user can read: expected a directory with backup.json")
        }
        let manifest = try BackupManifest(parsing: read(BackupEntry.Part.manifest.rawValue))
        let entries = try BackupEntry.parse(read(BackupEntry.listName, limit: Self.listLimit))
        let files = entries.compactMap(\.key)
        guard files.count == manifest.fileCount else {
            throw CommandFailure.damagedBackup("it lists \(files.count) of \(manifest.fileCount) files")
        }
        for listed in entries where try entry(named: listed.name) != listed {
            throw CommandFailure.damagedBackup("\(listed.name) does not match its checksum")
        }
        guard let identity = try? MemberIdentity(parsing: read(BackupEntry.Part.identity.rawValue)) else {
            throw CommandFailure.damagedBackup("identity.json is not a valid node identity")
        }
        return Verified(manifest: manifest, identity: identity, files: files)
    }

    /// The files that the database names and the backup lacks. Where the manifest does not say, the dump tells the attachments.
    package func missingFileCount(of backup: Verified) async throws -> Int {
        if let count = backup.manifest.missingFileCount { return count }
        guard backup.manifest.schema >= FilesInUse.firstSchema else { return 0 }
        let named = try await DumpPrograms.attachments(in: path(of: .database), serverVersion: backup.manifest.postgres)
        return named.subtracting(backup.files.filter { $0.segments.count == 4 }.map { $0.segments[2] }).count
    }

    private func entry(named name: String) throws -> BackupEntry {
        let file = try open(name)
        var digest = RunningDigest()
        while let piece = try file.read(upToCount: Self.pieceBytes), !piece.isEmpty { digest.add(piece) }
        return BackupEntry(name: name, digest: Hexadecimal.encode(digest.finish()))
    }

    private func read(_ name: String, limit: Int = TextFile.byteLimit) throws -> [UInt8] {
        Array(try open(name, limit: limit).readToEnd() ?? Data())
    }

    /// Opens a regular file: a device or a pipe might never end.
    private func open(_ name: String, limit: Int = .max) throws(CommandFailure) -> FileHandle {
        var status = stat()
        guard lstat("\(path)/\(name)", &status) == 0, status.st_mode & S_IFMT == S_IFREG,
            let file = FileHandle(forReadingAtPath: "\(path)/\(name)")
        else { throw .damagedBackup("\(name) is missing or unreadable") }
        guard status.st_size <= limit else { throw .damagedBackup("\(name) is larger than \(ByteSize.text(limit))") }
        return file
    }
}
