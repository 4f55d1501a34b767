import FluxCore
import FluxStore
import Foundation
import HTTPTypes
import Hummingbird
import NIOConcurrencyHelpers
import NIOHTTP1

/// Puts the checks of access and the rate limits in front of routes. Add every route before `makeResponder`.
public final class RouteTable {
    private let router: Router<FluxRequestContext>
    private let authenticator: any Authenticator
    private let limits: RateLimitGate
    /// The first segments of all routes, and that of the gateway: no address of the web client begins so.
    private var roots: Set<Substring> = ["api", "gateway"]
    /// The routes of the OpenAPI document.
    private var described: [(route: Route, tag: String)] = []

    /// The queue of the reads that are added from here on. Without it they run at once.
    package var admission: ReadAdmission?

    /// The cluster's version, for the routes that are added from here on.
    package var version = VersionGate()

    /// Makes an empty table.
    public init(authenticator: any Authenticator, limits: RateLimitGate) {
        self.authenticator = authenticator
        self.limits = limits
        router = Router(context: FluxRequestContext.self, options: .autoGenerateHeadEndpoints)
        router.add(middleware: RefusalMiddleware())
    }

    /// Adds routes, under their tag in the OpenAPI document.
    public func add(_ routes: [Route], tag: String) {
        for route in routes.map(gated) {
            if route.description == nil {
                addAtRoot(route)
            } else {
                described.append((route, tag))
                add(queued(route))
            }
        }
    }

    private func gated(_ route: Route) -> Route {
        guard let needed = route.version else { return route }
        var gated = route
        gated.handler = { [version, handler = route.handler] request in
            try version.require(needed)
            return try await handler(request)
        }
        return gated
    }

    /// A read joins the queue behind the rate limits, so that one caller cannot fill it.
    private func queued(_ route: Route) -> Route {
        guard let admission, let priority = route.readPriority, route.access != .anyone, route.access != .client else {
            return route
        }
        var queued = route
        queued.handler = { [handler = route.handler] request in
            func id(_ name: Substring) -> Snowflake? {
                request.context.parameters[name].flatMap { Snowflake(String($0)) }
            }
            return try await admission.run(
                priority, guild: id("guild"), channel: id("channel"), caller: request.caller.userID
            ) {
                try await handler(request)
            }
        }
        return queued
    }

    private func add(_ route: Route) {
        let route = route.withoutDescription
        let mayHoldSecrets = route.mayHoldSecrets
        router.on(RouterPath("/api" + route.path), method: route.method) { [authenticator, limits] http, context in
            if let page = route.page, http.headers.acceptsHTML, http.headers[.authorization] == nil {
                let location = page + (http.uri.query.map { "?" + $0 } ?? "")
                return APIResponse(status: 302, headers: [.location: location]).response()
            }
            var response: APIResponse
            do {
                response = try await Self.admit(http, to: route, context, authenticator, limits)
            } catch let error as APIError {
                response = .refusal(error)
            }
            // For applications that run in a browser. With `*`, a browser shows no answer to a request that had cookies.
            if route.access == .client || route.takesBearer && http.headers[.authorization] != nil {
                response.headers[.accessControlAllowOrigin] = "*"
            }
            // The bodies for older versions of the API are still to be rewritten.
            if !mayHoldSecrets, !context.version.hasOlderObjects { response.compress(for: http.headers) }
            return response.response()
        }
    }

    /// Checks the caller and the limits, and then runs the handler.
    private static func admit(
        _ http: Request, to route: Route, _ context: FluxRequestContext, _ authenticator: any Authenticator,
        _ limits: RateLimitGate
    ) async throws -> APIResponse {
        let credential = try await credential(of: http.head, for: route, context, authenticator)
        let request = APIRequest(http: http, context: context, credential: credential, limits: limits).rechecking {
            if let credential, try await authenticator.isRevoked(credential, of: http.head) {
                throw APIError.unauthorized
            }
        }
        let now = Double(Timestamp.now().microseconds) / 1_000_000
        let verdict = await limits.admit(
            bucket: route.limit, credential: credential, address: context.clientAddress,
            major: majorParameter(context), at: now)
        switch verdict {
        case .refused(let response):
            return response
        case .admitted(let admission):
            var response = try await respond(request, route.handler)
            admission.mark(&response.headers, at: now)
            return response
        }
    }

    private func addAtRoot(_ route: Route) {
        roots.insert(route.path.dropFirst().prefix { $0 != "/" })
        router.on(RouterPath(route.path), method: route.method) { [limits] http, context in
            let request = APIRequest(http: http, context: context, credential: nil, limits: limits)
            return try await Self.respond(request, route.handler).response()
        }
    }

    /// The finished routes and their OpenAPI document, ready to answer. Nothing may be added afterwards.
    public func makeResponder(configuration: APIResponder.Configuration) -> APIResponder {
        var route = Route(.get, "/openapi.json", "Get this document", access: .anyone, response: .object) { _ in
            .noContent
        }
        // The document describes its own route too. It is built at the first request, because most nodes are never asked for it.
        let document = NIOLockedValueBox<APIResponse?>(nil)
        route.handler = { [all = described + [(route, "Server")]] _ in
            document.withLockedValue { built in
                let response = built ?? .json(OpenAPIDocument.encode(all))
                built = response
                return response
            }
        }
        add(route)
        return APIResponder(routes: router.buildResponder(), roots: roots, configuration: configuration)
    }

    private static func credential(
        of head: HTTPRequest, for route: Route, _ context: FluxRequestContext, _ authenticator: any Authenticator
    ) async throws -> Credential? {
        if route.access == .anyone || route.access == .client { return nil }
        if route.takesBearer, let credential = try await authenticator.authenticateBearer(head) {
            guard route.scope.map({ credential.bearer?.scopes.contains($0) == true }) ?? true else {
                throw APIError.unauthorized
            }
            return credential
        }
        guard route.access != .bearer,
            let credential = try await authenticator.authenticate(head, from: context.clientAddress)
        else {
            throw APIError.unauthorized
        }
        try route.check(credential, user: context.parameters["user" as Substring])
        return credential
    }

    /// The answer of a handler, its refusals included, so that limit headers get on those too.
    private static func respond(_ request: APIRequest, _ handler: Route.Handler) async throws -> APIResponse {
        do {
            try request.query.checkLimits()
            let uploader =
                request.credential?.userID
                ?? request.context.parameters["webhook" as Substring].flatMap { Snowflake(String($0)) }
            return try await RequestPictures.removedOnRefusal(of: uploader) { try await handler(request) }
        } catch let error as HTTPParserError {
            // The request itself is broken; the server says so and closes.
            throw error
        } catch {
            return .handlerRefusal(Failure.refusal(for: error, logger: request.context.logger))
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
