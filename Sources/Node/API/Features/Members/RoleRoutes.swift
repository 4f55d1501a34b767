import FluxCommands
import FluxCore

/// Roles (protocol 5.4).
struct RoleRoutes {
    let services: Services

    @RouteBuilder var routes: [Route] {
        Route(.get, "/guilds/{guild}/roles", "List roles", access: .user, response: .list(.role)) { request in
            try await services.perform(.listRoles, on: request.id("guild"), request)
        }
        Route(
            .get, "/guilds/{guild}/roles/member-counts", "Count the members of roles", access: .user, response: .object
        ) { request in
            try await services.perform(.roleMemberCounts, on: request.id("guild"), request)
        }
        Route(.get, "/guilds/{guild}/roles/{role}", "Get a role", access: .user, response: .role) { request in
            try await services.perform(.role(request.id("role")), on: request.id("guild"), request)
        }
        Route(
            .post, "/guilds/{guild}/roles", "Create a role", access: .user, limit: .guildChange, body: .roleEdit,
            response: .role, needs: .manageRoles, errors: [30005], notes: "The new role has the position 1."
        ) { request in
            let body = try await services.body(of: request, pictures: ["icon"])
            return try await services.perform(.createRole, on: request.id("guild"), request, body: body)
        }
        Route(
            .patch, "/guilds/{guild}/roles", "Reorder roles", access: .user, limit: .guildChange,
            body: .list(["id": .id, "position?": .range(0, 500)]), response: .list(.role), needs: .manageRoles
        ) { request in
            try await services.perform(.reorderRoles, on: request.id("guild"), request, body: request.json())
        }
        Route(
            .patch, "/guilds/{guild}/roles/{role}", "Change a role", access: .user, limit: .guildChange,
            body: .roleEdit, response: .role, needs: .manageRoles, notes: "Null resets a field."
        ) { request in
            let body = try await services.body(of: request, pictures: ["icon"])
            return try await services.perform(
                .updateRole(request.id("role")), on: request.id("guild"), request, body: body)
        }
        Route(
            .delete, "/guilds/{guild}/roles/{role}", "Delete a role", access: .user, limit: .guildChange,
            needs: .manageRoles,
            notes: "Members and emoji lose the role. Each channel with an overwrite for it gets CHANNEL_UPDATE."
        ) { request in
            try await services.perform(.deleteRole(request.id("role")), on: request.id("guild"), request)
        }
    }
}
