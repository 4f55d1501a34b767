import FluxCore
import FluxPictures
import Foundation
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix

/// Keeps uploads while they arrive: small ones in memory, larger ones in temporary files, so that no upload costs more than
/// `memoryBytes` of memory.
///
/// Bounded: at most `uploads` are open at once; one more is refused with 503 and `Retry-After`.
public final class UploadSpool: Sendable {
    /// The number of bytes that an upload keeps in memory before it moves to a file.
    public let memoryBytes: Int
    private let directory: String
    private let uploads: Int
    private let reserve: DiskReserve
    private let open = NIOLockedValueBox(0)
    let threads: NIOThreadPool

    /// Makes a spool in a directory, which is made if missing and emptied of what an earlier run left behind.
    public init(
        directory: String, memoryBytes: Int = 128 << 10, uploads: Int = 512, reserve: DiskReserve = DiskReserve(),
        threads: NIOThreadPool = .singleton
    ) throws {
        self.directory = directory
        self.memoryBytes = memoryBytes
        self.uploads = uploads
        self.reserve = reserve
        self.threads = threads
        try FileManager.default.createDirectory(
            atPath: directory, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
        for name in try FileManager.default.contentsOfDirectory(atPath: directory) where name.hasPrefix("upload-") {
            try? FileManager.default.removeItem(atPath: directory + "/" + name)
        }
    }

    /// Begins an upload.
    /// - Parameter end: from `DirectoryStorage.fileForChunk`. The bytes then go there, and not to a temporary file.
    package func begin(appendingAt end: FileSlice? = nil) throws(APIError) -> UploadWriter {
        let isAdmitted = open.withLockedValue { open in
            if open >= uploads { return false }
            open += 1
            return true
        }
        guard isAdmitted else { throw .serviceUnavailable }
        return UploadWriter(spool: self, appendingAt: end)
    }

    /// Takes in all that a reader gives.
    public func collect(_ reader: any ObjectReader) async throws -> UploadedContent {
        var writer = try begin()
        while let piece = try await reader.next() { try await writer.append(piece) }
        return try await writer.finish()
    }

    /// The name of a file that does not exist.
    fileprivate func newPath() -> String { "\(directory)/upload-\(UUID().uuidString)" }

    /// Runs a write of `count` bytes on a thread that may block. Throws `StorageError.full` if they do not fit.
    fileprivate func write<Value: Sendable>(
        _ count: Int, to path: String? = nil, _ write: @escaping @Sendable () throws -> Value
    ) async throws -> Value {
        try await threads.runIfActive { try self.reserve.write(count, in: path ?? self.directory, write) }
    }

    fileprivate func release() { open.withLockedValue { $0 -= 1 } }
}

/// The content of one upload, complete and unchanging. Its temporary file, if it has one, goes with the last reference.
public final class UploadedContent: Sendable {
    private enum Place: Sendable {
        case memory(ByteBuffer)
        case file(PosixFile)
        /// In a file of the storage.
        case stored(FileSlice)
        /// Stretches of another one, and bytes between them.
        case cleaned(CleanPicture, of: UploadedContent)
        /// Another one with some stretches overwritten.
        case erased(CleanMedia, of: UploadedContent)
    }

    /// Its length in bytes.
    public let size: Int
    private let place: Place
    private let spool: UploadSpool?

    /// Content that is in memory already.
    public init(_ bytes: ByteBuffer) {
        size = bytes.readableBytes
        place = .memory(bytes)
        spool = nil
    }

    /// A picture without what its camera wrote; the bytes that stay are not copied.
    package init(_ picture: CleanPicture, of original: UploadedContent) {
        size = picture.pieces.reduce(0) { $0 + $1.count }
        place = .cleaned(picture, of: original)
        spool = nil
    }

    /// A film or a photo without what its camera wrote; nothing is copied.
    package init(_ media: CleanMedia, of original: UploadedContent) {
        size = original.size
        place = .erased(media, of: original)
        spool = nil
    }

    init(stored slice: FileSlice, spool: UploadSpool? = nil) {
        size = slice.range.count
        place = .stored(slice)
        self.spool = spool
    }

    fileprivate init(_ bytes: ByteBuffer, file: PosixFile?, size: Int, spool: UploadSpool) {
        self.size = size
        self.spool = spool
        place = file.map { .file($0) } ?? .memory(bytes)
    }

    deinit {
        if case .file(let file) = place { file.remove() }
        spool?.release()
    }

