import FluxCore
import FluxFiles
import FluxPictures
import HTTPTypes
import Hummingbird
import NIOCore

/// Makes the response with a file.
///
/// No file can run in the origin's name: every response forbids type sniffing, and puts the document into a sandbox without scripts.
struct FileResponse {
    var headers: HTTPFields

    /// - Parameter cache: the value of `Cache-Control`.
    init(tag: String?, cache: String) {
        headers = [
            .cacheControl: cache, .contentTypeOptions: "nosniff", .contentSecurityPolicy: "sandbox; default-src 'none'",
        ]
        headers[.eTag] = tag
    }

    mutating func forbidCaching() {
        headers[.cacheControl] = "no-store"
        headers[.eTag] = nil
    }

    /// 304 if the client has these bytes.
    func notModified(for request: APIRequest) -> APIResponse? {
        guard let tag = headers[.eTag], request.http.headers.hasCopy(tagged: tag) else { return nil }
        return APIResponse(status: 304, headers: headers)
    }

    /// A whole picture, with the type that its bytes have.
    func picture(_ object: OpenObject?, to request: APIRequest) async throws -> APIResponse {
        guard let object, let first = try await object.reader.next(),
            let type = PictureInfo.contentType(of: first.readableBytesView)
        else { throw APIError.notFound }
        var headers = headers
        headers[.contentType] = type
        headers[.contentDisposition] = nil
        return APIResponse(status: 200, headers: headers, body: Self.body(object, first: first, for: request))
    }

    /// A file, or the range of it that is asked for.
    func file(
        ofType type: String, to request: APIRequest, open: (RequestedRange?) async throws -> OpenObject?
    ) async throws -> APIResponse {
        var headers = headers
        headers[.acceptRanges] = "bytes"
        do {
            guard let object = try await open(range(of: request)) else { throw APIError.notFound }
            headers[.contentType] = type
            let isPart = object.range.count < object.size
            if isPart {
                headers[.contentRange] =
                    "bytes \(object.range.lowerBound)-\(object.range.upperBound - 1)/\(object.size)"
            }
            return APIResponse(
                status: isPart ? 206 : 200, headers: headers, body: Self.body(object, first: nil, for: request))
        } catch StorageError.unsatisfiable(let size) {
            headers[.contentRange] = "bytes */\(size)"
            return APIResponse(status: 416, headers: headers)
        }
    }

    /// The range that is asked for, unless it belongs to other bytes (RFC 9110 13.1.5). Only GET has ranges (14.2).
    private func range(of request: APIRequest) -> RequestedRange? {
        guard request.http.method == .get else { return nil }
        if let condition = request.http.headers[.ifRange], condition != headers[.eTag] { return nil }
        return request.http.headers[.range].flatMap(RequestedRange.init)
    }

    /// The bytes of an open object. For HEAD the length alone.
    private static func body(_ object: OpenObject, first: ByteBuffer?, for request: APIRequest) -> ResponseBody {
        let isWanted = request.http.method == .get
        return ResponseBody(contentLength: object.range.count) { writer in
            var isDone = !isWanted
            if isWanted, let slice = object.slice, let connection = writer as? ConnectionBodyWriter {
                isDone = try await connection.send(slice)
            }
            if !isDone {
                if let first { try await writer.write(first) }
                while let piece = try await object.reader.next() { try await writer.write(piece) }
            }
            try await writer.finish(nil)
        }
    }
}
