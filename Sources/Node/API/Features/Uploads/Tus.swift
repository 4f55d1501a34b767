import FluxCore
import FluxStore
import Foundation
import HTTPTypes

/// The headers of tus 1.0.0, the protocol of resumable uploads (docs/api/uploads.md).
enum Tus {
    static let version = "1.0.0"
    static let chunkType = "application/offset+octet-stream"
    static let metadataLimit = 4_096
    private static let folder = "/users/@me/uploads/"

    /// Whether a canonical path is that of an upload, or the one that creates uploads.
    static func handles(_ path: String) -> Bool {
        path.hasPrefix("/api" + folder) || path.hasSuffix("/uploads") && path.hasPrefix("/api/channels/")
    }

    static func location(of id: Snowflake) -> String { "/api/v10\(folder)\(id)" }

    /// The id in an upload's URL, which may be relative.
    static func id(inLocation url: String) -> Snowflake? {
        guard url.utf8.count <= 512, let range = url.firstRange(of: folder) else { return nil }
        return Snowflake(String(url[range.upperBound...]))
    }

    /// Some clients cannot send PATCH or DELETE, and name it in a POST.
    static func method(of head: HTTPRequest) -> HTTPRequest.Method {
        guard head.method == .post, let name = head.headerFields[.methodOverride] else { return head.method }
        return [HTTPRequest.Method.patch, .delete].first { $0.rawValue == name } ?? .post
    }

    /// Adds what every response has, refusals and OPTIONS included.
    static func mark(_ headers: inout HTTPFields) {
        headers[.tusResumable] = version
        headers[.tusVersion] = version
        headers[.tusExtension] = "creation,expiration,termination"
        headers[.cacheControl] = "no-store"
    }

    static func checkVersion(_ headers: HTTPFields) throws(APIError) {
        guard (headers[.tusResumable] ?? version) == version else {
            throw APIError(status: 412, code: 0, message: "Tus-Resumable must be \(version).")
        }
    }

    static func bytes(_ name: HTTPField.Name, in headers: HTTPFields) throws(APIError) -> Int {
        guard let count = headers[name].flatMap({ Int($0) }), count >= 0 else {
            throw .form([name.rawName], code: "NUMBER_TYPE_COERCE", message: "This header must be a number of bytes.")
        }
        return count
    }

    /// Decodes `Upload-Metadata`: pairs of a key and a value in base64, with commas between them.
    static func metadata(_ header: String) throws(APIError) -> [String: String] {
        let path = [HTTPField.Name.uploadMetadata.rawName]
        let invalid = APIError.form(
            path, code: "BASE_TYPE_INVALID",
            message: "Must be distinct keys with values in base64, in \(metadataLimit) bytes or fewer.")
        guard header.utf8.count <= metadataLimit, header.utf8.allSatisfy({ (0x20..<0x7F).contains($0) }) else {
            throw invalid
        }
        var (values, limits) = ([String: String](), CharacterLimits())
        for pair in header.split(separator: ",") {
            let words = pair.split(separator: " ").map(String.init)
            guard let key = words.first, words.count <= 2, values[key] == nil,
                let bytes = words.count == 2 ? Data(base64Encoded: words[1]) : Data()
            else { throw invalid }
            let value = String(decoding: bytes, as: UTF8.self)
            try limits.check(value, at: path)
            values[key] = value
        }
        return values
    }

    static func response(_ upload: ResumableUploads.Upload, status: Int) -> APIResponse {
        let body: JSON = [
            "url": .string(location(of: upload.id)), "size": JSON(upload.size), "offset": JSON(upload.offset),
            "expires_at": .string(upload.expiresAt.iso8601),
        ]
        var response: APIResponse = status == 204 ? .noContent : .json(body, status: status)
        response.headers[.uploadOffset] = String(upload.offset)
        response.headers[.uploadLength] = String(upload.size)
        response.headers[.uploadExpires] = HTTPDate.format(Int(upload.expiresAt.seconds))
        if status == 201 { response.headers[.location] = location(of: upload.id) }
        if status == 200, !upload.metadata.isEmpty { response.headers[.uploadMetadata] = upload.metadata }
        return response
    }
}
