import FluxCore
import Foundation
import HTTPTypes
import Hummingbird
import NIOConcurrencyHelpers
import NIOHTTP1

/// The routes of the API, each with who may call it and how often.
///
/// A route's handler is called with a verified caller and within its limits; what it throws becomes the refusal of
/// protocol 3.5, with the limit headers of 3.6. Register every route before `makeResponder`.
///
/// Captured segments are written `{guild}`, and one kind of thing has one name everywhere (`guild`, `channel`, `message`,
/// `user`, `role`, `emoji`, `code`, `application`, `command`, `webhook`, `overwrite`, `ban`): the router tells routes apart by position, not by name.
public final class RouteTable {
    /// Answers one request.
    public typealias Handler = @Sendable (APIRequest) async throws -> APIResponse

    private let router: Router<FluxRequestContext>
    private let authenticator: any Authenticator
    private let limits: RateLimitGate
    /// The first segments of all routes, and that of the gateway: no address of the web client begins so.
    private var roots: Set<Substring> = ["api", "gateway"]
    /// Who may call each route of the API, by method and path.
    private var registered: [String: Access] = [:]

    /// Makes an empty table.
    public init(authenticator: any Authenticator, limits: RateLimitGate) {
        self.authenticator = authenticator
        self.limits = limits
        router = Router(context: FluxRequestContext.self, options: .autoGenerateHeadEndpoints)
        router.add(middleware: RefusalMiddleware())
    }

    /// Adds a route below `/api`, `/api/v9` and `/api/v10`; the path starts with `/` and leaves the prefix out.
    public func add(
        _ method: HTTPRequest.Method, _ path: String, access: Access, limit: RateLimitBucket? = nil,
        handler: @escaping Handler
    ) {
        registered["\(method) \(path)"] = access
        let authenticator = authenticator
        let limits = limits
        router.on(RouterPath("/api" + path), method: method) { http, context in
            let credential = try await Self.credential(of: http.head, access: access, context, authenticator)
            let request = APIRequest(http: http, context: context, credential: credential).rechecking {
                if let credential, try await authenticator.isRevoked(credential, of: http.head) {
                    throw APIError.unauthorized
                }
            }
            let now = Date().timeIntervalSince1970
            let verdict = await limits.admit(
                bucket: limit, credential: credential, address: context.clientAddress,
                major: Self.majorParameter(context), at: now)
            switch verdict {
            case .refused(let response):
                return response.response()
            case .admitted(let admission):
                var response = try await Self.respond(request, handler)
                admission.mark(&response.headers, at: now)
                return response.response()
            }
        }
    }

    /// Counts a request at a bucket of addresses, for what only its body shows; throws 429 beyond the limit.
    func admission(to bucket: RateLimitBucket) -> @Sendable (APIRequest) async throws -> Void {
        let limits = limits
        return { request in
            let seconds = await limits.refuses(bucket, request.context.clientAddress)
            if let seconds { throw APIError.rateLimited(retryAfter: seconds) }
        }
    }

    /// Adds a route at the root of the origin that anyone may call: files, and nothing of the API.
    public func addAtRoot(_ method: HTTPRequest.Method, _ path: String, handler: @escaping Handler) {
        roots.insert(path.dropFirst().prefix { $0 != "/" })
        router.on(RouterPath(path), method: method) { http, context in
            try await Self.respond(APIRequest(http: http, context: context, credential: nil), handler).response()
        }
    }

    /// The finished routes and their OpenAPI document, ready to answer. Nothing may be added afterwards.
    public func makeResponder(configuration: APIResponder.Configuration) -> APIResponder {
        registered["GET /openapi.json"] = .anyone
        // Built at the first request, because most nodes are never asked for it.
        let document = NIOLockedValueBox<APIResponse?>(nil)
        add(.get, "/openapi.json", access: .anyone) { [registered] _ in
            document.withLockedValue { built in
                let response = built ?? .json(OpenAPIDocument.encode(routes: registered))
                built = response
                return response
            }
        }
        return APIResponder(routes: router.buildResponder(), roots: roots, configuration: configuration)
    }

    private static func credential(
        of head: HTTPRequest, access: Access, _ context: FluxRequestContext, _ authenticator: any Authenticator
    ) async throws -> Credential? {
        if case .anyone = access { return nil }
        guard let credential = try await authenticator.authenticate(head, from: context.clientAddress) else {
            throw APIError.unauthorized
        }
        switch access {
        case .person where credential.isBot: throw APIError.onlyPeople
        case .bot where !credential.isBot: throw APIError.onlyBots
        default: return credential
        }
    }

    /// The answer of a handler, its refusals included, so that limit headers get on those too.
    private static func respond(_ request: APIRequest, _ handler: Handler) async throws -> APIResponse {
        do {
            try request.query.checkCharacters()
            return try await RequestPictures.removedOnRefusal { try await handler(request) }
        } catch let error as HTTPParserError {
            // The request itself is broken; the server says so and closes.
            throw error
        } catch {
            let refusal = Failure.refusal(for: error, logger: request.context.logger)
            var response = APIResponse.refusal(refusal)
            // A limit of the channel or the user, not of this route's bucket: `shared` sends hikari to retry_after.
            if refusal.status == 429 { response.headers[.rateLimitScope] = refusal.isGlobal ? "global" : "shared" }
            return response
        }
    }

    /// The channel, guild or webhook that a limit is counted for.
    private static func majorParameter(_ context: FluxRequestContext) -> UInt64 {
        // All interactions of an application share its id, and each has a limit of its own.
        if context.parameters["webhook"] != nil, let token = context.parameters["token"] {
            return UInt64(truncatingIfNeeded: Array((PercentEncoding.decode(token) ?? "").utf8).hashValue)
        }
        for name in ["channel", "guild", "webhook"] as [Substring] {
            if let id = context.parameters[name].flatMap({ Snowflake(String($0)) }) { return id.rawValue }
        }
        return 0
    }
}
