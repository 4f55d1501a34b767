import FluxCommands
import FluxCore

/// Explanations and previews of permissions (docs/api/permissions.md).
struct PermissionRoutes {
    let services: Services

    private static let decision: Schema = [
        "permission": .permissions, "allowed": .bool, "role_ids": .list(.id),
        "source": Schema(json: ["enum": .array(PermissionSource.allCases.map { .string($0.rawValue) })]),
    ]
    private static let change: Schema = [
        "role?": ["id": .id, "permissions": .permissions], "deleted_role_id?": .id,
        "channel?": ["id": .id, "permission_overwrites": .list(.overwrite, 0, 1_000)],
        "thread?": ["id": .id, "parent_id": .id], "message?": ["channel_id": .id, "parent_id": .id],
        "moves?": .list(
            ["id": .id, "parent_id?": .nullable(.id), "lock_permissions?": .bool], 0, ImportLimits.channels),
    ]

    @RouteBuilder var routes: [Route] {
        Route(
            .get, "/channels/{channel}/members/{user}/permissions", "Explain a member's permissions", access: .user,
            response: [
                "permissions": .permissions,
                "restriction": .nullable(.choice("verification_level", "lockdown", "undo")),
                "decisions": .list(Self.decision),
            ], needs: .viewChannel,
            notes: """
                It works for channels, categories and threads. Anybody but `@me` also needs MANAGE_ROLES, in the channel
                or in the guild.
                """
        ) { request in
            let id = try request.id("channel")
            return try await services.performInGuild(
                of: id, request, .permissions(.explain, id, member: request.userID()))
        }
        Route(
            .post, "/guilds/{guild}/permissions/view-as", "Get the permissions of a set of roles", access: .user,
            body: ["role_ids?": .roleIDs],
            response: [
                "permissions": .permissions,
                "channels": .list(["id": .id, "permissions": .permissions, "thread_permissions": .permissions]),
            ], needs: .manageRoles, errors: [10011],
            notes: "It answers for a member who has only these roles and `@everyone`."
        ) { request in
            try await services.perform(
                .permissions(.viewAsRoles), on: request.id("guild"), request, body: request.json())
        }
        Route(
            .post, "/guilds/{guild}/permissions/preview", "Count who would gain or lose channels", access: .user,
            limit: .guildChange, body: Self.change,
            response: [
                "gained": .integer, "lost": .integer,
                "channels": .list(["id": .id, "gained": .integer, "lost": .integer, "lost_by_me": .bool]),
                "gained_ids?": .list(.id), "lost_ids?": .list(.id),
                "warnings?": .list(
                    .choice("published", "age_restriction_lifted", "shorter_retention", "deletes_history")),
            ], notes: "It has the permissions, limits and errors of the request that it simulates."
        ) { request in
            try await services.perform(.permissions(.preview), on: request.id("guild"), request, body: request.json())
        }
    }
}
