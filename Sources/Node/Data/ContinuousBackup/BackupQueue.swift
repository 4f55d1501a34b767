import FluxConfiguration
import FluxCore
import FluxFiles
import FluxSecurity
import Foundation
import NIOPosix

/// The files that the continuous backup has yet to copy. It is a folder, so that commands beside the node can add to it.
///
/// An entry is an empty file, named by the key. A file that is deleted before its turn leaves its content there. An entry that is lost,
/// as on a full disk, is found by the next comparison of the storage with the target.
package struct BackupQueue: Sendable {
    /// Seconds for which the content of a deleted file waits for a target that fails.
    private static let holdingTime: Int64 = 3_600

    let path: String
    private let reserve: DiskReserve

    /// Nil without a continuous backup.
    package init?(_ configuration: NodeConfiguration) {
        guard configuration.backup.target != nil, configuration.database.url == nil else { return nil }
        path = ContinuousBackup.folder(of: configuration) + "/queue"
        reserve = DiskReserve(bytes: configuration.storage.keepFreeBytes)
    }

    private func name(of key: ObjectKey) -> String { Hexadecimal.encode(Array(key.description.utf8)) }
    private func path(of key: ObjectKey) -> String { "\(path)/\(name(of: key))" }

    /// Call it after a file was stored, and before anything refers to that file.
    package func add(_ key: ObjectKey) async {
        try? await NIOThreadPool.singleton.runIfActive {
            let file = open(path(of: key), O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0o644)
            if file >= 0 { close(file) }
        }
    }

    /// Call it before a file is deleted. It never fails, because the deletion matters more.
    package func hold(_ key: ObjectKey, of storage: any ObjectStorage) async {
        let threads = NIOThreadPool.singleton
        guard (try? await threads.runIfActive({ access(path(of: key), F_OK) })) == 0,
            let file = try? await storage.open(key, range: nil),
            let (folder, spool) = try? await threads.runIfActive({
                (
                    try DirectoryStorage(root: path, reserve: reserve),
                    try UploadSpool(directory: path + "/.spool", reserve: reserve)
                )
            })
        else { return }
        try? await folder.put(spool.collect(file.reader), at: BackupTarget.key(name(of: key)), contentType: "")
    }

    // The calls below block.

    func keys() throws -> [ObjectKey] {
        try FileManager.default.contentsOfDirectory(atPath: path).compactMap { name in
            Hexadecimal.decode(name).flatMap { ObjectKey(path: String(decoding: $0, as: UTF8.self)) }
        }
    }

    func heldContent(of key: ObjectKey) async throws -> OpenObject? {
        let entry = try await DirectoryStorage(reading: path).open(BackupTarget.key(name(of: key)), range: nil)
        return entry?.size == 0 ? nil : entry
    }

    func remove(_ key: ObjectKey) { unlink(path(of: key)) }

    func dropOldContent(at cutoff: Timestamp) throws {
        for key in try keys() {
            var status = stat()
            guard stat(path(of: key), &status) == 0, status.st_size > 0 else { continue }
            if cutoff.seconds - Int64(status.st_mtim.tv_sec) > Self.holdingTime {
                _ = truncate(path(of: key), 0)
            }
        }
    }
}
