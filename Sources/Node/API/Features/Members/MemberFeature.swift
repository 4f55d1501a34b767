import FluxCommands
import FluxCore

/// Members, roles and bans (protocol 5.4).
public struct MemberFeature: Feature {
    public let tag = "Members"
    let services: Services

    public init(services: Services) { self.services = services }

    public var routes: [Route] {
        Route(
            .get, "/guilds/{guild}/members", "List members", access: .user,
            query: ["limit?": .range(1, 1000), "after?": .id], response: .list(.member),
            notes: "It lists them by ascending id."
        ) { request in
            let limit = try request.query.integer("limit", in: 1...1_000) ?? 1
            let after = try request.query.snowflake("after")
            return try await services.perform(
                .listMembers(after: after, limit: limit), on: request.id("guild"), request)
        }
        Route(
            .get, "/guilds/{guild}/members/search", "Search members", access: .user,
            query: ["query?": .text, "limit?": .range(1, 1000)], response: .list(.member)
        ) { request in
            let limit = try request.query.integer("limit", in: 1...1_000) ?? 1
            let query = request.query["query"] ?? ""
            return try await services.perform(
                .searchMembers(query: query, limit: limit), on: request.id("guild"), request)
        }
        Route(
            .get, "/guilds/{guild}/members/{user}", "Get a member", access: .user, segments: ["user": .idOrMe],
            response: .member
        ) { request in
            try await services.perform(.member(request.userID()), on: request.id("guild"), request)
        }
        Route(
            .patch, "/guilds/{guild}/members/{user}", "Change a member", access: .user, limit: .guildChange,
            segments: ["user": .idOrMe],
            body: [
                "nick?": .nullable(.string(0, 32)), "roles?": .roleIDs, "mute?": .bool, "deaf?": .bool,
                "channel_id?": .nullable(.id),
                "flags?": .integer, "communication_disabled_until?": .nullable(.time), "avatar?": .imageData,
                "banner?": .imageData, "bio?": .nullable(.string(0, 190)),
            ], response: .member, errors: [40032],
            notes: """
                `nick` needs MANAGE_NICKNAMES, or CHANGE_NICKNAME for one's own. `roles` needs MANAGE_ROLES, and a
                timeout MODERATE_MEMBERS. `mute`, `deaf` and `channel_id` need MUTE_MEMBERS, DEAFEN_MEMBERS and
                MOVE_MEMBERS in the member's voice channel. Only `@me` sets `avatar`, `banner` and `bio`.
                """
        ) { request in
            // Only members themselves set their pictures.
            let isOwn = try request.text("user") == "@me"
            var body = try await request.json(pictures: ["avatar", "banner"])
            if isOwn {
                body = try await services.images.replaceImages(in: body, keys: ["avatar", "banner"])
            } else if let members = body.objectValue?.members {
                body = .object(JSONObject(members.filter { !["avatar", "banner", "invoker_id"].contains($0.key) }))
                    .overlaid(with: request.invoker)
            }
            let operation: GuildOperation = try isOwn ? .updateOwnMember : .updateMember(request.userID())
            return try await services.perform(operation, on: request.id("guild"), request, body: body)
        }
        // discord.py still renames itself at this path.
        Route(
            .patch, "/guilds/{guild}/members/{user}/nick", "Change the own nickname", access: .user,
            limit: .guildChange, segments: ["user": .choice("@me")], body: ["nick": .nullable(.string(0, 32))],
            response: .member, notes: "It needs CHANGE_NICKNAME or MANAGE_NICKNAMES."
        ) { request in
            guard try request.text("user") == "@me" else { throw APIError.notFound }
            return try await services.perform(.updateOwnMember, on: request.id("guild"), request, body: request.json())
        }
        Route(
            .delete, "/guilds/{guild}/members/{user}", "Kick a member", access: .user, limit: .guildChange,
            needs: .kickMembers
        ) {
            try await services.perform(.kick($0.id("user")), on: $0.id("guild"), $0)
        }
        Route(
            .put, "/guilds/{guild}/members/{user}/roles/{role}", "Give a role", access: .user, limit: .guildChange,
            needs: .manageRoles
        ) {
            try await services.perform(.addRole($0.userID(), $0.id("role")), on: $0.id("guild"), $0, body: $0.invoker)
        }
        Route(
            .delete, "/guilds/{guild}/members/{user}/roles/{role}", "Take a role away", access: .user,
            limit: .guildChange, needs: .manageRoles
        ) { request in
            try await services.perform(
                .removeRole(request.userID(), request.id("role")), on: request.id("guild"), request)
        }
        RoleRoutes(services: services).routes
        PermissionRoutes(services: services).routes
        BanRoutes(services: services).routes
    }
}
