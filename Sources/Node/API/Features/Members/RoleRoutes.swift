import FluxCommands
import FluxCore

/// Roles (protocol 5.4).
struct RoleRoutes {
    let services: Services

    func register(in routes: RouteTable) {
        let services = services
        let path = "/guilds/{guild}/roles"
        routes.add(.get, path, access: .user) { request in
            try await services.perform(.listRoles, on: request.id("guild"), request)
        }
        routes.add(.post, path, access: .user, limit: .guildChange) { request in
            let body = try await services.images.replaceImages(
                in: request.json(pictures: ["icon"]), keys: ["icon"])
            return try await services.perform(.createRole, on: request.id("guild"), request, body: body)
        }
        routes.add(.patch, path, access: .user, limit: .guildChange) { request in
            try await services.perform(.reorderRoles, on: request.id("guild"), request, body: request.json())
        }
        routes.add(.patch, path + "/{role}", access: .user, limit: .guildChange) { request in
            let body = try await services.images.replaceImages(
                in: request.json(pictures: ["icon"]), keys: ["icon"])
            return try await services.perform(
                .updateRole(request.id("role")), on: request.id("guild"), request, body: body)
        }
        routes.add(.delete, path + "/{role}", access: .user, limit: .guildChange) { request in
            try await services.perform(.deleteRole(request.id("role")), on: request.id("guild"), request)
        }
    }
}
