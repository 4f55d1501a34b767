import FluxCore
import FluxFiles
import FluxStore

/// Keeps the chunks of resumable uploads in the cluster's storage, so that any node can add the next one or join them.
struct UploadStore: Sendable {
    typealias Upload = ResumableUploads.Upload

    private static let uploadsPerUser = 100
    /// Each attempt may copy the file, so small requests must not cause that without end.
    private static let sendLimit = 10
    /// A writer notices within `UploadWriting.interval` that it is to stop, and then stores a chunk.
    private static let stopTimeout = Duration.seconds(4)

    let storage: any ObjectStorage
    let files: StoredFiles
    let spool: UploadSpool

    var rows: ResumableUploads { files.resumable }

    func create(for user: UserID, size: Int, metadata: String, limits: MultipartLimits) async throws -> Upload {
        guard size <= limits.fileBytes else { throw APIError.tooLarge(["Upload-Length"], limit: limits.fileBytes) }
        let room = try await files.uploads.room(of: user).map { Int($0) } ?? Int.max
        guard size <= room else { throw APIError.quotaReached }
        let most = (count: Self.uploadsPerUser, bytes: min(room, 2 * limits.files * limits.fileBytes))
        let id = AttachmentStore.unguessableID()
        guard let upload = try await rows.create(id, of: user, size: size, metadata: metadata, within: most) else {
            throw APIError(
                status: 413, code: 910_152,
                message: "You may have \(most.count) unsent uploads of \(most.bytes) bytes in all. Send or cancel some."
            )
        }
        return upload
    }

    /// Each chunk costs a file and two rows, however small it is.
    static func checkChunkCount(of upload: Upload) throws(APIError) {
        guard upload.chunkCount < 256 + upload.offset / (16 << 10) else {
            throw APIError(
                status: 400, code: 910_153,
                message: "An upload may have 256 chunks, and one more for each 16 KiB. Begin again with larger ones.")
        }
    }

    /// Whether a running request stores the bytes that it holds. Later chunks are larger, so that a trickle stays below the limit.
    static func isWorthStoring(_ bytes: Int, in upload: Upload) -> Bool {
        bytes >= (upload.chunkCount < 64 ? 1 : 256 << 10)
    }

    /// Lets the running request store what it has and stop, on whichever node. One that does not is fenced off.
    /// - Returns: the upload with an offset that no earlier request can change; nil if it is gone.
    func stopWriter(of upload: Upload, user: UserID) async throws -> Upload? {
        guard upload.writer != nil, upload.offset < upload.size else { return upload }
        try await rows.interrupt(upload)
        let deadline = ContinuousClock.now + Self.stopTimeout
        while true {
            try await Task.sleep(for: .milliseconds(100))
            if .now >= deadline { try await rows.release(upload) }
            let current = try await rows.find(upload.id, of: user)
            if current?.writer != upload.writer { return current }
        }
    }

    /// Begins the next chunk. If possible, it is written to the end of the file that holds the earlier ones.
    func beginChunk(of upload: Upload) async throws -> UploadWriter {
        // A node of 0.6 that has mounted the same directory would take the whole file for the chunk.
        guard upload.offset > 0, rows.database.version.allows(.seven), let directory = storage.directory,
            let last = try await rows.lastChunk(of: upload).flatMap(ObjectKey.init(path:))
        else { return try spool.begin() }
        return try spool.begin(appendingAt: try await directory.fileForChunk(after: last))
    }

    /// Returns nil if the upload has another writer by now, or is gone.
    /// - Parameter isLast: the writer releases the upload with it.
    func append(_ chunk: UploadedContent, to upload: Upload, isLast: Bool) async throws -> Upload? {
        guard chunk.size > 0 else { return isLast ? try await rows.release(upload) : upload }
        // Two requests may race for one offset, so each has a key of its own.
        let range = upload.offset..<upload.offset + chunk.size
        guard let key = ObjectKey.chunk(AttachmentStore.unguessableID(), range: range) else {
            throw APIError.internalFailure
        }
        _ = try await files.beginUpload("\(key)", at: "\(key)")
        do {
            try await storage.put(chunk, at: key, contentType: MediaType.unknown)
        } catch {
            try? await files.abandonUpload("\(key)") {}
            throw error
        }
        let grown = try await rows.append("\(key)", size: chunk.size, to: upload, isLast: isLast)
        if grown == nil { try await files.abandonUpload("\(key)") {} }
        return grown
    }

    /// Joins the chunks of a complete upload. One that cannot be sent any more, as after a restore, is deleted and gives nil.
    func content(of upload: Upload) async throws -> UploadedContent? {
        if let keys = try await rows.beginSend(upload.id, limit: Self.sendLimit) {
            let content = try await join(keys.compactMap(ObjectKey.init(path:)))
            if content.size == upload.size { return content }
        }
        try await rows.delete([upload.id])
        return nil
    }

    private func join(_ keys: [ObjectKey]) async throws -> UploadedContent {
        if let last = keys.last, let whole = try await storage.directory?.upload(endingWith: last) { return whole }
        var writer = try spool.begin()
        for key in keys {
            guard let chunk = try await storage.open(key, range: nil) else { break }
            while let piece = try await chunk.reader.next() { try await writer.append(piece) }
        }
        return try await writer.finish()
    }
}
