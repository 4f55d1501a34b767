import FluxCommands
import FluxCore
import HTTPTypes
import HummingbirdCore
import NIOCore
import NIOHTTP1

/// One request that `LoopRoutes` has taken, from its head to its response. That has the same fields as the router's.
package final class LoopExchange: Sendable {
    /// Takes the response, on the connection's loop. Its body is whole, streamed or absent.
    package typealias Respond = @Sendable (HTTPResponseHead, _ whole: ByteBuffer?, _ streamed: ResponseBody?) -> Void

    private let call: OwnerCall
    private let channel: ChannelID
    private let entry: LoopRoutes.Entry
    private let routes: LoopRoutes
    private let head: HTTPRequestHead
    private let credential: Credential
    private let trace: RequestTrace
    private let start = NIODeadline.now()
    private let takesGzip: Bool

    /// Nil for a form, whose files have to be kept first.
    init?(
        _ call: OwnerCall, in channel: ChannelID, of entry: LoopRoutes.Entry, _ routes: LoopRoutes,
        _ head: HTTPRequestHead, _ credential: Credential, id: RequestID
    ) {
        guard head.headers.first(name: "content-type")?.hasPrefix("application/json") ?? true else { return nil }
        (self.call, self.channel, self.entry, self.routes) = (call, channel, entry, routes)
        (self.head, self.credential, trace) = (head, credential, RequestTrace(id: id))
        takesGzip = Gzip.isAccepted(
            encodings: head.headers.joined("accept-encoding"), fetchSite: head.headers.joined("sec-fetch-site"))
    }

    /// Answers the request, now that its body is here. - Returns: false if it is the router's after all. Nothing has happened then.
    package func answer(body: ByteBuffer?, on loop: any EventLoop, _ respond: @escaping Respond) -> Bool {
        // The sender decides how long a body takes, and the credential may have been revoked meanwhile (I7).
        guard routes.authenticator.remembered(head) != nil, let (target, json) = command(body)
        else { return false }
        let request = LoopCommands.Request(
            target: target, body: json, credential: credential, bucket: entry.route.limit, channel: channel,
            priority: entry.priority)
        let seconds = Double(Timestamp.now().microseconds) / 1_000_000
        routes.commands.run(request, for: trace, on: loop) { [self] result, admission in
            if let refusal = admission.refusalResponse(at: seconds) { return send(refusal, limits: [], respond) }
            let limits = admission.headers(at: seconds)
            switch result {
            case .failure(let error): send(.handlerRefusal(error), limits: limits, respond)
            case .success(let reply) where reply.status == MessageOutline.status:
                send(streaming(reply), limits: limits, respond)
            case .success(let reply): send(reply, limits: limits, respond)
            }
        }
        return true
    }

    /// Nil if the body is malformed, or names uploads.
    private func command(_ body: ByteBuffer?) -> (LoopCommands.Target, JSON)? {
        var json: JSON? {
            guard let body, body.readableBytes > 0 else { return .object(JSONObject()) }
            return try? JSON.parse(input: body.readableBytesView, limits: .request)
        }
        switch call {
        case .history(let page, let limit, let id):
            let options = takesGzip && page == .newest ? CompressedPage.accepted : MessageOutline.accepted
            return (.channel(.history(page, limit: limit), id), options)
        case .send(let id):
            guard let json, NamedUploads(in: json, of: json) == nil else { return nil }
            return (.channel(.send(attachments: []), id), json)
        case .channel(let operation, let id): return (.channel(operation, id), .null)
        case .user(let operation): return json.map { (.user(operation), $0) }
        }
    }

    private func streaming(_ outline: CommandReply) -> APIResponse {
        do { return try routes.services.stream(outline: outline, of: channel, for: Caller(credential)) } catch {
            return .refusal(
                RequestTrace.with(trace) { Failure.refusal(for: error, logger: routes.configuration.logger) })
        }
    }

    private typealias Limits = [(name: HTTPField.Name, value: String)]

    private func send(_ reply: CommandReply, limits: Limits, _ respond: Respond) {
        let isCompressed = reply.status == CompressedPage.status
        let body = reply.body.isEmpty ? nil : ByteBuffer(bytes: reply.body)
        var headers = HTTPHeaders()
        headers.reserveCapacity(7 + limits.count)
        if body != nil { headers.add(name: "Content-Type", value: "application/json") }
        send(isCompressed ? 200 : reply.status, &headers, body, isCompressed: isCompressed, limits: limits, respond)
    }

    private func send(_ response: APIResponse, limits: Limits, _ respond: Respond) {
        var headers = HTTPHeaders(response.headers.map { ($0.name.rawName, $0.value) })
        let streamed = response.jsonBody == nil ? response.body : nil
        send(response.status, &headers, response.jsonBody, streamed: streamed, limits: limits, respond)
    }

    private func send(
        _ status: Int, _ headers: inout HTTPHeaders, _ json: ByteBuffer?, isCompressed: Bool = false,
        streamed: ResponseBody? = nil, limits: Limits, _ respond: Respond
    ) {
        for (name, value) in limits { headers.add(name: name.rawName, value: value) }
        var body = json
        if let json, isCompressed || json.readableBytes >= Gzip.minimumBytes {
            headers.add(name: "Vary", value: "Accept-Encoding")
            if takesGzip, let compressed = isCompressed ? json : Gzip.compress(json) {
                headers.add(name: "Content-Encoding", value: "gzip")
                body = compressed
            }
        }
        if streamed == nil, status != 204 {
            headers.add(name: "Content-Length", value: String(body?.readableBytes ?? 0))
        }
        headers.add(name: "Via", value: "1.1 flux")
        headers.add(name: "Date", value: routes.date.text(at: Int(Timestamp.now().seconds)))
        headers.add(name: RequestID.header, value: trace.id.description)
        measure(status)
        respond(
            HTTPResponseHead(version: .http1_1, status: .init(statusCode: status), headers: headers), body, streamed)
    }

    private func measure(_ status: Int) {
        let method = entry.route.method.rawValue
        let metrics =
            status / 100 == 2 ? entry.successes : RequestMetrics(route: entry.pattern, method: method, status: status)
        metrics.record(since: start)
        routes.configuration.slowRequests.check(trace, trace.finish()) {
            ["route": entry.pattern, "method": method, "status": String(status)]
        }
    }
}
