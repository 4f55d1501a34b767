import FluxCore
import HTTPTypes
import Hummingbird
import NIOCore

/// A route's answer, before the conventions of protocol 3.3 are applied.
public struct APIResponse: Sendable {
    /// The HTTP status.
    public var status: Int
    /// Fields of this answer alone; the ones that every answer has are added later.
    public var headers: HTTPFields
    /// The body, with its length where that is known.
    public var body: ResponseBody { didSet { jsonBody = nil } }
    /// The same bytes, if they are JSON and all in memory.
    private(set) var jsonBody: ByteBuffer?

    /// Makes any answer; the routes of the JSON API use the makers below.
    public init(status: Int, headers: HTTPFields = [:], body: ResponseBody = ResponseBody()) {
        self.status = status
        self.headers = headers
        self.body = body
    }

    /// 204 without a body.
    public static let noContent = APIResponse(status: 204)

    /// A JSON body. The type is exactly `application/json`: three libraries compare the string.
    public static func json(_ bytes: [UInt8], status: Int = 200) -> APIResponse {
        let buffer = ByteBuffer(bytes: bytes)
        var response = APIResponse(
            status: status, headers: [.contentType: "application/json"], body: ResponseBody(byteBuffer: buffer))
        response.jsonBody = buffer
        return response
    }

    /// A JSON body.
    public static func json(_ json: JSON, status: Int = 200) -> APIResponse { .json(json.encoded(), status: status) }

    /// The answer to a refusal: its body as protocol 3.5 has it, with `Retry-After` in whole seconds where it says when.
    public static func refusal(_ error: APIError) -> APIResponse {
        var response = APIResponse.json(error.encoded(), status: error.status)
        if let seconds = error.retryAfter, seconds.isFinite {
            response.headers[.retryAfter] = String(max(1, Int(min(seconds, 86_400).rounded(.up))))
        }
        return response
    }

    /// The answer to a refusal by a route's handler.
    static func handlerRefusal(_ error: APIError) -> APIResponse {
        var response = APIResponse.refusal(error)
        // A limit of the channel or the user, not of this route's bucket: `shared` sends hikari to retry_after.
        if error.status == 429 { response.headers[.rateLimitScope] = error.isGlobal ? "global" : "shared" }
        return response
    }

    /// The response to send. A 204 says nothing about a body, nor does a 304, whose length would be taken for that of the
    /// copy that the client has (RFC 9110 8.6).
    func response() -> Response {
        var response = Response(status: HTTPResponse.Status(code: status), headers: headers, body: body)
        if status == 204 || status == 304 { response.headers[.contentLength] = nil }
        return response
    }
}