    /// The bytes of a range, which is cut to what there is.
    public func read(_ range: Range<Int>) async throws -> ByteBuffer {
        let range = range.clamped(to: 0..<size)
        if case .memory = place { return try bufferBlocking(range) }
        return try await (spool?.threads ?? .singleton).runIfActive { try self.bufferBlocking(range) }
    }

    /// The bytes of a range within it. Blocks, so it belongs on a thread that may.
    package func readBlocking(_ range: Range<Int>) throws -> [UInt8] { Array(buffer: try bufferBlocking(range)) }

    func bufferBlocking(_ range: Range<Int>) throws -> ByteBuffer {
        switch place {
        case .memory(let bytes):
            return bytes.getSlice(at: bytes.readerIndex + range.lowerBound, length: range.count) ?? ByteBuffer()
        case .file(let file): return try file.read(range)
        case .stored(let slice):
            let start = slice.range.lowerBound
            return try slice.file.read(start + range.lowerBound..<start + range.upperBound)
        case .cleaned(let picture, let original):
            var bytes = ByteBuffer()
            var offset = 0
            for piece in picture.pieces {
                let part = range.clamped(to: offset..<offset + piece.count)
                let (first, last) = (part.lowerBound - offset, part.upperBound - offset)
                offset += piece.count
                guard !part.isEmpty else { continue }
                switch piece {
                case .kept(let stretch):
                    bytes.writeImmutableBuffer(
                        try original.bufferBlocking(stretch.lowerBound + first..<stretch.lowerBound + last))
                case .written(let written): bytes.writeBytes(written[first..<last])
                }
            }
            return bytes
        case .erased(let media, let original):
            var bytes = try original.readBlocking(range)
            media.apply(to: &bytes, at: range.lowerBound)
            return ByteBuffer(bytes: bytes)
        }
    }

    /// Where a file has exactly these bytes, if one has. What is to be erased in a temporary file is erased there now. Blocks.
    func sliceForLink() throws -> FileSlice? {
        switch place {
        case .memory: return nil
        case .file(let file): return FileSlice(file: file, range: 0..<size)
        case .stored(let slice): return slice
        case .cleaned(let picture, let original):
            return picture.pieces == [.kept(0..<original.size)] ? try original.sliceForLink() : nil
        case .erased(let media, let original):
            // Chunks must stay as they are: after a crash, a half-erased file could hide the rest from the next attempt.
            guard case .file(let file) = original.place else { return nil }
            let pieceBytes = 1 << 20
            for range in media.changedRanges {
                for start in stride(from: range.lowerBound, to: range.upperBound, by: pieceBytes) {
                    try file.write(bufferBlocking(start..<min(range.upperBound, start + pieceBytes)), at: start)
                }
            }
            return FileSlice(file: file, range: 0..<size)
        }
    }
}

/// Takes the bytes of one upload.
package struct UploadWriter: ~Copyable {
    private let spool: UploadSpool
    private var pending = ByteBuffer()
    private var file: PosixFile?
    /// Where it began in a file of the storage. Nil with a temporary file.
    private let start: Int?
    private var written = 0
    private var isFinished = false

    fileprivate init(spool: UploadSpool, appendingAt end: FileSlice?) {
        self.spool = spool
        file = end?.file
        start = end?.range.upperBound
    }

    deinit {
        if isFinished { return }
        if start == nil { file?.remove() } else { file?.endAppending() }
        spool.release()
    }

    /// Adds bytes.
    package mutating func append(_ bytes: ByteBuffer) async throws {
        if pending.readableBytes == 0, bytes.readableBytes > spool.memoryBytes {
            pending = bytes
        } else {
            pending.writeImmutableBuffer(bytes)
        }
        if pending.readableBytes > spool.memoryBytes { try await flush() }
    }

    /// The content of everything that was added. It takes over the writer's place in the spool.
    package consuming func finish() async throws -> UploadedContent {
        if file != nil { try await flush() }
        let content: UploadedContent
        if let start, let file {
            try await spool.threads.runIfActive { file.endAppending() }
            content = UploadedContent(stored: FileSlice(file: file, range: start..<start + written), spool: spool)
        } else {
            content = UploadedContent(pending, file: file, size: written + pending.readableBytes, spool: spool)
        }
        isFinished = true
        return content
    }

    private mutating func flush() async throws {
        let target: PosixFile
        if let file {
            target = file
        } else {
            let path = spool.newPath()
            target = try await spool.write(0) { try PosixFile(creating: path) }
            file = target
        }
        let bytes = pending
        let offset = (start ?? 0) + written
        pending = ByteBuffer()
        try await spool.write(bytes.readableBytes, to: target.path) { try target.write(bytes, at: offset) }
        written += bytes.readableBytes
    }
}
