import FluxCore
import NIOCore
import NIOHTTP1

/// A response that a connection gives in place of the router, with a body like that of the API's errors.
struct HTTPRefusal {
    private(set) var head: HTTPResponseHead
    let body: ByteBuffer

    /// Built once, because it is sent when the node has no time to spare.
    private static let shed = HTTPRefusal(
        .serviceUnavailable, ByteBuffer(bytes: APIError.overloaded.encoded()),
        ("retry-after", String(Int(APIError.overloaded.retryAfter ?? 1))))

    private init(_ status: HTTPResponseStatus, _ body: ByteBuffer, _ header: (String, String)) {
        let length = ("content-length", String(body.readableBytes))
        let headers = HTTPHeaders([("content-type", "application/json"), length, header, ("via", "1.1 flux")])
        head = HTTPResponseHead(version: .http1_1, status: status, headers: headers)
        self.body = body
    }

    /// The 503 for a read that is shed. The connection stays open.
    static func overloaded(_ id: RequestID) -> HTTPRefusal {
        var refusal = shed
        refusal.head.headers.add(name: RequestID.header, value: id.description)
        return refusal
    }

    /// The last response of a connection.
    static func closing(_ status: HTTPResponseStatus, _ id: RequestID) -> HTTPRefusal {
        let body = ByteBuffer(string: "{\"message\": \"\(status.code): \(status.reasonPhrase)\", \"code\": 0}")
        var refusal = HTTPRefusal(status, body, ("connection", "close"))
        refusal.head.headers.add(name: RequestID.header, value: id.description)
        if status == .upgradeRequired {
            refusal.head.headers.add(name: "upgrade", value: "websocket")
            refusal.head.headers.add(name: "sec-websocket-version", value: WebSocketHandshake.version)
        }
        return refusal
    }
}
