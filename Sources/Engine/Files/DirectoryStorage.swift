import Foundation
import NIOCore
import NIOPosix

/// Keeps files in a directory, which several nodes may have mounted.
///
/// A put writes a temporary file, brings it to the disk, renames it and brings the directory to the disk, so that an
/// object is either there whole or not there, also after a crash (POSIX rename is atomic). Content that is in a file
/// of the same file system gets a hard link instead of a copy.
public final class DirectoryStorage: ObjectStorage {
    private let root: String
    private let reserve: DiskReserve
    let threads: NIOThreadPool
    private let deletionRefusal: DeletionRefusal?
    /// Nodes may have mounted one directory, and may not.
    public let isShared = false
    /// Bytes that are read at once.
    private static let pieceBytes = 128 << 10
    /// Bytes that are copied at once.
    private static let copyBytes = 1 << 20
    /// Fewer objects are not worth a sync of the whole file system.
    private static let smallestBatch = 8

    /// Makes a storage in a directory, which is made if missing. What was left half written a day ago or earlier is removed; what
    /// is younger may be on its way, from another node.
    public init(
        root: String, reserve: DiskReserve = DiskReserve(), threads: NIOThreadPool = .singleton,
        deletionRefusal: DeletionRefusal? = nil
    ) throws {
        self.deletionRefusal = deletionRefusal
        self.root = root
        self.reserve = reserve
        self.threads = threads
        let manager = FileManager.default
        try manager.createDirectory(
            atPath: Self.temporaryDirectory(root), withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700])
        for directory in [Self.temporaryDirectory(root), root + "/.writing"] {
            for name in (try? manager.contentsOfDirectory(atPath: directory)) ?? [] {
                let path = directory + "/" + name
                let written = (try? manager.attributesOfItem(atPath: path))?[.modificationDate] as? Date
                guard let written, written.timeIntervalSinceNow < -Self.longestPut else { continue }
                try? manager.removeItem(atPath: path)
            }
        }
    }

    /// Opens a directory only to read it. Nothing is made in it, so root's commands leave nothing that the node cannot write.
    public init(reading root: String) {
        self.root = root
        reserve = DiskReserve()
        threads = .singleton
        deletionRefusal = nil
    }

    /// Seconds after which nobody writes a file any more.
    private static let longestPut: TimeInterval = 86_400

    private static func temporaryDirectory(_ root: String) -> String { root + "/.arriving" }

    /// The bytes that files may still take; nil if the file system does not say.
    public func room() async throws -> Int? { try await threads.runIfActive { self.reserve.room(in: self.root) } }

    public var directory: DirectoryStorage? { self }

    func path(of key: ObjectKey) -> String { "\(root)/\(key)" }

    private func newTemporaryPath() -> String { "\(Self.temporaryDirectory(root))/\(UUID().uuidString)" }

    public func put(
        _ content: UploadedContent, at key: ObjectKey, contentType: String
    ) async throws(StorageError) {
        let temporary = newTemporaryPath()
        do {
            try await threads.runIfActive {
                defer { unlink(temporary) }
                try self.write(content, for: key, to: temporary).synchronize()
                try self.place(temporary, at: key, sync: PosixFile.synchronizeDirectory)
            }
        } catch {
            throw StorageError(error)
        }
    }

    /// Syncs twice in all: the contents, and then their names. So a crash leaves no object half written.
    public func put(_ objects: [NewObject]) async throws(StorageError) {
        guard objects.count >= Self.smallestBatch,
            let sync = try? await threads.runIfActive({ FileSystemSync(of: self.root) })
        else { return try await putEach(objects) }
        let files = objects.map { (object: $0, temporary: newTemporaryPath()) }
        do {
            try await files.forEachConcurrently { file in
                _ = try await self.threads.runIfActive {
                    try self.write(file.object.content, for: file.object.key, to: file.temporary)
                }
            }
            try await threads.runIfActive {
                try sync.run()
                for file in files { try self.place(file.temporary, at: file.object.key) { _ in } }
                try sync.run()
            }
        } catch {
            try? await threads.runIfActive { for file in files { unlink(file.temporary) } }
            throw StorageError(error)
        }
    }

    /// Makes a file with the content, which is not on the disk yet.
    private func write(_ content: UploadedContent, for key: ObjectKey, to path: String) throws -> PosixFile {
        defer { giveToOwner(path) }
        if let slice = try content.sliceForLink(), try slice.range == Self.range(of: key, in: slice.file),
            reserve.room(in: root) != 0, slice.file.link(to: path)
        {
            return slice.file
        }
        let file = try PosixFile(creating: path)
        for start in stride(from: 0, to: content.size, by: Self.copyBytes) {
            let piece = try content.bufferBlocking(start..<min(content.size, start + Self.copyBytes))
            try reserve.write(content.size - start, in: root) { try file.write(piece, at: start) }
        }
        return file
    }

    /// Moves a file to its place. `sync` gets each directory that has changed.
    private func place(_ temporary: String, at key: ObjectKey, sync: (String) throws -> Void) throws {
        for _ in 0..<10 {
            do {
                return try move(temporary, to: key).forEach(sync)
            } catch let error as PosixError where error.code == ENOENT {
                // `delete` took away a directory that was empty for a moment.
            }
        }
        try move(temporary, to: key).forEach(sync)
    }

    /// The service must be able to read what root has put here, even if that command never ends. Not every file system has owners.
    private func giveToOwner(_ path: String) {
        var status = stat()
        if geteuid() == 0, stat(root, &status) == 0, status.st_uid != 0 { lchown(path, status.st_uid, status.st_gid) }
    }

    private func move(_ temporary: String, to key: ObjectKey) throws -> [String] {
        var directory = root
        var made: [String] = []
        for segment in key.segments.dropLast() {
            let parent = directory
            directory += "/" + segment
            if mkdir(directory, 0o700) == 0 {
                giveToOwner(directory)
                made.append(parent)
            } else if errno != EEXIST {
                throw PosixError("mkdir \(directory)")
            }
        }
        guard rename(temporary, path(of: key)) == 0 else { throw PosixError("rename \(temporary)") }
        // If both are names of one file, as in a repeated put, `rename` leaves both.
        unlink(temporary)
        return [directory] + made.reversed()
    }

    public func open(
        _ key: ObjectKey, range requested: RequestedRange?
    ) async throws(StorageError) -> OpenObject? {
        let path = path(of: key)
        let found: FileSlice?
        do {
            found = try await threads.runIfActive {
                guard let file = try PosixFile(reading: path) else { return nil }
                return FileSlice(file: file, range: try Self.range(of: key, in: file))
            }
        } catch {
            throw .unavailable(String(describing: error))
        }
        guard let found else { return nil }
        let (start, size) = (found.range.lowerBound, found.range.count)
        var range = 0..<size
        if let requested {
            guard let part = requested.resolve(size: size) else { throw .unsatisfiable(size: size) }
            range = part
        }
        let slice = FileSlice(file: found.file, range: start + range.lowerBound..<start + range.upperBound)
        var object = OpenObject(size: size, range: range, reader: Reader(slice, threads: threads))
        object.slice = slice
        return object
    }

    public func delete(_ key: ObjectKey) async throws(StorageError) {
        if let reason = deletionRefusal?(key) { throw .unavailable(reason) }
        let path = path(of: key)
        do {
            try await threads.runIfActive {
                if unlink(path) != 0, errno != ENOENT, errno != ENOTDIR { throw PosixError("unlink \(path)") }
                // The directories that held nothing else go, too.
                var directories = key.segments.dropLast()
                while directories.count > 1, rmdir("\(self.root)/\(directories.joined(separator: "/"))") == 0 {
                    directories.removeLast()
                }
            }
        } catch {
            throw .unavailable(String(describing: error))
        }
    }

    /// Calls `body` with the keys of all objects, about a thousand at a time.
    public func list(_ body: ([ObjectKey]) async throws -> Void) async throws {
        var unread: [[String]] = [[]]
        while !unread.isEmpty {
            let (keys, rest) = try await threads.runIfActive { [unread] in try self.read(unread) }
            unread = rest
            if !keys.isEmpty { try await body(keys) }
        }
    }

    private func read(_ paths: [[String]]) throws -> (keys: [ObjectKey], unread: [[String]]) {
        var (keys, unread) = ([ObjectKey](), paths)
        let manager = FileManager.default
        while keys.count < 1_000, let segments = unread.popLast() {
            let path = ([root] + segments).joined(separator: "/")
            var isDirectory: ObjCBool = false
            guard manager.fileExists(atPath: path, isDirectory: &isDirectory) else { continue }
            guard isDirectory.boolValue else {
                if let key = ObjectKey(segments) { keys.append(key) }
                continue
            }
            do {
                unread += try manager.contentsOfDirectory(atPath: path).filter { ObjectKey([$0]) != nil }.map {
                    segments + [$0]
                }
            } catch {
                // A directory goes with its last file.
                if manager.fileExists(atPath: path) { throw error }
            }
        }
        return (keys, unread)
    }

    /// Reads a range of an open file.
    private actor Reader: ObjectReader {
        private let threads: NIOThreadPool
        private var rest: FileSlice

        init(_ slice: FileSlice, threads: NIOThreadPool) { (rest, self.threads) = (slice, threads) }

        func next() async throws(StorageError) -> ByteBuffer? {
            guard !rest.range.isEmpty else { return nil }
            let bytes: ByteBuffer
            do {
                (bytes, rest) = try await threads.runIfActive { [rest] in
                    var rest = rest
                    return (try rest.read(atMost: DirectoryStorage.pieceBytes), rest)
                }
            } catch {
                throw StorageError(error)
            }
            return bytes
        }
    }
}
