import FluxCommands
import FluxCore
import FluxStore
import HTTPTypes

/// Users, profiles, settings and the guilds of a user (protocol 5.2).
public struct UserFeature: Feature {
    public let tag = "Users"
    let services: Services

    public init(services: Services) { self.services = services }

    public var routes: [Route] {
        Route(
            .get, "/users/@me", "Get the own user", access: .user, scope: .identify,
            response: .either(.ownUser, .identifiedUser)
        ) { request in
            guard let bearer = try request.caller.bearer else {
                return try await services.ownUser(after: .get, request)
            }
            return try await identify(request, withEmail: bearer.scopes.contains(.email))
        }
        Route(
            .patch, "/users/@me", "Change the own user", access: .user,
            body: [
                "username?": .string(2, 32), "global_name?": .nullable(.string(0, 32)), "avatar?": .imageData,
                "banner?": .imageData, "bio?": .nullable(.string(0, 190)), "pronouns?": .nullable(.string(0, 40)),
                "accent_color?": .nullable(.colour), "email?": .nullable(.string(3, 254)), "password?": .text,
                "new_password?": .password, "code?": .text, "passkey?": .object,
            ], response: .ownUser, errors: [60008],
            notes: """
                A bot can change only its username, avatar and banner. `new_password` and `email` need `password`, and
                any second factor.
                """
        ) { request in
            let body = try await services.body(of: request, pictures: ["avatar", "banner"])
            guard let accounts = services.accounts, try !request.caller.isBot else {
                return try await services.ownUser(after: .updateProfile, request, body: body)
            }
            return try await update(request, body, accounts)
        }
        Route(.get, "/users/{user}", "Get a user", access: .user, response: .user) { request in
            guard let user = try await services.directory.user(try request.id("user")) else {
                throw APIError.unknownUser
            }
            return APIResponse.writing { user.write(to: &$0) }
        }
        Route(
            .get, "/users/{user}/profile", "Get a profile", access: .person, segments: ["user": .idOrMe],
            query: ["with_mutual_guilds?": .bool, "with_mutual_friends?": .bool, "guild_id?": .id], response: .profile,
            notes: "`connected_accounts` and `badges` are always empty, and `premium_type` is 0."
        ) { try await profile($0) }
        Route(
            .get, "/users/@me/guilds", "List own guilds", access: .user, scope: .guilds,
            query: ["before?": .id, "after?": .id, "limit?": .range(1, 200), "with_counts?": .bool],
            response: .list(.guildSummary)
        ) { try await guilds($0) }
        Route(.delete, "/users/@me/guilds/{guild}", "Leave a guild", access: .user, limit: .guildChange) { request in
            try await services.perform(.leave, on: request.id("guild"), request)
        }
        Route(
            .get, "/users/@me/guilds/{guild}/member", "Get the own member", access: .user, scope: .readMembers,
            response: .member, notes: "An OAuth2 token gets 10004 if its person is no member."
        ) { request in
            do {
                return try await services.perform(.member(request.caller.userID), on: request.id("guild"), request)
            } catch let error as APIError where error == .missingAccess && request.credential?.bearer != nil {
                // Applications ask this to learn whether the person is a member, and expect Discord's answer.
                throw APIError.unknownGuild
            }
        }
        Route(.get, "/users/@me/settings", "Get settings", access: .person, response: .settings) {
            try await services.perform(.settings, $0)
        }
        Route(
            .patch, "/users/@me/settings", "Change settings", access: .person, body: .settings, response: .settings,
            notes: "It merges one level deep."
        ) { request in
            let body = try await request.json()
            if body[Keyword.key] != .none || body[QuietHours.key] != .none { try services.version.require(.seven) }
            return try await services.perform(.updateSettings, request, body: body)
        }
        Route(
            .patch, "/users/@me/guilds/{guild}/settings", "Change notification settings", access: .person,
            segments: ["guild": .idOrMe], body: .guildSettings, response: .guildSettings,
            notes: "The guild `@me` stands for DMs. Clients act on these settings, but `mention_count` ignores them."
        ) { request in
            let guild = try request.text("guild") == "@me" ? .directMessages : request.id("guild")
            return try await services.perform(.updateGuildSettings(guild), request, body: request.json())
        }
        Route(
            .get, "/users/@me/notes/{user}", "Get a note", access: .person,
            response: ["user_id": .id, "note_user_id": .id, "note": .text]
        ) { request in
            try await services.perform(.note(request.id("user")), request)
        }
        Route(
            .put, "/users/@me/notes/{user}", "Set a note", access: .person, body: ["note?": .nullable(.string(0, 256))],
            notes: "A person has at most 5,000 notes."
        ) { request in
            try await services.perform(.setNote(request.id("user")), request, body: request.json())
        }
        Route(
            .put, "/users/@me/drafts/{channel}", "Save a draft", access: .person,
            body: [
                "content?": .string(0, 8_000), "title?": .string(0, 500),
                "previous?": ["content?": .string(0, 8_000), "title?": .string(0, 500)],
            ],
            response: ["channel_id": .id, "content": .text, "title": .text],
            notes: """
                The draft changes only if it equals `previous`, and the response is what stands afterwards. \
                A missing text is empty, and an empty draft is deleted. `title` is that of a new post. A person has at most 100 drafts.
                """
        ) { request in
            try await services.perform(
                .setEntry(table: PersonalTable.drafts.rawValue, request.id("channel")), request, body: request.json())
        }.needing(.seven)
        RelationshipRoutes(services: services).routes
        MentionRoutes(services: services).routes
        SavedMessageRoutes(services: services).routes
    }

