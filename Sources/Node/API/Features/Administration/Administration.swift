import FluxCore
import FluxStore
import HTTPTypes
import Logging

/// The settings that a cluster keeps for all its nodes.
public protocol AdministeredSettings: Sendable {
    /// Admits new accounts.
    var registrationGate: RegistrationGate { get }
    /// `{settings: [{key, value, default}]}`.
    func list() async throws -> JSON
    /// Changes one and returns `{key, value}`. Throws `APIError` for an unknown key or a wrong value.
    func change(_ key: String, to value: String) async throws -> JSON
}

/// The API that `flux admin` and the client's pages share (docs/operating/administration.md).
///
/// The client port serves it to administrators. The admin port serves the same routes without a login.
public struct Administration: Sendable {
    /// Adds one route below `/admin`.
    typealias Add = (HTTPRequest.Method, String, @escaping @Sendable (APIRequest) async throws -> JSON) -> Void

    /// Asks one node for a page of the users that are connected to it, by falling id.
    public typealias ConnectedUsers = @Sendable (_ node: Int, _ before: UserID, _ limit: Int) async throws -> [UserID]

    /// The orders in force on this node.
    public let orders: AdminStateCache
    let system: AccountSystem
    let services: Services
    let settings: any AdministeredSettings
    let users: AdministeredUsers
    let connectedUsers: ConnectedUsers

    public init(
        system: AccountSystem, services: Services, settings: any AdministeredSettings, orders: AdminStateCache,
        connectedUsers: @escaping ConnectedUsers
    ) {
        self.system = system
        self.services = services
        self.settings = settings
        self.orders = orders
        self.connectedUsers = connectedUsers
        users = AdministeredUsers(system.database)
    }

    /// Adds the routes of the client port.
    public func register(in routes: RouteTable) {
        addAll { method, path, handler in
            routes.add(method, "/admin" + path, access: .person) { request in
                try await requireAdministrator(request)
                return try await respond(request.rechecking { try await requireAdministrator(request) }, handler)
            }
        }
        routes.add(.get, "/auth/registration", access: .anyone) { _ in
            .json(["mode": .string(settings.registrationGate.mode.rawValue)])
        }
        routes.add(.get, "/users/@me/server", access: .person) { request in
            .json([
                "administrator": .bool(try await isAdministrator(request)),
                "announcement": orders[.announcement] ?? .null,
                "notices": .array(try await notices.list(for: request.caller.userID)),
            ])
        }
        routes.add(.delete, "/users/@me/notices/{notice}", access: .person) { request in
            try await dismissNotice(request.id("notice"), for: request.caller.userID)
            return .noContent
        }
    }

    /// The routes for the admin port, at `/api/admin`. They ask for no credential and have no rate limit.
    public func operatorResponder() -> APIResponder {
        let limits = RateLimitGate(
            configuration: RateLimitConfiguration(isOn: false), limiter: LocalRateLimiter(capacity: 64))
        let routes = RouteTable(authenticator: system.authenticator, limits: limits)
        addAll { method, path, handler in
            routes.add(method, "/admin" + path, access: .anyone) { try await respond($0, handler) }
        }
        return routes.makeResponder(configuration: .init(logger: system.logger))
    }

    private func addAll(_ add: Add) {
        addUsers(add)
        addGuilds(add)
        addFiles(add)
        addQuarantine(add)
        addMessages(add)
        addNotices(add)
        addServer(add)
        let desk = ReportService(system.database, services: services)
        add(.get, "/reports") { request in
            let scope = Reports.Scope(
                queue: try request.query.word("queue") ?? .server, guild: try request.query.snowflake("guild_id"))
            return try await desk.list(scope, request)
        }
        add(.get, "/reports/{report}") { request in
            guard let report = try await desk.reports.find(request.id("report"), in: .init()) else {
                throw APIError.unknownReport
            }
            return report
        }
        add(.patch, "/reports/{report}") { try await desk.update(in: .init(), by: $0.json(), $0) }
    }

    /// Asked at each request, so that a demotion holds at once on every node.
    private func isAdministrator(_ request: APIRequest) async throws -> Bool {
        try await users.administrators().contains(request.caller.userID)
    }

    private func requireAdministrator(_ request: APIRequest) async throws {
        guard try await isAdministrator(request) else { throw APIError.missingPermissions }
    }

    /// Logs who made a change. Bodies are left out, because they may hold passwords.
    private func respond(_ request: APIRequest, _ handler: (APIRequest) async throws -> JSON) async throws
        -> APIResponse
    {
        var response = APIResponse.json(try await handler(request))
        response.headers[.cacheControl] = "no-store"
        if ![.get, .head].contains(request.http.method) {
            let author = request.credential?.userID.description ?? "the admin port"
            system.logger.notice(
                "administered", metadata: ["by": "\(author)", "request": "\(request.http.method) \(request.http.uri)"])
        }
        return response
    }
}
