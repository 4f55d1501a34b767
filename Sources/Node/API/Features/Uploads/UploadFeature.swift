import FluxCommands
import FluxCore
import FluxStore
import HTTPTypes
import Hummingbird

/// Resumable uploads (docs/api/uploads.md).
public struct UploadFeature: Feature {
    public let tag = "Uploads"
    private let services: Services
    private let store: UploadStore
    private let isDraining: @Sendable () -> Bool

    /// - Parameter isDraining: while true, a slow PATCH stores what it has and ends, so that its client continues elsewhere.
    public init(services: Services, database: Database, isDraining: @escaping @Sendable () -> Bool) {
        self.isDraining = isDraining
        self.services = services
        store = UploadStore(storage: services.attachments.storage, files: StoredFiles(database), spool: services.spool)
    }

    public var routes: [Route] {
        let path = "/users/@me/uploads/{upload}"
        Route(
            .post, "/channels/{channel}/uploads", "Begin an upload", access: .user,
            headers: ["Upload-Length": .range(0, 1 << 32), "Upload-Metadata?": .string(0, Tus.metadataLimit)],
            responses: [201: .resumableUpload], needs: [.sendMessages, .attachFiles], errors: [910_002, 910_152],
            notes: "`Location` has the upload's URL. `Upload-Metadata` may give a `filename` and a `filetype`."
        ) { try await create($0) }
        Route(
            .get, path, "Get an upload", access: .user, response: .resumableUpload, errors: [910_150],
            notes: "HEAD also stops a running PATCH, and gives the offset in `Upload-Offset`."
        ) { try await show($0) }
        Route(
            .patch, path, "Continue an upload", access: .user, headers: ["Upload-Offset": .range(0, 1 << 32)],
            errors: [910_150, 910_151, 910_153],
            notes: """
                The body has the type `application/offset+octet-stream`. If the connection breaks, or the body goes
                beyond `Upload-Length`, what was stored is kept.
                """
        ) {
            try await append($0)
        }
        Route(.delete, path, "Cancel an upload", access: .user, errors: [910_150]) { request in
            try await store.rows.delete([find(request).id])
            return .noContent
        }
    }

    public var jobs: [Job] {
        [
            Job("uploads.expire", every: .seconds(60)) {
                while try await store.rows.deleteExpired() { try Task.checkCancellation() }
            }.onChange(in: store.rows.database, orAtCutoff: .uploads)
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
        let length = request.http.headers[.contentLength].flatMap { Int($0) } ?? 0
        guard length <= upload.size - upload.offset else { throw APIError.beyond(upload) }
        do {
            guard let claimed = try await store.rows.claim(upload, for: AttachmentStore.unguessableID()) else {
                throw UploadWriting.Superseded()
            }
            let grown = try await UploadWriting(request, store: store, isDraining: isDraining).run(on: claimed)
            return Tus.response(grown, status: 204)
        } catch is UploadWriting.Superseded {
            throw APIError.wrongOffset(expected: try await find(request).offset)
        }
    }

    /// HEAD asks where to resume, so it ends an earlier PATCH. GET only looks.
    private func show(_ request: APIRequest) async throws -> APIResponse {
        let upload = try await find(request)
        guard request.http.method == .head else { return Tus.response(upload, status: 200) }
        guard let stopped = try await store.stopWriter(of: upload, user: request.caller.userID) else {
            throw APIError.unknownUpload
        }
        return Tus.response(stopped, status: 200)
    }
}

extension APIError {
    /// It has expired, was sent or cancelled, or is somebody else's.
    fileprivate static let unknownUpload = APIError(status: 404, code: 910_150, message: "Unknown Upload")

    /// A later HEAD or PATCH also ends a running request in this way.
    fileprivate static func wrongOffset(expected: Int) -> APIError {
        APIError(status: 409, code: 910_151, message: "Upload-Offset must be \(expected).")
    }
}

extension Schema {
    fileprivate static let resumableUpload = named(
        "ResumableUpload", ["url": .text, "size": .integer, "offset": .integer, "expires_at": .time])
}
