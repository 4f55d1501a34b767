import FluxCore
import FluxSecurity
import Foundation
import HTTPTypes
import Hummingbird
import HummingbirdCore
import Logging
import NIOCore
import NIOHTTP1

/// Answers the requests of one port: the outermost layer around the routes.
///
/// It reads path prefixes as one, says who the client is, answers OPTIONS, strips bodies from answers to HEAD, and puts on
/// every answer what every answer has: `Via` (a 429 without it looks to libraries like a ban by a proxy), `Date` and the request's id.
public struct APIResponder: Sendable {
    /// The settings that describe a responder's environment.
    public struct Configuration: Sendable {
        /// Whose word about client addresses is believed.
        public var trustedProxies: TrustedProxies
        /// The longest body of any route in bytes; more is not even asked for by `100 Continue`.
        public var bodyLimit: @Sendable () -> Int
        /// The web client, which answers at the addresses that match no route; nil leaves them 404.
        public var webClient: WebClient?
        /// Whether requests from an address are refused.
        public var isBanned: @Sendable (ClientAddress) -> Bool = { _ in false }
        package var slowRequests = SlowRequestObserver.none
        /// Where request failures are logged.
        public var logger: Logger

        /// Makes a configuration.
        public init(
            trustedProxies: TrustedProxies = .none,
            bodyLimit: @autoclosure @escaping @Sendable () -> Int = 10 * 25 << 20, logger: Logger
        ) {
            self.trustedProxies = trustedProxies
            self.bodyLimit = bodyLimit
            self.logger = logger
        }
    }

    private let routes: RouterResponder<FluxRequestContext>
    private let roots: Set<Substring>
    private let configuration: Configuration
    private let date = HTTPDate()
    private let bodies = BodyBudget()
    private let metrics = RequestMetrics.Cache()

    /// - Parameter roots: the first segments of the paths that belong to the routes, whether or not there is one.
    init(routes: RouterResponder<FluxRequestContext>, roots: Set<Substring>, configuration: Configuration) {
        self.routes = routes
        self.roots = roots
        self.configuration = configuration
    }

    /// Answers a request of a server connection. This is a hummingbird `HTTPChannelHandler.Responder`.
    public func respond(
        to request: Request, writer: consuming ResponseWriter, channel: any NIOCore.Channel
    ) async throws {
        let length = request.headers[.contentLength].flatMap(Int.init) ?? 0
        if request.headers[.expect]?.lowercased() == "100-continue", length <= configuration.bodyLimit() {
            try await writer.writeInformationalHead(HTTPResponse(status: .continue))
        }
        let peer = ClientAddress(channel.remoteAddress)
        let response = try await answer(request, peer: peer)
        do {
            if response.body.contentLength ?? 0 < ConnectionBodyWriter.smallestBody {
                try await writer.write(response: response.head, body: response.body)
            } else {
                let base = try await writer.writeHead(response.head)
                try await response.body.write(ConnectionBodyWriter(base: base, channel: channel))
            }
        } catch let error as HTTPParserError {
            // Passed on as it is, this would make the server write a second head into the middle of the first answer.
            throw BrokenRequest(cause: error)
        }
    }

    /// Answers a request whose connection comes from `peer`.
    public func answer(_ request: Request, peer: ClientAddress) async throws -> Response {
        try await answer(request, peer: peer, cause: nil)
    }

    /// - Parameter cause: goes onto the events that the request leads to.
    package func answer(_ request: Request, peer: ClientAddress, cause: EventCause?) async throws -> Response {
        let id = RequestID(traceparent: request.headers[values: .traceparent]) ?? RequestID()
        let trace = RequestTrace(id: id, cause: cause)
        var (route, status): (String, Int?) = ("none", nil)
        defer {
            let length = request.headers[.contentLength].flatMap(Int.init) ?? 0
            let isUpload = length > Self.uploadBytes || request.headers.contains(.transferEncoding)
            configuration.slowRequests.check(trace, trace.finish(), isPacedByClient: isUpload) {
                [
                    "route": route, "method": Self.name(of: request.method),
                    "status": status.map { String($0) } ?? "none",
                ]
            }
        }
        var response = try await RequestTrace.with(trace) { try await answer(request, peer: peer, route: &route) }
        status = response.status.code
        response.headers[.requestID] = trace.id.description
        if response.headers[.accessControlAllowOrigin] != nil {
            response.headers[values: .accessControlExposeHeaders].append(RequestID.header)
        }
        return response
    }

    /// - Parameter route: is set to the pattern of the route that answered. Unlike the path, it holds no token.
    private func answer(_ request: Request, peer: ClientAddress, route: inout String) async throws -> Response {
        var head = request.head
        let path = RequestPath(head.path ?? "/")
        head.path = path.canonical
        let isUpload = Tus.handles(path.canonical)
        if isUpload { head.method = Tus.method(of: head) }
        let address = configuration.trustedProxies.client(
            of: peer, forwardedFor: head.headerFields[values: .forwardedFor])
        var response: Response
        if configuration.isBanned(address) {
            response = APIResponse.refusal(.addressBanned).response()
        } else if path.isDiscontinued {
            response = APIResponse.refusal(.discontinuedVersion).response()
        } else if head.method == .options {
            response = Response(status: .noContent, headers: [.allow: Self.methods.joined(separator: ", ")])
            response.headers[.contentLength] = nil
            // A foreign page may send a token of its own. Only the routes of OAuth2 let it read the answer.
            if head.headerFields[.accessControlRequestMethod] == "GET" {
                response.headers[.accessControlAllowOrigin] = "*"
                response.headers[.accessControlAllowHeaders] = "Authorization"
            }
        } else {
            var context = FluxRequestContext(source: .init(logger: configuration.logger, clientAddress: address))
            context.version = path.version ?? .unnamed
            if let answer = await answerOfWebClient(to: head) {
                response = answer.response()
                route = "web client"
            } else {
                response = try await bodies.serving(address) {
                    try await routes.respond(to: Request(head: head, body: request.body), context: context)
                }
                route = context.endpointPath ?? "none"
            }
            metrics.series(route: route, method: Self.name(of: head.method), status: response.status.code)
                .record(since: context.start)
        }
        if let version = path.version { response.downgrade(to: version, for: head) }
        if isUpload { Tus.mark(&response.headers) }
        if WHIP.handles(path.canonical) { WHIP.mark(&response, to: head.method) }
        if request.method == .head { response = response.createHeadResponse() }
        response.headers[.via] = "1.1 flux"
        response.headers[.date] = date.text(at: Int(Timestamp.now().seconds))
        return response
    }

    /// Nil where a path belongs to the routes.
    private func answerOfWebClient(to head: HTTPRequest) async -> APIResponse? {
        guard let client = configuration.webClient, head.method == .get || head.method == .head,
            !roots.contains((head.path ?? "/").dropFirst().prefix { $0 != "/" && $0 != "?" })
                || client.overrides(head.path ?? "")
        else { return nil }
        do {
            return try await client.answer(to: head)
        } catch {
            return .refusal(Failure.refusal(for: error, logger: configuration.logger))
        }
    }

    /// A longer body may take a client longer to send than a request should take.
    private static let uploadBytes = 64 << 10
    private static let methods = ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"]

    /// An unknown method is a client's free text, which must become neither a label nor a log line.
    private static func name(of method: HTTPRequest.Method) -> String {
        methods.contains(method.rawValue) ? method.rawValue : "other"
    }
}

/// A request that broke off while its answer was being written.
struct BrokenRequest: Error {
    let cause: HTTPParserError
}
