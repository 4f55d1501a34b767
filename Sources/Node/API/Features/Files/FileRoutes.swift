import FluxCore
import FluxPictures
import FluxSecurity
import HTTPTypes
import Hummingbird
import NIOCore

/// The files at the root of the origin (protocol 5.12).
///
/// Nothing here can run in the origin's name: every answer forbids type sniffing and puts the document into a sandbox
/// without scripts, and what is no picture, sound or film is a download.
public struct FileRoutes: Sendable {
    private let storage: any ObjectStorage
    private let adminState: AdminStateCache?

    /// Makes the routes over a storage. The adminState name the files in quarantine.
    public init(storage: any ObjectStorage, adminState: AdminStateCache? = nil) {
        self.storage = storage
        self.adminState = adminState
    }

    @RouteBuilder public var routes: [Route] {
        for method in [HTTPRequest.Method.get, .head] {
            Route(method, atRoot: "/attachments/{channel}/{attachment}/{file}") { try await attachment($0) }
            Route(method, atRoot: "/embed/avatars/{file}") { try defaultAvatar($0) }
            for kind in ["avatars", "icons", "banners", "role-icons", "app-icons", "channel-icons"] {
                Route(method, atRoot: "/\(kind)/{owner}/{file}") { try await image($0) }
            }
            Route(method, atRoot: "/emojis/{file}") { request in
                try await image(request) { Snowflake(String($0)).flatMap(ImageStore.emojiKey) }
            }
            Route(method, atRoot: "/guilds/{guild}/users/{user}/avatars/{file}") { try await image($0) }
        }
    }

    private func attachment(_ request: APIRequest) async throws -> APIResponse {
        guard let channelID = Snowflake(try request.text("channel")),
            let attachmentID = Snowflake(try request.text("attachment")),
            let key = AttachmentStore.key(
                channelID: channelID, attachmentID: attachmentID, filename: try request.text("file"))
        else { throw APIError.notFound }
        if try await adminState?.isQuarantined(attachmentID) == true { throw APIError.notFound }
        let filename = try request.text("file")
        let type = MediaType.of(filename) ?? MediaType.unknown
        var headers = Self.headers(type: type, tag: Self.tag(of: key), cache: "private, max-age=31536000, immutable")
        headers[.acceptRanges] = "bytes"
        if !MediaType.isShownInline(type) {
            headers[.contentDisposition] = "attachment; filename*=UTF-8''\(PercentEncoding.encode(filename))"
        }
        if request.http.headers.hasCopy(tagged: Self.tag(of: key)) { return APIResponse(status: 304, headers: headers) }
        do {
            guard let object = try await storage.open(key, range: Self.range(of: request, tag: Self.tag(of: key)))
            else {
                throw APIError.notFound
            }
            let isPart = object.range.count < object.size
            if isPart {
                headers[.contentRange] =
                    "bytes \(object.range.lowerBound)-\(object.range.upperBound - 1)/\(object.size)"
            }
            return APIResponse(
                status: isPart ? 206 : 200, headers: headers,
                body: Self.body(object, first: nil, isWanted: request.http.method == .get))
        } catch StorageError.unsatisfiable(let size) {
            headers[.contentType] = nil
            headers[.contentRange] = "bytes */\(size)"
            return APIResponse(status: 416, headers: headers)
        }
    }

    /// An avatar, icon, banner or emoji; `key` says where the image of a name is kept. It answers every extension and size.
    private func image(
        _ request: APIRequest, key: (Substring) -> ObjectKey? = { ImageHash($0)?.key }
    ) async throws -> APIResponse {
        let file = try request.text("file")
        guard let dot = file.lastIndex(of: "."), let key = key(file[..<dot]) else { throw APIError.notFound }
        let tag = Self.tag(of: key)
        let cache = "public, max-age=31536000, immutable"
        if request.http.headers.hasCopy(tagged: tag) {
            return APIResponse(status: 304, headers: Self.headers(type: nil, tag: tag, cache: cache))
        }
        guard let object = try await storage.open(key, range: nil), let first = try await object.reader.next(),
            let format = ImageHeader.format(of: first.readableBytesView)
        else { throw APIError.notFound }
        return APIResponse(
            status: 200, headers: Self.headers(type: format.contentType, tag: tag, cache: cache),
            body: Self.body(object, first: first, isWanted: request.http.method == .get))
    }

    private func defaultAvatar(_ request: APIRequest) throws -> APIResponse {
        let file = try request.text("file")
        guard file.hasSuffix(".png"), let number = Int(file.dropLast(4)),
            DefaultAvatar.pictures.indices.contains(number)
        else { throw APIError.notFound }
        let tag = "\"default-\(number)\""
        let headers = Self.headers(type: "image/png", tag: tag, cache: "public, max-age=86400")
        if request.http.headers.hasCopy(tagged: tag) { return APIResponse(status: 304, headers: headers) }
        return APIResponse(
            status: 200, headers: headers,
            body: ResponseBody(byteBuffer: ByteBuffer(bytes: DefaultAvatar.pictures[number])))
    }

    private static func headers(type: String?, tag: String, cache: String) -> HTTPFields {
        var headers: HTTPFields = [
            .eTag: tag, .cacheControl: cache, .contentTypeOptions: "nosniff",
            .contentSecurityPolicy: "sandbox; default-src 'none'",
        ]
        if let type { headers[.contentType] = type }
        return headers
    }

    /// Objects never change, so their key names their content.
    private static func tag(of key: ObjectKey) -> String {
        "\"\(Hexadecimal.encode(Digest.sha256(Array(key.description.utf8))).prefix(32))\""
    }

    /// The range that is asked for, unless it belongs to other bytes (RFC 9110 13.1.5). Only GET has ranges (14.2).
    private static func range(of request: APIRequest, tag: String) -> RequestedRange? {
        guard request.http.method == .get else { return nil }
        if let condition = request.http.headers[.ifRange], condition != tag { return nil }
        return request.http.headers[.range].flatMap(RequestedRange.init)
    }

    /// The bytes of an open object. For HEAD the length alone.
    private static func body(_ object: OpenObject, first: ByteBuffer?, isWanted: Bool) -> ResponseBody {
        ResponseBody(contentLength: object.range.count) { writer in
            if isWanted {
                if let first { try await writer.write(first) }
                while let piece = try await object.reader.next() { try await writer.write(piece) }
            }
            try await writer.finish(nil)
        }
    }
}
