import Foundation

/// The disk space that files leave free. Postgres often shares the disk, and chat stops when Postgres cannot write.
public struct DiskReserve: Sendable {
    private let bytes: Int?

    /// - Parameter bytes: nil for a tenth of the disk, at most 1 GiB.
    public init(bytes: Int? = nil) { self.bytes = bytes }

    /// The bytes that files may still take on a directory's disk; nil if the file system does not say. Blocks.
    public func room(in directory: String) -> Int? {
        var status = statvfs()
        guard statvfs(directory, &status) == 0, status.f_blocks > 0 else { return nil }
        // Some network file systems report the largest numbers that there are.
        func size(_ blocks: fsblkcnt_t) -> Int { Int(min(Double(blocks) * Double(status.f_frsize), 0x1p62)) }
        return max(0, size(status.f_bavail) - (bytes ?? min(size(status.f_blocks) / 10, 1 << 30)))
    }

    /// Runs a write of `count` bytes if they fit. Throws `StorageError.full` if not, or if the disk fills meanwhile. Blocks.
    package func write<Value>(_ count: Int, in directory: String, _ write: () throws -> Value) throws -> Value {
        guard count <= room(in: directory) ?? .max else { throw StorageError.full }
        do {
            return try write()
        } catch let error as PosixError where error.isFullDisk {
            throw StorageError.full
        }
    }
}
