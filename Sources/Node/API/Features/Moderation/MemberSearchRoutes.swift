import FluxCommands
import FluxCore
import FluxStore

/// Searches of members and bans. They read Postgres, so they cost the guild's loop only the checks of access.
/// Access is checked again after the query, so that it is no older than any row (I7).
struct MemberSearchRoutes {
    let services: Services
    let database: Database

    private static let moderating: Permissions = [
        .manageGuild, .manageRoles, .banMembers, .kickMembers, .moderateMembers,
    ]

    @RouteBuilder var routes: [Route] {
        Route(
            .get, "/guilds/{guild}/members-search", "Sort and filter members", access: .user, limit: .search,
            query: [
                "query?": .string(0, 100), "offset?": .range(0, 1_000_000), "limit?": .range(1, 1000),
                "sort?": .choice("newest", "oldest", "account", "name", "invite"), "role_id?": .id,
                "joined_after?": .time, "created_after?": .time, "invite?": .string(0, 100), "include_left?": .bool,
            ],
            response: [
                "members": .list(["member": .member, "source_invite_code": .nullable(.text), "left_at?": .time]),
                "total_result_count": .integer,
            ],
            notes: """
                It needs MANAGE_GUILD, MANAGE_ROLES, BAN_MEMBERS, KICK_MEMBERS or MODERATE_MEMBERS. Filtering and
                sorting by invite need MANAGE_GUILD. `total_result_count` is 0 beyond the last page.
                """
        ) { try await members($0) }
        Route(
            .get, "/guilds/{guild}/roles/{role}/member-ids", "List the members of a role", access: .user,
            limit: .search, response: .list(.id),
            notes: "It returns up to 100, in the order in which they joined the guild."
        ) { request in
            let (guild, role) = (try request.id("guild"), try request.id("role"))
            _ = try await services.perform(.role(role), on: guild, request)
            var search = MemberSearch(in: guild)
            (search.roleID, search.order) = (role, .oldest)
            let page = try await search.page(offset: 0, limit: 100, from: database)
            _ = try await services.access(of: request.caller.userID, in: guild)
            return .json(.array(page.members.map { JSON($0.found.user.id) }))
        }
        Route(
            .get, "/guilds/{guild}/bans/search", "Search bans", access: .user, limit: .search,
            query: ["query?": .string(0, 100), "offset?": .range(0, 1_000_000), "limit?": .range(1, 1000)],
            response: .list(.ban), needs: .banMembers,
            notes: "It searches names and reasons. The newest ban comes first."
        ) { request in
            let (guild, query) = (try request.id("guild"), request.query)
            try await services.access(of: request.caller.userID, in: guild).require(.banMembers)
            let (offset, limit) = try query.page()
            let found = try await Bans(database).search(
                query.shortText("query") ?? "", in: guild, offset: offset, limit: limit)
            try await services.access(of: request.caller.userID, in: guild).require(.banMembers)
            return .writing { $0.list(of: found) { $0.ban.write(to: &$1, user: $0.user) } }
        }
    }

    private func members(_ request: APIRequest) async throws -> APIResponse {
        let guild = try request.id("guild")
        let search = try Self.search(request.query, in: guild)
        let (offset, limit) = try request.query.page()
        try await Self.check(services.access(of: request.caller.userID, in: guild), allows: search)
        let page = try await search.page(offset: offset, limit: limit, from: database)
        let access = try await services.access(of: request.caller.userID, in: guild, channels: .all)
        try Self.check(access, allows: search)
        return .object { writer in
            writer.objects("members", of: page.members) { entry, writer in
                let (found, source, leftAt) = entry
                // As in the list of invites: a code lets people in, and tells its channel's name.
                let isVisible = source?.channelID.map { access.channels[$0] != nil } ?? true
                let code = isVisible && access.permissions.contains(.manageGuild) ? source?.code : nil
                writer.key("member")
                found.member.write(to: &writer, user: found.user)
                writer.field("source_invite_code", code)
                if let leftAt { writer.field("left_at", leftAt) }
            }
            writer.field("total_result_count", page.total)
        }
    }

    private static func check(_ access: MemberAccess, allows search: MemberSearch) throws(APIError) {
        guard !access.permissions.isDisjoint(with: moderating) else { throw .missingPermissions }
        if search.invite != nil || search.order == .invite { try access.require(.manageGuild) }
    }

    private static func search(_ query: QueryParameters, in guild: GuildID) throws(APIError) -> MemberSearch {
        guard let order = MemberSearch.Order(rawValue: query["sort"] ?? "newest") else {
            throw .form(
                ["sort"], code: "BASE_TYPE_CHOICES",
                message: "Value must be one of {newest, oldest, account, name, invite}.")
        }
        var search = MemberSearch(in: guild)
        search.order = order
        search.text = try query.shortText("query") ?? ""
        search.roleID = try query.snowflake("role_id")
        search.joinedAfter = try query.timestamp("joined_after")
        search.createdAfter = try query.timestamp("created_after")
        search.invite = try query.shortText("invite")
        search.includesFormer = try query.flag("include_left") ?? false
        return search
    }
}

extension QueryParameters {
    fileprivate func page() throws(APIError) -> (offset: Int, limit: Int) {
        (try integer("offset", in: 0...1_000_000) ?? 0, try integer("limit", in: 1...1_000) ?? 100)
    }

    fileprivate func shortText(_ name: String) throws(APIError) -> String? {
        guard self[name]?.unicodeScalars.count ?? 0 <= 100 else {
            throw .tooLong(name, 100)
        }
        return self[name]
    }
}
