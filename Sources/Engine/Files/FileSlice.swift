import Foundation
import NIOCore

/// A range of an open file. Its methods block.
package struct FileSlice: Sendable {
    let file: PosixFile
    package private(set) var range: Range<Int>

    /// Lets the kernel send up to `limit` bytes from the start, as far as a non-blocking socket takes them, and drops those.
    ///
    /// A failure only ends it. The next ordinary read or write then reports the cause, or does the work.
    package mutating func send(to socket: CInt, atMost limit: Int) {
        var offset = off_t(range.lowerBound)
        let end = off_t(min(range.upperBound, range.lowerBound + limit))
        while offset < end, sendfile(socket, file.descriptor, &offset, Int(end - offset)) > 0 {}
        range = Int(offset)..<range.upperBound
    }

    /// Reads up to `limit` bytes from the start, and drops those.
    package mutating func read(atMost limit: Int) throws -> ByteBuffer {
        let piece = range.prefix(limit)
        let bytes = try file.read(piece)
        guard bytes.readableBytes == piece.count else { throw StorageError.unavailable("the file became shorter") }
        range = piece.upperBound..<range.upperBound
        return bytes
    }
}
