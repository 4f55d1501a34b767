import FluxCommands
import FluxCore

/// Users, profiles, settings and the guilds of a user (protocol 5.2).
struct UserFeature {
    let services: Services

    func register(in routes: RouteTable) {
        let services = services
        routes.add(.get, "/users/@me", access: .user) { try await services.perform(.get, $0) }
        let admitGuess = routes.admission(to: .login)
        routes.add(.patch, "/users/@me", access: .user) { request in
            let body = try await services.images.replaceImages(
                in: request.json(pictures: ["avatar", "banner"]), keys: ["avatar", "banner"])
            guard let accounts = services.accounts, try !request.caller.isBot else {
                return try await services.perform(.updateProfile, request, body: body)
            }
            return try await update(request, body, accounts, admitGuess)
        }
        routes.add(.get, "/users/{user}", access: .user) { request in
            guard let user = try await services.directory.user(try request.id("user")) else {
                throw APIError.unknownUser
            }
            return APIResponse.writing { user.write(to: &$0) }
        }
        routes.add(.get, "/users/{user}/profile", access: .person) { try await profile($0) }
        routes.add(.get, "/users/@me/guilds", access: .user) { try await guilds($0) }
        routes.add(.delete, "/users/@me/guilds/{guild}", access: .user, limit: .guildChange) { request in
            try await services.perform(.leave, on: request.id("guild"), request)
        }
        routes.add(.get, "/users/@me/guilds/{guild}/member", access: .user) { request in
            try await services.perform(.member(request.caller.userID), on: request.id("guild"), request)
        }
        routes.add(.get, "/users/@me/settings", access: .person) { try await services.perform(.settings, $0) }
        routes.add(.patch, "/users/@me/settings", access: .person) { request in
            try await services.perform(.updateSettings, request, body: request.json())
        }
        routes.add(.patch, "/users/@me/guilds/{guild}/settings", access: .person) { request in
            let guild = try request.text("guild") == "@me" ? .directMessages : request.id("guild")
            return try await services.perform(.updateGuildSettings(guild), request, body: request.json())
        }
        routes.add(.get, "/users/@me/notes/{user}", access: .person) { request in
            try await services.perform(.note(request.id("user")), request)
        }
        routes.add(.put, "/users/@me/notes/{user}", access: .person) { request in
            try await services.perform(.setNote(request.id("user")), request, body: request.json())
        }
    }

    /// Changes a person's account: their actor all but the password, once that is confirmed where it has to be.
    private func update(
        _ request: APIRequest, _ body: JSON, _ accounts: AccountService,
        _ admitGuess: @Sendable (APIRequest) async throws -> Void
    ) async throws -> APIResponse {
        let caller = try request.caller
        let email = body["email"] == nil ? nil : try await services.directory.user(caller.userID)?.email
        guard let form = try CredentialForm(body, email: email) else {
            return try await services.perform(.updateProfile, request, body: body)
        }
        if let password = form.password {
            try await admitGuess(request)
            try await accounts.confirm(password, of: caller)
        }
        if form.needsSecondFactor { try await accounts.secondFactor.confirm(form.code, of: caller.userID) }
        // Nobody else gets to see passwords.
        var profile = body.objectValue ?? JSONObject()
        for key in ["password", "new_password", "code"] + (form.changesEmail ? [] : ["email"]) { profile[key] = nil }
        let response = try await services.perform(.updateProfile, request, body: .object(profile))
        if let password = form.newPassword {
            try await accounts.changePassword(to: password, of: caller.userID, keeping: caller.loginID)
        }
        return response
    }

    /// The short forms of the caller's guilds, asked of the guilds themselves, a few at a time.
    private func guilds(_ request: APIRequest) async throws -> APIResponse {
        let limit = try request.query.integer("limit", in: 1...200) ?? 200
        let before = try request.query.snowflake("before")
        let after = try request.query.snowflake("after")
        let withCounts = try request.query.flag("with_counts") ?? false
        var ids = try await services.directory.guilds(of: request.caller.userID)
        if let before { ids = ids.filter { $0 < before } }
        if let after { ids = ids.filter { $0 > after } }
        // Before a cursor the nearest ones count, else the first ones.
        ids = before != nil && after == nil ? Array(ids.suffix(limit)) : Array(ids.prefix(limit))
        let summaries = try await boundedMap(ids, concurrency: 16) { id -> [UInt8]? in
            do {
                let response = try await services.guildReply(.summary(withCounts: withCounts), on: id, request)
                return response.body
            } catch let error as APIError where error.status == 404 || error.status == 403 {
                // Left or deleted since the list was read.
                return nil
            }
        }
        return APIResponse.writing { writer in
            writer.beginArray()
            for case let summary? in summaries { writer.raw(summary) }
            writer.endArray()
        }
    }

    /// Protocol 9.4: only for people who have something in common, or oneself.
    private func profile(_ request: APIRequest) async throws -> APIResponse {
        let id = try request.userID()
        let viewer = try request.caller.userID
        guard let user = try await services.directory.user(id) else { throw APIError.unknownUser }
        let profile = try await services.directory.profile(of: id, for: viewer)
        guard id == viewer || profile.isAcquainted || !profile.mutualGuilds.isEmpty else {
            throw APIError.missingAccess
        }
        let withGuilds = try request.query.flag("with_mutual_guilds") ?? false
        let withFriends = try request.query.flag("with_mutual_friends") ?? false
        var member: MemberReply?
        let guild = try request.query.snowflake("guild_id")
        if let guild { member = try MemberReply(await services.guildReply(.member(id), on: guild, request)) }
        return APIResponse.writing { writer in
            writer.beginObject()
            writer.key("user")
            user.write(to: &writer)
            writer.key("user_profile")
            writer.beginObject()
            writer.field("bio", user.bio)
            writer.field("accent_color", user.accentColor)
            writer.field("pronouns", user.pronouns)
            writer.field("banner", user.banner)
            writer.endObject()
            writer.emptyListField("connected_accounts")
            writer.emptyListField("badges")
            writer.field("premium_type", 0)
            writer.nullField("premium_since")
            if withGuilds {
                writer.key("mutual_guilds")
                writer.beginArray()
                for guild in profile.mutualGuilds {
                    writer.beginObject()
                    writer.field("id", guild.id)
                    writer.field("nick", guild.nick)
                    writer.endObject()
                }
                writer.endArray()
            }
            if withFriends {
                writer.key("mutual_friends")
                writer.beginArray()
                for friend in profile.mutualFriends { friend.write(to: &writer) }
                writer.endArray()
            }
            writer.field("mutual_friends_count", profile.mutualFriends.count)
            if let guild, let member {
                writer.field("guild_member", member.json)
                writer.key("guild_member_profile")
                writer.beginObject()
                writer.field("guild_id", guild)
                writer.field("bio", member.bio)
                writer.field("banner", member.banner)
                writer.endObject()
            }
            writer.endObject()
        }
    }
}
