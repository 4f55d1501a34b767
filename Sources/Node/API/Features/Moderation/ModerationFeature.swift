import FluxCore
import FluxStore

/// The audit log and a guild's safety rules. The guild checks who may read the log, and the entries come straight from Postgres.
public struct ModerationFeature: Feature {
    public let tag = "Moderation"
    private let services: Services
    private let database: Database

    /// Libraries need these keys, and fall back to the ids where the lists are empty.
    private static let emptyLists: [StaticString] = [
        "application_commands", "auto_moderation_rules", "guild_scheduled_events", "integrations", "threads",
        "webhooks",
    ]

    public init(services: Services, database: Database) {
        self.services = services
        self.database = database
    }

    public var jobs: [Job] {
        [Job("audit_log.purge", every: .seconds(3_600)) { try await AuditLog(database).purge(at: .now()) }.deferrable]
    }

    public var routes: [Route] {
        Route(
            .get, "/guilds/{guild}/audit-logs", "Read the audit log", access: .user,
            query: [
                "user_id?": .id, "target_id?": .id, "action_type?": .range(0, 32767), "before?": .id, "after?": .id,
                "limit?": .range(1, 100),
            ], response: ["audit_log_entries": .list(.auditEntry), "users": .list(.user)]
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
            let entries = parsed.map { entry -> JSON in
                let isReadable = entry.isReadable(with: access.permissions) { visible[$0] ?? [] }
                return isReadable ? entry.json : entry.redacted.json
            }
            let named = entries.flatMap { entry in ["user_id", "target_id"].compactMap { entry[$0]?.snowflakeValue } }
            let users = try await Users(database).batch(Array(Set(named)))
            return .object { writer in
                writer.field("audit_log_entries", JSON.array(entries))
                writer.list("users", of: users.keys.sorted()) { users[$0]?.write(to: &$1) }
                for name in Self.emptyLists { writer.emptyListField(name) }
            }
        }
        SafetyRoutes(services: services).routes
        MemberSearchRoutes(services: services, database: database).routes
    }
}
