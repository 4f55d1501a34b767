import FluxCommands
import FluxCore
import FluxStore

/// Removes the members who have not used the server for some days, and records who does use it.
public struct PruneFeature: Feature {
    /// The users below `before` with a gateway connection to this node, by falling id.
    public typealias ConnectedUsers = @Sendable (_ before: UserID, _ limit: Int) async throws -> [UserID]

    public let tag = "Members"
    private let services: Services
    private let lastSeen: LastSeen
    private let clock: NodeClock
    private let connectedUsers: ConnectedUsers

    public init(services: Services, database: Database, connectedUsers: @escaping ConnectedUsers) {
        self.services = services
        lastSeen = LastSeen(database)
        clock = database.clock
        self.connectedUsers = connectedUsers
    }

    public var jobs: [Job] {
        [
            Job("last_seen.record", every: .seconds(LastSeen.intervalSeconds)) { try await recordConnections() },
            Job("last_seen.purge", every: .seconds(3_600)) { try await lastSeen.purge(at: clock.purgeCutoff) },
        ]
    }

    public var routes: [Route] {
        Route(
            .get, "/guilds/{guild}/prune", "Count inactive members", access: .user, limit: .guildChange,
            query: ["days?": .range(1, 30), "include_roles?": .text], response: ["pruned": .integer],
            needs: [.kickMembers, .manageGuild]
        ) { request in
            try await requirePermissions(request)
            var reader = BodyReader([
                "days": request.query["days"].map(JSON.string) ?? .null,
                "include_roles": Self.list(request.query.all("include_roles")),
            ])
            let batch = PruneBatch(&reader)
            try reader.finish()
            return .json(["pruned": JSON(try await run(.countPrune, batch, request))])
        }
        Route(
            .post, "/guilds/{guild}/prune", "Remove inactive members", access: .user, limit: .guildChange,
            body: ["days?": .range(1, 30), "include_roles?": .list(.id, 0, 100), "compute_prune_count?": .bool],
            response: ["pruned": .nullable(.integer)], needs: [.kickMembers, .manageGuild],
            notes: "It waits for the end, even with `compute_prune_count: false`."
        ) { request in
            var body = try await request.json()
            try await requirePermissions(request)
            if let text = body["include_roles"]?.stringValue {
                body = body.overlaid(with: ["include_roles": Self.list([text])])
            }
            var reader = BodyReader(body.isNull ? [:] : body)
            let batch = PruneBatch(&reader)
            let wantsCount = reader.bool("compute_prune_count").value ?? true
            let reason = reader.string("reason", length: 0...512).value
            try reader.finish()
            let count = try await run(.prune, batch, request, reason: request.auditLogReason ?? reason)
            return .json(["pruned": wantsCount ? JSON(count) : .null])
        }
    }

    /// Refuses before anything is read. The guild checks again at each batch.
    private func requirePermissions(_ request: APIRequest) async throws {
        try await services.access(of: request.caller.userID, in: request.id("guild")).require(PruneBatch.permissions)
    }

    /// Libraries send ids joined by commas, or repeat the parameter.
    private static func list(_ texts: [String]) -> JSON {
        .array(texts.flatMap { $0.split(separator: ",", maxSplits: 100) }.map { .string(String($0)) })
    }

    /// Takes all inactive members to the guild, a batch at a time, and adds up its counts.
    private func run(_ operation: GuildOperation, _ first: PruneBatch, _ request: APIRequest, reason: String? = nil)
        async throws -> Int
    {
        let (guild, credential) = (try request.id("guild"), try request.caller)
        let since = clock.purgeCutoff.adding(seconds: -86_400 * Int64(first.days))
        // A prune reads each batch just before it removes it, because somebody may log in meanwhile.
        let pageSize = operation == .prune ? PruneBatch.limit : Guild.maximumMembers
        var (batch, page, count) = (first, [UserID](), 0)
        repeat {
            page = try await lastSeen.inactiveMembers(
                of: guild, since: since, withOnly: first.roles, after: page.last ?? UserID(0), limit: pageSize)
            // The guild checks the request even if nobody is inactive.
            for start in stride(from: 0, to: max(1, page.count), by: PruneBatch.limit) {
                batch.inactive = Array(page[start...].prefix(PruneBatch.limit))
                let command = GuildCommand(
                    caller: Caller(credential), reason: reason,
                    idempotencyKey: .random(in: 1 ... .max), operation: operation, body: batch.json)
                count += try DeletedCount(await services.owners.perform(command, on: guild)).count
            }
        } while page.count == pageSize
        return count
    }

    private func recordConnections() async throws {
        var before = UserID.maximum
        while !Task.isCancelled {
            let page = try await connectedUsers(before, Maintenance.pieceSize)
            guard let last = page.last else { return }
            try await lastSeen.record(page, at: .now())
            before = last
        }
    }
}
