import FluxCore
import FluxStore

/// The audit log and a guild's safety rules. The guild checks who may read the log, and the entries come straight from Postgres.
public struct ModerationFeature: Feature {
    public let tag = "Moderation"
    private let services: Services
    private let database: Database

    public init(services: Services, database: Database) {
        self.services = services
        self.database = database
    }

    public var jobs: [Job] {
        [
            Job("audit_log.purge", every: .seconds(3_600)) {
                try await AuditLog(database).purge(at: database.purgeCutoff)
            }.deferrable
        ]
    }

    public var routes: [Route] {
        Route(
            .get, "/guilds/{guild}/audit-logs", "Read the audit log", access: .user,
            query: [
                "user_id?": .id, "target_id?": .id, "action_type?": .range(0, 32767), "before?": .id, "after?": .id,
                "limit?": .range(1, 100),
            ],
            response: [
                "audit_log_entries": .list(.auditEntry), "users": .list(.user),
                "integrations": .list(.object), "webhooks": .list(.object), "threads": .list(.object),
                "guild_scheduled_events": .list(.object), "application_commands": .list(.object),
                "auto_moderation_rules": .list(.rule),
            ], needs: .viewAuditLog,
            notes: "It returns 50 entries by default. The newest comes first, or the oldest with `after` alone."
        ) { request in
            let (guild, query) = (try request.id("guild"), request.query)
            try await services.access(of: request.caller.userID, in: guild).require(.viewAuditLog)
            let stored = try await AuditLog(database).page(
                of: guild, by: query.snowflake("user_id"), about: query.snowflake("target_id"),
                action: query.integer("action_type", in: 0...32_767),
                before: query.snowflake("before"), after: query.snowflake("after"),
                limit: query.integer("limit", in: 1...100) ?? 50)
            // After the query, so that the access is no older than any entry (I7).
            let access = try await services.access(of: request.caller.userID, in: guild, channels: .all)
            let parsed = stored.compactMap(AuditEntry.init(json:))
            let visible = try await Threads(database).adding(
                parsed.flatMap { $0.namedChannelIDs + ($0.scope?.channelIDs ?? []) }, to: access.channels,
                of: request.caller.userID)
            let entries = parsed.map { entry in
                entry.isReadable(with: access.permissions) { visible[$0] ?? [] } ? entry : entry.redacted
            }
            let page = AuditPage(
                services: services, database: database, request: request, guild: guild, entries: entries,
                visible: visible)
            return .json(try await page.json())
        }
        SafetyRoutes(services: services).routes
        MemberSearchRoutes(services: services, database: database).routes
    }
}
