import Foundation

/// Brings many files to the disk with one `syncfs`. Its methods block.
struct FileSystemSync: Sendable {
    /// The magic numbers of ext4, XFS and Btrfs. Elsewhere, as with FUSE, `syncfs` may return before anything is durable.
    private static let reliableTypes = [0xEF53, 0x5846_5342, 0x9123_683E]

    private let directory: PosixFile

    /// Nil if each file needs its own `fsync`. Make it before the writes, because it reports only later failures.
    init?(of path: String) {
        guard let directory = try? PosixFile(reading: path), let symbol = dlsym(nil, "fstatfs") else { return nil }
        // The declaration of <sys/statfs.h>, which Swift does not import. The struct has 15 words, and the type is the first.
        let call = unsafeBitCast(symbol, to: (@convention(c) (CInt, UnsafeMutablePointer<Int>) -> CInt).self)
        var status = [Int](repeating: 0, count: 32)
        guard call(directory.descriptor, &status) == 0, Self.reliableTypes.contains(status[0]) else { return nil }
        self.directory = directory
    }

    /// Returns when all files and directories of the file system are on the disk.
    func run() throws {
        // The declaration of <unistd.h>, which Swift does not import.
        let call = dlsym(nil, "syncfs").map { unsafeBitCast($0, to: (@convention(c) (CInt) -> CInt).self) }
        guard call?(directory.descriptor) == 0 else { throw PosixError("syncfs \(directory.path)") }
    }
}
