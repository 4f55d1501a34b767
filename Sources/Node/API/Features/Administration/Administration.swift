import FluxCore
import FluxStore
import HTTPTypes
import Logging

/// The settings that a cluster keeps for all its nodes.
public protocol AdministeredSettings: Sendable {
    /// `{settings: [{key, value, default}]}`.
    func list() async throws -> JSON
    /// Changes one and returns `{key, value}`. Throws `APIError` for an unknown key or a wrong value.
    func change(_ key: String, to value: String) async throws -> JSON
}

/// The API that `flux admin` and the client's pages share (docs/operating/administration.md).
///
/// The client port serves it to administrators. The admin port serves the same routes without a login.
public struct Administration: Feature {
    /// Asks one node for a page of the users that are connected to it, by falling id.
    public typealias ConnectedUsers = @Sendable (_ node: Int, _ before: UserID, _ limit: Int) async throws -> [UserID]

    public let tag = "Administration"
    /// The announcement, log level and bans in force on this node.
    public let adminState: AdminStateCache
    let system: AccountSystem
    let services: Services
    let settings: any AdministeredSettings
    let users: AdministeredUsers
    let connectedUsers: ConnectedUsers
    /// The latest time that a backup can restore.
    let lastBackup: @Sendable () async throws -> Timestamp?

    public init(
        system: AccountSystem, services: Services, settings: any AdministeredSettings, adminState: AdminStateCache,
        connectedUsers: @escaping ConnectedUsers, lastBackup: @escaping @Sendable () async throws -> Timestamp?
    ) {
        self.system = system
        self.services = services
        self.settings = settings
        self.adminState = adminState
        self.connectedUsers = connectedUsers
        self.lastBackup = lastBackup
        users = AdministeredUsers(system.database)
    }

    public var jobs: [Job] {
        [
            Job("admin_state.refresh", every: .seconds(1)) { try await adminState.refresh() }
                .onChange(in: system.database) { adminState.nextExpiry },
            Job("account_origins.purge", every: .seconds(3_600)) { try await AccountOrigins(system.database).purge() },
        ]
    }

    public var routes: [Route] {
        adminRoutes
        Route(
            .get, "/users/@me/server", "Get the own standing on the server", access: .person,
            response: [
                "administrator": .bool, "announcement": .standingOrder, "notices": .list(.serverNotice),
                "can_create_guilds": .bool,
                "pending_registrations": .integer, "alerts?": .list(.alert),
            ], notes: "Only administrators get `alerts`, the oldest first, and a `pending_registrations` above 0."
        ) { request in
            .json(try await standing(of: request.caller.userID))
        }
        Route(.delete, "/users/@me/notices/{notice}", "Dismiss a notice", access: .person) { request in
            try await dismissNotice(request.id("notice"), for: request.caller.userID)
            return .noContent
        }
    }

    /// The routes for the admin port, at `/api/admin`. They ask for no credential and have no rate limit.
    public func operatorResponder(with others: [Route] = []) -> APIResponder {
        let limits = RateLimitGate(
            configuration: RateLimitConfiguration(isOn: false), limiter: LocalRateLimiter(capacity: 64))
        let table = RouteTable(authenticator: system.authenticator, limits: limits)
        table.version = services.version
        for var route in adminRoutes + others {
            route.access = .anyone
            table.add([route], tag: tag)
        }
        table.add(services.importRoutes, tag: tag)
        return table.makeResponder(configuration: .init(logger: system.logger))
    }

    @RouteBuilder private var adminRoutes: [Route] {
        userRoutes
        guildRoutes
        fileRoutes
        quarantineRoutes
        messageRoutes
        retentionRoutes
        bulkRoutes
        noticeRoutes
        registrationRoutes
        homeRoutes
        serverRoutes
        let service = ReportService(system.database, services: services)
        admin(
            .get, "/admin/reports", "List reports",
            query: [
                "queue?": .reportQueue, "guild_id?": .id, "state?": .reportState, "before?": .id,
                "limit?": .range(1, 200),
            ], response: ["reports": .list(.report)]
        ) { request in
            let scope = Reports.Scope(
                queue: try request.query.word("queue") ?? .server, guild: try request.query.snowflake("guild_id"))
            return try await service.list(scope, request)
        }
        admin(.get, "/admin/reports/{report}", "Get a report", response: .report, errors: [910_004]) { request in
            guard let report = try await service.reports.find(request.id("report"), in: .init()) else {
                throw APIError.unknownReport
            }
            return report
        }
        admin(
            .patch, "/admin/reports/{report}", "Handle a report", body: .reportEdit, response: .report,
            errors: [910_004]
        ) {
            try await service.update(in: .init(), by: $0.json(), $0)
        }
    }

    /// A route for administrators, which the admin port serves too.
    package func admin(
        _ method: HTTPRequest.Method, _ path: String, _ summary: String, segments: [String: Schema]? = nil,
        query: Schema? = nil, body: Schema? = nil, response: Schema, errors: [Int]? = nil, notes: String? = nil,
        handler: @escaping @Sendable (APIRequest) async throws -> JSON
    ) -> Route {
        Route(
            method, path, summary, access: .person, segments: segments, query: query, body: body, response: response,
            errors: errors, notes: notes
        ) { request in
            // Only the admin port lets a request without a caller come this far.
            guard request.credential != nil else { return try await respond(request, handler) }
            try await requireAdministrator(request)
            return try await respond(request.rechecking { try await requireAdministrator(request) }, handler)
        }
    }

    /// Asked at each request, so that a demotion holds at once on every node.
    /// `ListVersions` has to cover all that this reads.
    private func standing(of user: UserID) async throws -> JSON {
        let administers = try await users.administrators().contains(user)
        let pending = administers ? try await approvals.store.count() : 0
        let standing: JSON = [
            "administrator": .bool(administers), "pending_registrations": JSON(pending),
            "can_create_guilds": .bool(try await GuildCreators(system.database).includes(user)),
            "announcement": adminState[.announcement] ?? .null, "notices": .array(try await notices.list(for: user)),
        ]
        guard administers else { return standing }
        return standing.overlaid(with: ["alerts": .array(try await Alerts(system.database).list())])
    }

    /// After a failure, the client learns them with its next session.
    func showRights(to user: UserID) async throws {
        try await adminState.refresh()
        let cleared: JSON = ["alerts": []]
        try await services.publishCurrent(to: user) { try await cleared.overlaid(with: standing(of: user)) }
    }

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