    /// The user as an application may see them.
    private func identify(_ request: APIRequest, withEmail: Bool) async throws -> APIResponse {
        let id = try request.caller.userID
        guard let user = try await services.directory.user(id) else { throw APIError.unauthorized }
        var shown = JSON.written { user.write(to: &$0) }.overlaid(with: [
            "mfa_enabled": .bool(user.hasSecondFactor), "flags": JSON(Int(user.publicFlags)),
            "locale": .string(user.locale),
            "premium_type": 0,
        ])
        if withEmail {
            // Applications match accounts by a verified address, so this is true only after a link was mailed to it.
            let isVerified = try await services.accounts?.methods.isVerified(user.email, of: id) ?? false
            shown = shown.overlaid(with: ["email": user.email.map(JSON.string) ?? .null, "verified": .bool(isVerified)])
        }
        return .json(shown)
    }

    /// Changes a person's account: their actor all but the password, once that is confirmed where it has to be.
    private func update(_ request: APIRequest, _ body: JSON, _ accounts: AccountService) async throws -> APIResponse {
        let caller = try request.caller
        // The person logs in with it. Clients send it along with the rest of the profile.
        if caller.isPersonalToken, let name = body["username"],
            try await services.directory.user(caller.userID)?.username != name.stringValue
        {
            throw APIError.notForPersonalTokens
        }
        var body = body
        // Such a client sends back the null that it was shown. Accepting the right address would let it guess.
        if caller.tokenLimits.hidesEmail, var fields = body.objectValue, let email = fields["email"] {
            guard email.isNull else { throw APIError.notForPersonalTokens }
            fields["email"] = .none
            body = .object(fields)
        }
        let email = body["email"] == nil ? nil : try await services.directory.user(caller.userID)?.email
        guard let form = try CredentialForm(body, email: email) else {
            return try await services.ownUser(after: .updateProfile, request, body: body)
        }
        if let password = form.password { try await accounts.confirm(password, of: request) }
        if let password = form.newPassword {
            let present = try await services.directory.user(caller.userID)?.names ?? []
            let wanted = ["username", "global_name", "email"].map {
                body[$0]?.stringValue.map { String($0.unicodeScalars.prefix(254)) }
            }
            try PasswordStrength.require(password, in: "new_password", names: present + wanted)
        }
        if form.needsSecondFactor { try await accounts.secondFactor.confirm(form.secondFactor, of: caller.userID) }
        // Nobody else gets to see passwords.
        var profile = body.objectValue ?? JSONObject()
        for key in ["password", "new_password", "code", "passkey"] + (form.changesEmail ? [] : ["email"]) {
            profile[key] = nil
        }
        var response = try await services.ownUser(after: .updateProfile, request, body: .object(profile))
        if let password = form.newPassword {
            let cookie = try await accounts.changePassword(to: password, of: caller.userID, keeping: caller.loginID)
            response.headers.append(cookie)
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
            // Nil if left or deleted since the list was read.
            try await unlessHidden {
                try await services.guildReply(.summary(withCounts: withCounts), on: id, request).body
            }
        }
        return APIResponse.writing { $0.list(of: summaries.compactMap(\.self)) { $1.raw($0) } }
    }

    /// Protocol 9.4: only for people who have something in common, or oneself.
    private func profile(_ request: APIRequest) async throws -> APIResponse {
        let id = try request.userID()
        let viewer = try request.caller.userID
        guard let user = try await services.directory.user(id) else { throw APIError.unknownUser }
        let profile = try await services.directory.profile(of: id, for: viewer)
        guard id == viewer || profile.isVisible else { throw APIError.missingAccess }
        let withGuilds = try request.query.flag("with_mutual_guilds") ?? false
        let withFriends = try request.query.flag("with_mutual_friends") ?? false
        var member: MemberReply?
        let guild = try request.query.snowflake("guild_id")
        if let guild { member = try MemberReply(await services.guildReply(.member(id), on: guild, request)) }
        return APIResponse.object { writer in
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
                writer.objects("mutual_guilds", of: profile.mutualGuilds) { guild, writer in
                    writer.field("id", guild.id)
                    writer.field("nick", guild.nick)
                }
            }
            if withFriends { writer.list("mutual_friends", of: profile.mutualFriends) { $0.write(to: &$1) } }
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
        }
    }
}
