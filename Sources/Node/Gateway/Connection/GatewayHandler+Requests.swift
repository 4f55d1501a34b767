import FluxCluster
import FluxCommands
import FluxCore
import NIOCore

/// Requests over the socket (protocol 10.9). They end with the connection: no session holds a response.
extension GatewayHandler {
    /// The most requests of a connection that run at a time (I8).
    private static let requestLimit: UInt8 = 8

    /// - Returns: false without a nonce to respond to.
    func request(_ body: JSON) -> Bool {
        guard let nonce = body["nonce"]?.stringValue, nonce.utf8.count <= 32, let identity else { return false }
        guard openRequests < Self.requestLimit else {
            respond(to: nonce, with: .failure(.rateLimited(retryAfter: 1)))
            return true
        }
        openRequests += 1
        let caller = Caller(userID: identity.userID, isBot: identity.isBot)
        let (handler, gateway) = (NIOLoopBound(self, eventLoop: loop.eventLoop), gateway)
        let trace = RequestTrace()
        gateway.configuration.respond(body, caller, trace, loop.eventLoop) { result in
            let status =
                switch result {
                case .success(let reply): reply.status
                case .failure(let error): error.status
                }
            let isSlow = gateway.configuration.slowRequests.check(trace, trace.finish()) {
                ["route": "gateway request", "status": String(status)]
            }
            handler.value.openRequests -= 1
            handler.value.respond(to: nonce, with: result, request: isSlow || status >= 500 ? trace.id : nil)
        }
        return true
    }

    func respond(to nonce: String, with result: Result<CommandReply, APIError>, request: RequestID? = nil) {
        guard case .none = ending else { return }
        let size = (try? result.get())?.body.count ?? 0
        if size > 0, !backlog.hasRoom(forAnswer: size, unsent: unsent) {
            return respond(to: nonce, with: .failure(.requestTooLarge))
        }
        var writer = JSONWriter(capacity: size + 128)
        writer.beginObject()
        writer.field("nonce", nonce)
        switch result {
        case .success(let reply):
            writer.field("status", reply.status)
            if size > 0 { writer.field("body", raw: reply.body) }
        case .failure(let error):
            writer.field("status", error.status)
            writer.field("body", raw: error.encoded())
            if let seconds = error.retryAfter {
                writer.key("retry_after")
                writer.double(seconds)
            }
        }
        if let request { writer.field("request_id", request.description) }
        writer.endObject()
        answer { frames in
            guard let deflate = deflate(forBytes: size) else { return frames.append(.response, body: writer.bytes) }
            frames.appendCompressed(with: deflate) { $0.append(.response, body: writer.bytes) }
        }
    }
}
