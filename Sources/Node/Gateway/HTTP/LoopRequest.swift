import FluxCore
import FluxSecurity
import HummingbirdCore
import NIOCore
import NIOHTTP1

/// A request that is answered on its connection's loop, without the router and its task.
package protocol LoopRequest: AnyObject {
    /// Returns the request for a head, or nil if that is the router's.
    typealias Recognizer = @Sendable (HTTPRequestHead, ClientAddress, RequestID) -> (any LoopRequest)?

    /// Answers once, on `loop`, and perhaps before this returns. The response's body is whole, streamed or absent.
    /// - Returns: false if the request is the router's after all. Nothing has happened then.
    func answer(
        body: ByteBuffer?, on loop: any EventLoop,
        _ respond: @escaping @Sendable (HTTPResponseHead, _ whole: ByteBuffer?, _ streamed: ResponseBody?) -> Void
    ) -> Bool
}

/// A `LoopRequest` whose body is arriving.
struct HeldRequest {
    /// A longer body goes to the router, which checks the rate limits before it reads it.
    static let bodyLimit = 16 << 10

    let request: any LoopRequest
    let head: HTTPRequestHead
    var body: ByteBuffer?
}
