/// Lets the chunks of a resumable upload share one file, so that nothing has to join them.
///
/// A chunk is appended to the file of the one before, and its key is a hard link to that file. Bytes are only ever appended, by one
/// writer at a time, and only to a file that ends where the last committed chunk does. So a request that is refused, fenced off or
/// killed changes no chunk. It leaves a longer file, and the later chunks then get files of their own.
extension DirectoryStorage {
    /// Where an object is within its file. A chunk has either a file of its own, or its range of the upload's.
    static func range(of key: ObjectKey, in file: PosixFile) throws -> Range<Int> {
        let whole = 0..<(try file.size())
        guard let range = key.chunkRange, range.count != whole.count else { return whole }
        return range.clamped(to: whole)
    }

    /// The file to which the next chunk can be appended, if there is one. The caller is its only writer.
    package func fileForChunk(after last: ObjectKey) async throws -> FileSlice? {
        guard let end = last.chunkRange?.upperBound else { return nil }
        return try await threads.runIfActive {
            PosixFile(appendingTo: self.path(of: last), ofSize: end).map { FileSlice(file: $0, range: end..<end) }
        }
    }

    /// A complete upload, if the file of its last chunk holds all of it.
    package func upload(endingWith last: ObjectKey) async throws -> UploadedContent? {
        guard let end = last.chunkRange?.upperBound else { return nil }
        return try await threads.runIfActive {
            guard let file = try PosixFile(reading: self.path(of: last)), try file.size() == end else { return nil }
            return UploadedContent(stored: FileSlice(file: file, range: 0..<end))
        }
    }
}
