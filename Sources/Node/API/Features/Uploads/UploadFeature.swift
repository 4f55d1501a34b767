import FluxCommands
import FluxCore
import FluxStore
import HTTPTypes
import Hummingbird
import NIOCore

/// Resumable uploads (docs/api/uploads.md).
public struct UploadFeature: Feature {
    public let tag = "Uploads"
    private let services: Services
    private let store: UploadStore

    public init(services: Services, database: Database) {
        self.services = services
        store = UploadStore(storage: services.attachments.storage, files: StoredFiles(database), spool: services.spool)
    }

    public var routes: [Route] {
        let path = "/users/@me/uploads/{upload}"
        Route(
            .post, "/channels/{channel}/uploads", "Begin an upload", access: .user,
            headers: ["Upload-Length": .range(0, 1 << 32), "Upload-Metadata?": .string(0, Tus.metadataLimit)],
            responses: [201: .resumableUpload]
        ) { try await create($0) }
        Route(.get, path, "Get an upload", access: .user, response: .resumableUpload) { request in
            Tus.response(try await find(request), status: 200)
        }
        Route(.patch, path, "Continue an upload", access: .user, headers: ["Upload-Offset": .range(0, 1 << 32)]) {
            try await append($0)
        }
        Route(.delete, path, "Cancel an upload", access: .user) { request in
            try await store.rows.delete([find(request).id])
            return .noContent
        }
    }

    public var jobs: [Job] {
        [
            Job("uploads.expire", every: .seconds(60)) {
                while try await store.rows.deleteExpired() { try Task.checkCancellation() }
            }
        ]
    }

    private func create(_ request: APIRequest) async throws -> APIResponse {
        let headers = request.http.headers
        try Tus.checkVersion(headers)
        try await checkAccess(request)
        let metadata = headers[.uploadMetadata] ?? ""
        _ = try Tus.metadata(metadata)
        let upload = try await store.create(
            for: request.caller.userID, size: Tus.bytes(.uploadLength, in: headers), metadata: metadata,
            limits: services.multipart())
        return Tus.response(upload, status: 201)
    }

    /// The channel checks again when the message is sent.
    private func checkAccess(_ request: APIRequest) async throws {
        let id = try request.id("channel")
        let kind = try ChannelReply(await services.channelReply(.get, on: id, request)).kind
        guard kind?.holdsMessages == true || kind?.isForum == true else { throw APIError.wrongChannelKind }
        guard let guild = try await services.owners.guild(of: id) else { return }
        let access = try await services.access(of: request.caller.userID, in: guild, channels: .one(id))
        try access.require([.sendMessages, .attachFiles], in: id)
        guard !access.isSilenced else { throw APIError.missingPermissions }
    }

    private func find(_ request: APIRequest) async throws -> ResumableUploads.Upload {
        try Tus.checkVersion(request.http.headers)
        guard let upload = try await store.rows.find(request.id("upload"), of: request.caller.userID) else {
            throw APIError.unknownUpload
        }
        return upload
    }

    private func append(_ request: APIRequest) async throws -> APIResponse {
        let upload = try await find(request)
        guard request.contentType == Tus.chunkType else {
            throw APIError(status: 415, code: 0, message: "Content-Type must be \(Tus.chunkType).")
        }
        guard try Tus.bytes(.uploadOffset, in: request.http.headers) == upload.offset else {
            throw APIError.wrongOffset(expected: upload.offset)
        }
        try UploadStore.checkChunkCount(of: upload)
        let (chunk, failure) = try await receive(request.http, limit: upload.size - upload.offset)
        // A task of its own, which the end of the connection does not cancel.
        let grown = try await Task {
            try await request.recheckAccess()
            return try await store.append(chunk, to: upload)
        }.value
        if let failure { throw failure }
        guard let grown else { throw APIError.wrongOffset(expected: try await find(request).offset) }
        return Tus.response(grown, status: 204)
    }

    /// Reads the body. If the connection breaks, it returns what has arrived, with the error.
    private func receive(_ request: Request, limit: Int) async throws -> (UploadedContent, (any Error)?) {
        let tooLarge = APIError.tooLarge(message: "The upload lacks only \(limit) bytes of its Upload-Length.")
        guard (request.headers[.contentLength].flatMap { Int($0) } ?? 0) <= limit else { throw tooLarge }
        var writer = try services.spool.begin()
        var pieces = request.body.makeAsyncIterator()
        var count = 0
        var failure: (any Error)?
        while true {
            var piece: ByteBuffer?
            do { piece = try await pieces.next() } catch { failure = error }
            guard let piece else { break }
            count += piece.readableBytes
            guard count <= limit else { throw tooLarge }
            try await writer.append(piece)
        }
        let content = try await writer.finish()
        return (content, failure)
    }
}

extension APIError {
    fileprivate static let unknownUpload = APIError(status: 404, code: 910_150, message: "Unknown Upload")

    fileprivate static func wrongOffset(expected: Int) -> APIError {
        APIError(status: 409, code: 910_151, message: "Upload-Offset must be \(expected).")
    }
}

extension Schema {
    fileprivate static let resumableUpload = named(
        "ResumableUpload", ["url": .text, "size": .integer, "offset": .integer, "expires_at": .time])
}
