import FluxCommands
import FluxCore

/// Members and the roles they have (protocol 5.4).
struct MemberFeature {
    let services: Services

    func register(in routes: RouteTable) {
        let services = services
        let path = "/guilds/{guild}/members"
        routes.add(.get, path, access: .user) { request in
            let limit = try request.query.integer("limit", in: 1...1_000) ?? 1
            let after = try request.query.snowflake("after")
            return try await services.perform(
                .listMembers(after: after, limit: limit), on: request.id("guild"), request)
        }
        routes.add(.get, path + "/search", access: .user) { request in
            let limit = try request.query.integer("limit", in: 1...1_000) ?? 1
            let query = request.query["query"] ?? ""
            return try await services.perform(
                .searchMembers(query: query, limit: limit), on: request.id("guild"), request)
        }
        routes.add(.get, path + "/{user}", access: .user) { request in
            try await services.perform(.member(request.userID()), on: request.id("guild"), request)
        }
        routes.add(.patch, path + "/{user}", access: .user, limit: .guildChange) { request in
            // Only members themselves set their pictures.
            let isOwn = try request.text("user") == "@me"
            var body = try await request.json(pictures: ["avatar", "banner"])
            if isOwn {
                body = try await services.images.replaceImages(in: body, keys: ["avatar", "banner"])
            } else if let members = body.objectValue?.members {
                body = .object(JSONObject(members.filter { $0.key != "avatar" && $0.key != "banner" }))
            }
            let operation: GuildOperation = try isOwn ? .updateOwnMember : .updateMember(request.userID())
            return try await services.perform(operation, on: request.id("guild"), request, body: body)
        }
        // discord.py still renames itself at this path.
        routes.add(.patch, path + "/{user}/nick", access: .user, limit: .guildChange) { request in
            guard try request.text("user") == "@me" else { throw APIError.notFound }
            return try await services.perform(.updateOwnMember, on: request.id("guild"), request, body: request.json())
        }
        routes.add(.delete, path + "/{user}", access: .user, limit: .guildChange) { request in
            try await services.perform(.kick(request.id("user")), on: request.id("guild"), request)
        }
        routes.add(.put, path + "/{user}/roles/{role}", access: .user, limit: .guildChange) { request in
            try await services.perform(.addRole(request.userID(), request.id("role")), on: request.id("guild"), request)
        }
        routes.add(.delete, path + "/{user}/roles/{role}", access: .user, limit: .guildChange) { request in
            try await services.perform(
                .removeRole(request.userID(), request.id("role")), on: request.id("guild"), request)
        }
    }
}
