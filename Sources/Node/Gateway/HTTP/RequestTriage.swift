import FluxCore
import FluxSecurity
import NIOCore
import NIOHTTP1

/// Decides from a request's head who answers it. A value without I/O.
struct RequestTriage {
    /// Who gets a request.
    enum Destination {
        /// The router gets each part as it arrives.
        case router
        /// The request is collected, and answered on the connection's loop.
        case loop(HeldRequest)
        /// The node is overloaded, and answers 503 at the request's end.
        case shed
        /// An accepted WebSocket handshake, which takes effect at the request's end.
        case gateway(HTTPRequestHead, key: String)
        /// The connection answers at once, and closes.
        case refused(HTTPResponseStatus)
    }

    let trustedProxies: TrustedProxies
    let shedsRead: (String) -> Bool
    let loopRequest: LoopRequest.Recognizer
    /// Knows the banned addresses.
    let gateway: Gateway

    /// - Parameter isWritable: whether the connection has room for a response.
    func destination(of head: HTTPRequestHead, id: RequestID, from peer: SocketAddress?, isWritable: Bool)
        -> Destination
    {
        if let complaint = head.complaint { return .refused(.custom(code: 400, reasonPhrase: complaint)) }
        switch WebSocketHandshake(head) {
        case .accept(let key):
            let isBanned = gateway.configuration.isBanned(client(of: head, from: peer))
            return isBanned ? .refused(.forbidden) : .gateway(head, key: key)
        case .refuse(let status):
            return .refused(HTTPResponseStatus(statusCode: status))
        case .notAsked:
            // For a peer that reads no responses, the router waits. They would pile up in the connection (I8).
            guard isWritable else { return .router }
            if head.method == .GET, shedsRead(head.uri) { return .shed }
            let length = head.headers.first(name: "content-length").flatMap { Int($0) } ?? 0
            guard length <= HeldRequest.bodyLimit, let request = loopRequest(head, client(of: head, from: peer), id)
            else {
                return .router
            }
            return .loop(HeldRequest(request: request, head: head))
        }
    }

    /// The head as the router sees it.
    ///
    /// - It has exactly one `X-Forwarded-For`: the client's address as ``TrustedProxies`` found it. Only `proxyProbePath` keeps the chain.
    /// - It has exactly one valid `traceparent`, so that a connection's refusal has the same request id as the router's log lines.
    func forRouter(_ head: HTTPRequestHead, id: RequestID?, from peer: SocketAddress?) -> HTTPRequestHead {
        var head = head
        if head.uri != ClientPortConfiguration.proxyProbePath {
            head.headers.replaceOrAdd(name: "x-forwarded-for", value: client(of: head, from: peer).description)
        }
        if let id { head.headers.replaceOrAdd(name: "traceparent", value: id.traceparent) }
        return head
    }

    private func client(of head: HTTPRequestHead, from peer: SocketAddress?) -> ClientAddress {
        trustedProxies.client(of: ClientAddress(peer), forwardedFor: head.headers["x-forwarded-for"])
    }
}

extension HTTPRequestHead {
    /// Whether no request can follow on its connection. After an upgrade that is none of ours (`Upgrade: h2c`) the decoder reads none.
    var isLastOfConnection: Bool {
        version != .http1_1 || headers.contains(name: "upgrade")
            || headers[canonicalForm: "connection"].contains { $0.lowercased() == "close" }
    }
}
