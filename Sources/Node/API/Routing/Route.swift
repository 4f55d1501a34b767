import FluxCore
import HTTPTypes

/// A method and a path, with who may call it and how often, its OpenAPI description and its handler.
///
/// Captured segments are written `{guild}`, and one kind of thing has one name everywhere (`guild`, `channel`, `message`,
/// `user`, `role`, `emoji`, `code`, `application`, `command`, `webhook`, `overwrite`, `ban`): the router tells routes apart by position, not by name.
public struct Route: Sendable {
    /// Runs for a verified caller within the limits. What it throws becomes the refusal of protocol 3.5.
    public typealias Handler = @Sendable (APIRequest) async throws -> APIResponse

    /// What the OpenAPI document and docs/reference say about a route. Nothing is validated against it.
    struct Description: Sendable {
        let summary: String
        let segments: [String: Schema]
        let query: Schema
        let headers: Schema
        let body: Schema?
        let form: Schema?
        let responses: [Int: Schema?]
        let mediaType: String
        let permissions: Permissions
        let errors: [Int]
        let notes: String?
    }

    let method: HTTPRequest.Method
    let path: String
    var access = Access.anyone
    /// An OAuth2 token with this scope may call the route too. Without it, none may.
    var scope: OAuthScope?
    /// The web client's page for a browser that opens the route's address.
    var page: String?
    var limit: RateLimitBucket?
    /// The route answers 503 while the cluster's version is below this one.
    var version: ClusterVersion?
    /// Nil for a route at the root.
    var description: Description?
    var handler: Handler
    /// The handler of a route that may be answered on the connection's loop. `handler` then calls it.
    var loopHandler: LoopHandler?

    /// A route below `/api`, with or without a version. Without `response` and `responses` it answers 204.
    /// - Parameters:
    ///   - summary: becomes the `operationId`, so keep it once it is released.
    ///   - segments: the captured segments that are no ids.
    ///   - takesFiles: whether the body may also be a message's form with files.
    ///   - form: the parts of another form that the body may be.
    ///   - responses: the successful responses by status; nil for one without a body.
    ///   - needs: the permissions that every request needs in its guild or channel. It checks nothing: the handler or the actor does.
    ///   - errors: the codes of the refusals that are particular to this route.
    ///   - notes: sentences in Markdown with what else a caller must know, such as a permission that only some requests need.
    @inline(never)  // It has hundreds of callers, and each runs once.
    package init(
        _ method: HTTPRequest.Method, _ path: String, _ summary: String, access: Access, scope: OAuthScope? = nil,
        limit: RateLimitBucket? = nil,
        segments: [String: Schema]? = nil, query: Schema? = nil, headers: Schema? = nil, body: Schema? = nil,
        takesFiles: Bool = false, form: Schema? = nil, response: Schema? = nil, responses: [Int: Schema?]? = nil,
        mediaType: String? = nil, needs: Permissions? = nil, errors: [Int]? = nil, notes: String? = nil,
        handler: @escaping Handler
    ) {
        self.init(method, atRoot: path, handler: handler)
        self.access = access
        self.scope = scope
        self.limit = limit
        description = Description(
            summary: summary, segments: segments ?? [:], query: query ?? [:], headers: headers ?? [:], body: body,
            form: takesFiles ? body.map { ["payload_json?": $0, "files[0]?": .bytes] } : form,
            responses: responses ?? [response == nil ? 204 : 200: response],
            mediaType: mediaType ?? "application/json", permissions: needs ?? [], errors: errors ?? [], notes: notes)
    }

    /// A route at the root of the origin, such as a file. It has no access check, no rate limit and no description.
    public init(_ method: HTTPRequest.Method, atRoot path: String, handler: @escaping Handler) {
        self.method = method
        self.path = path
        self.handler = handler
    }

    static let formType = "application/x-www-form-urlencoded"

    /// The route as a request needs it, which is cheaper to copy.
    var withoutDescription: Route {
        var route = self
        route.description = nil
        return route
    }

    var takesBearer: Bool { scope != nil || access == .bearer }

    /// Throws if the route is not for this kind of caller, or this token.
    /// - Parameter user: the segment `{user}` of the request's path.
    func check(_ credential: Credential, user: Substring?) throws {
        switch access {
        case .person where credential.isBot: throw APIError.onlyPeople
        case .bot where !credential.isBot: throw APIError.onlyBots
        default: break
        }
        guard credential.isPersonalToken else { return }
        guard let needed = tokenAccess(user: user) else { throw APIError.notForPersonalTokens }
        try credential.tokenLimits.require(needed)
    }

    /// The route, which answers 503 until the cluster has this version. It is for work that the previous release cannot do.
    package func needing(_ version: ClusterVersion) -> Route {
        var route = self
        route.version = version
        // The loop's handler would get past the check.
        route.loopHandler = nil
        return route
    }

    /// The route, which sends a browser to a page with the same query, signed in or not.
    func leadingBrowsers(to page: String) -> Route {
        var route = self
        route.page = page
        return route
    }
}

/// Collects routes and lists of routes. Unlike an array literal, it lets the compiler check each on its own.
@resultBuilder
public enum RouteBuilder {
    @inline(never) public static func buildExpression(_ route: Route) -> [Route] { [route] }
    public static func buildExpression(_ routes: [Route]) -> [Route] { routes }
    public static func buildBlock(_ parts: [Route]...) -> [Route] { buildArray(parts) }
    @inline(never) public static func buildArray(_ parts: [[Route]]) -> [Route] { parts.flatMap(\.self) }
}
