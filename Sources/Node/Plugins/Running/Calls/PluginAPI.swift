import FluxAPI
import FluxCore
import FluxSecurity
import HTTPTypes
import Hummingbird
import Logging
import NIOConcurrencyHelpers
import NIOCore

/// The node's routes and rate limits, for plugins' bots. No port leads here, so a request names its bot and needs no token.
package struct PluginAPI: Sendable {
    struct Response {
        let status: Int
        let body: JSON

        /// When the request may be repeated, if it has had no effect.
        var retryAfter: Duration? {
            guard status == 429 || status == 503 && body["code"]?.intValue == APIError.notCommitted.code else {
                return nil
            }
            return .seconds(max(0.01, body["retry_after"]?.doubleValue ?? 1))
        }
    }

    private struct NamedBot: Authenticator {
        func authenticate(_ head: HTTPRequest, from address: ClientAddress) -> Credential? {
            head.headerFields[.authorization].flatMap { UserID($0) }.map { Credential(userID: $0, isBot: true) }
        }

        func isRevoked(_ credential: Credential, of head: HTTPRequest) -> Bool { false }
    }

    private struct Collector: ResponseBodyWriter {
        let bytes = NIOLockedValueBox<[UInt8]>([])

        func write(_ buffer: ByteBuffer) throws {
            try bytes.withLockedValue {
                guard $0.count + buffer.readableBytes <= PluginLimits.responseBytes else {
                    throw CallFailure("the response has more than \(PluginLimits.responseBytes >> 20) MiB")
                }
                $0 += buffer.readableBytesView
            }
        }

        func finish(_ trailingHeaders: HTTPFields?) {}
    }

    private let responder: APIResponder

    package init(routes: [FluxAPI.Route], limits: RateLimitGate, admission: ReadAdmission, logger: Logger) {
        let table = RouteTable(authenticator: NamedBot(), limits: limits)
        table.admission = admission
        table.add(routes, tag: "")
        responder = table.makeResponder(configuration: .init(logger: logger))
    }

    @discardableResult
    func send(
        _ method: HTTPRequest.Method, _ path: String, _ body: JSON? = .none, reason: String = "", as botID: UserID,
        invoker: UserID? = nil, files: PluginFiles = PluginFiles(), depth: UInt8 = 1
    ) async throws -> Response {
        var head = HTTPRequest(method: method, scheme: "http", authority: "plugins", path: "/api/v10" + path)
        let (contentType, bytes) = files.encode(with: body)
        head.headerFields = [.authorization: botID.description, .contentType: contentType]
        if !reason.isEmpty, let name = HTTPField.Name("X-Audit-Log-Reason") {
            head.headerFields[name] = PercentEncoding.encode(reason)
        }
        if let invoker, let name = APIRequest.invokerHeader { head.headerFields[name] = invoker.description }
        let request = Request(head: head, body: RequestBody(buffer: ByteBuffer(bytes: bytes)))
        let response = try await responder.answer(
            request, peer: ClientAddress(nil), cause: EventCause(botID: botID, depth: depth))
        let collector = Collector()
        try await response.body.write(collector)
        let json = try? JSON.parse(collector.bytes.withLockedValue(\.self))
        return Response(status: response.status.code, body: json ?? .null)
    }
}
