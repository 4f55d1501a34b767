import Foundation
import Glibc

/// The directory of everything that a node keeps on disk, held by one process at a time.
///
/// The hold is an advisory lock on `node.lock`, which the kernel lets go when the process dies, however it dies.
package final class DataDirectory: Sendable {
    /// Where it is.
    package let path: String
    private let lock: Int32

    /// Makes the directory where it is missing, and holds it until the process ends.
    package init(_ path: String) throws(CommandFailure) {
        self.path = URL(fileURLWithPath: path).path
        do {
            try FileManager.default.createDirectory(atPath: self.path, withIntermediateDirectories: true)
        } catch {
            throw CommandFailure(.cannotCreate, "data_dir \(path): cannot be created: \(error.localizedDescription)")
        }
        lock = open(self.path + "/node.lock", O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
        guard lock >= 0 else {
            let reason = String(cString: strerror(errno))
            throw CommandFailure(.cannotCreate, "data_dir \(path): not writable by user \(geteuid()): \(reason)")
        }
        guard flock(lock, LOCK_EX | LOCK_NB) == 0 else {
            throw CommandFailure(.unavailable, "data_dir \(path): another node is running in it")
        }
    }

    /// The node's process that holds a directory. It does not try the lock, because that could turn a starting node away.
    package static func holder(of path: String) -> pid_t? {
        var status = stat()
        guard stat(path + "/node.lock", &status) == 0, let locks = try? TextFile.read("/proc/locks") else { return nil }
        // 1: FLOCK ADVISORY WRITE PROCESS MAJOR:MINOR:INODE 0 EOF
        let rows: [[Substring]] = locks.split(separator: "\n").map { $0.split(separator: " ") }
        return rows.filter { $0.count > 5 && $0[5].hasSuffix(":\(status.st_ino)") }
            .compactMap { pid_t($0[4]) }.first(where: SystemProgram.isNode)
    }

    /// A path inside.
    package func file(_ name: String) -> String {
        path + "/" + name
    }

    /// A directory inside, made where it is missing.
    package func directory(_ name: String) throws(CommandFailure) -> String {
        do {
            try FileManager.default.createDirectory(atPath: file(name), withIntermediateDirectories: true)
        } catch {
            throw CommandFailure(.cannotCreate, "\(file(name)): cannot be created: \(error.localizedDescription)")
        }
        return file(name)
    }
}
