import FluxCore
import HTTPTypes
import Hummingbird

/// The HTTP conventions of WHIP (RFC 9725).
enum WHIP {
    static let path = "/api/v10/whip"
    static let mediaType = "application/sdp"
    /// OBS and ffmpeg offer about 1 KiB, and a browser 8.
    static let offerBytes = 32 << 10

    /// - Parameter path: in its canonical form.
    static func handles(_ path: String) -> Bool {
        path == "/api/whip" || path.hasPrefix("/api/whip/") || path.hasPrefix("/api/whip?")
    }

    /// The token of `Authorization: Bearer`. The scheme has no case (RFC 9110, 11.1).
    static func token(in headers: HTTPFields) -> Substring? {
        let parts = headers[.authorization]?.split(separator: " ", maxSplits: 2) ?? []
        return parts.count == 2 && parts[0].lowercased() == "bearer" ? parts[1] : nil
    }

    /// Adds what every response needs. Any page may read them, because no cookie opens these routes.
    static func mark(_ response: inout Response, to method: HTTPRequest.Method) {
        response.headers[.accessControlAllowOrigin] = "*"
        response.headers[.accessControlExposeHeaders] = "Location"
        if response.status == .unauthorized { response.headers[.wwwAuthenticate] = "Bearer" }
        guard method == .options else { return }
        response.status = .ok
        response.headers[.contentLength] = "0"
        response.headers[.acceptPost] = mediaType
        response.headers[.accessControlAllowMethods] = "GET, POST, PATCH, DELETE"
        response.headers[.accessControlAllowHeaders] = "Authorization, Content-Type, If-Match"
    }
}

extension APIError {
    static let notAnOffer = APIError(
        status: 415, code: 50101, message: "Send an SDP offer with Content-Type: \(WHIP.mediaType).")
    static let noICEUpdates = APIError(
        status: 405, code: 0, message: "The server needs no candidates. To restart ICE, start a new stream.")
}
