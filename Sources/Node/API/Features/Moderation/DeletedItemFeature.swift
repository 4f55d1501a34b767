import FluxCommands
import FluxCore
import FluxStore

/// Lets a guild's owner restore or purge deleted channels, threads and roles (docs/api/restoring.md).
public struct DeletedItemFeature: Feature {
    public let tag = "Moderation"
    private let services: Services
    private let database: Database

    public init(services: Services, database: Database) {
        self.services = services
        self.database = database
    }

    private static let item: Schema = [
        "id": .id, "type": .choice("channel", "thread", "role", "messages"), "name": .text,
        "channel_type": .nullable(.integer),
        "parent_id": .nullable(.id), "deleted_by": .user, "deleted_at": .time, "purge_at": .time, "count?": .integer,
        "cause?": .choice("moderator", "ban", "retention", "undo"), "target_id?": .id,
    ]
    private static let restoration = Schema.all(
        item,
        [
            "remarks": .list([
                "type": .text, "count?": .integer, "permissions?": .permissions, "role_ids?": .list(.id),
                "channel_ids?": .list(.id),
            ]), "error": .nullable(["code": .integer, "message": .text]),
        ])

    public var jobs: [Job] {
        [
            Job("deleted.expire", every: .seconds(1)) { try await expire() }.deferrable
                .onChange(in: database, orAtCutoff: DeletedItems.nextExpiry)
        ]
    }

    public var routes: [Route] {
        Route(
            .get, "/guilds/{guild}/deleted", "List deleted channels, threads and roles", access: .person,
            query: ["before?": .time, "limit?": .range(1, 1_000), "type?": .choice("messages")],
            response: .list(Self.item),
            notes: """
                Only the owner may. The latest deletion comes first, and its `deleted_at` is the `before` of the next
                page. `type=messages` lists the deletions of messages instead.
                """
        ) { request in
            var body: JSON = ["limit": JSON(try request.query.integer("limit", in: 1...1_000) ?? 100)]
            for key in ["before", "type"] {
                if let text = request.query[key] {
                    body = body.overlaid(with: .object(JSONObject([.init(key: key, value: .string(text))])))
                }
            }
            return try await services.perform(.deletedItem(.list), on: request.id("guild"), request, body: body)
        }
        Route(
            .get, "/guilds/{guild}/deleted/{item}", "Preview a restoration", access: .person,
            response: Self.restoration, errors: [910_110],
            notes: "Only the owner may. If the restoration would be refused, `error` says why."
        ) { try await perform(.preview, $0) }
        Route(
            .post, "/guilds/{guild}/deleted/{item}/restore", "Restore a channel, thread or role", access: .person,
            limit: .guildChange, response: Self.restoration,
            errors: [30005, 30013, 30047, 30058, 30060, 160_006, 910_110, 910_111, 910_112, 910_113, 910_114, 910_118],
            notes: "Only the owner may. It is one transaction, which the audit log shows as a creation."
        ) { try await perform(.restore, $0) }
        Route(
            .delete, "/guilds/{guild}/deleted/{item}", "Purge a deleted channel, thread or role", access: .person,
            limit: .guildChange, errors: [910_110],
            notes: """
                Only the owner may. A channel takes its threads along, also those that were deleted before it. The audit
                log shows an update with the key `purged`.
                """
        ) { try await perform(.purge, $0) }
    }

    private func perform(_ operation: DeletedItemOperation, _ request: APIRequest) async throws -> APIResponse {
        try await services.perform(.deletedItem(operation, request.id("item")), on: request.id("guild"), request)
    }

    private func expire() async throws {
        while !Task.isCancelled {
            let changed = try await DeletedItems(database).expire()
            if changed.isEmpty { return }
            for (guild, owner) in changed {
                await services.announce(.guildDeletedItemsUpdate, ["guild_id": JSON(guild)], to: owner)
            }
        }
    }
}
