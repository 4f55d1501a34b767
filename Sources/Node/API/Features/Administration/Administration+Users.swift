import FluxCommands
import FluxCore
import FluxSecurity
import FluxStore

extension Administration {
    @RouteBuilder var userRoutes: [Route] {
        admin(
            .get, "/admin/users", "List accounts",
            query: [
                "query?": .text,
                "filter?": .choice("people", "bots", "administrators", "locked", "active", "guild_creators"),
                "before?": .id, "limit?": .range(1, 200),
            ], response: ["users": .list(.account)]
        ) { request in
            let page = try ListPage(request.query)
            let found = try await users.list(
                request.query["query"] ?? "", request.query.word("filter"), before: page.before, limit: page.limit)
            return ["users": .array(found)]
        }
        admin(
            .get, "/admin/online", "List who is online", query: ["before?": .id, "limit?": .range(1, 200)],
            response: ["users": .list(.all(.account, ["nodes": .list(.text)])), "silent_nodes": .list(.text)]
        ) { try await online(ListPage($0.query)) }
        admin(
            .get, "/admin/sponsored", "Count what accounts sponsor", query: ["user_ids": .text],
            response: ["counts": .sponsoredCounts], notes: "Commas separate up to 200 ids."
        ) { request in
            var reader = BodyReader(request.query.userIDs)
            let ids =
                reader.require("user_ids", reader.snowflakes("user_ids", count: 1...GuildOperation.bulkBanLimit)) ?? []
            try reader.finish()
            return ["counts": .array(try await Sponsorships(system.database).counts(of: ids))]
        }
        admin(
            .post, "/admin/users", "Create an account", body: .all(.newAccount, ["administrator?": .bool]),
            response: .accountDetails, notes: "Without a `password`, the response has a generated one."
        ) { try await create($0.json()) }
        admin(.get, "/admin/users/{user}", "Get an account", segments: ["user": .text], response: .accountDetails) {
            try await details(account($0.text("user")).id)
        }
        admin(
            .patch, "/admin/users/{user}", "Change an account", segments: ["user": .text],
            body: [
                "administrator?": .bool, "locked?": .bool, "lock_reason?": .string(0, 512),
                "quota_bytes?": .nullable(.byteCount), "guild_creator?": .bool,
            ], response: .accountDetails, errors: [60003]
        ) { try await change(account($0.text("user")), $0) }
        admin(
            .patch, "/admin/users/{user}/profile", "Change an account's profile", segments: ["user": .text],
            body: [
                "username?": .string(2, 32), "global_name?": .nullable(.string(0, 32)), "avatar?": .imageData,
                "banner?": .imageData, "bio?": .nullable(.string(0, 190)), "pronouns?": .nullable(.string(0, 40)),
                "email?": .nullable(.string(3, 254)),
            ], response: .accountDetails
        ) { try await editProfile(of: account($0.text("user")), $0) }
        admin(
            .post, "/admin/users/{user}/password", "Set an account's password", segments: ["user": .text],
            body: ["password?": .password, "remove_totp?": .bool], response: .accountDetails,
            notes: "Without a `password`, the response has a generated one."
        ) { try await setPassword(of: account($0.text("user")), $0) }
        admin(
            .post, "/admin/users/{user}/logout", "Log an account out", segments: ["user": .text],
            response: .accountDetails
        ) { request in
            let user = try await account(request.text("user"))
            try await logOut(user)
            return try await details(user.id)
        }
        admin(
            .delete, "/admin/users/{user}", "Delete an account", segments: ["user": .text], response: .deleted
        ) { request in
            let user = try await account(request.text("user"))
            try refuseSelf(user, request)
            if user.isBot {
                try await applications.delete(user.id, for: owner(of: user))
            } else {
                let owned = try await users.details(user.id)?["guilds"]?.arrayValue?.filter { $0["owner"] == true }
                if let guild = owned?.first?["id"]?.stringValue {
                    throw APIError.notAdministrable("This person owns the guild \(guild). Transfer or delete it first.")
                }
                _ = try await AccountDeletion(system: system, services: services).delete(user.id)
            }
            return ["deleted": true]
        }
    }

    /// Finds an account by id or username. The id wins, because anybody can take another's id as their name.
    func account(_ name: String) async throws -> User {
        if let id = Snowflake(name), let user = try await services.directory.user(id) {
            guard !user.isDeleted else { throw APIError.unknownUser }
            return user
        }
        guard let user = try await services.directory.user(named: String(name.trimmingPrefix("@")).lowercased()) else {
            throw APIError.unknownUser
        }
        return user
    }

    private var applications: ApplicationService {
        ApplicationService(
            database: system.database, system: system, owners: services.owners, directory: services.directory)
    }

    private func details(_ user: UserID, drawnPassword: String? = nil) async throws -> JSON {
        guard var account = try await users.details(user) else { throw APIError.unknownUser }
        account["online"] = .bool((try? await services.reach(of: user))?.hasSessions ?? false)
        account["password"] = drawnPassword.map(JSON.string)
        return .object(account)
    }

    /// Each node gives its own first page. The cluster's first page is among those.
    private func online(_ page: ListPage) async throws -> JSON {
        let answers = try await boundedMap(ServerOverview(system.database).runningNodes(), concurrency: 16) { node in
            (node: JSON.string(node.name), users: try? await connectedUsers(node.id, page.before, page.limit))
        }
        var nodes: [UserID: [JSON]] = [:]
        for answer in answers {
            for user in answer.users ?? [] { nodes[user, default: []].append(answer.node) }
        }
        let accounts = try await users.list(Array(nodes.keys.sorted(by: >).prefix(page.limit))).map { account in
            account.overlaid(with: ["nodes": .array(account["id"]?.snowflakeValue.flatMap { nodes[$0] } ?? [])])
        }
        return ["users": .array(accounts), "silent_nodes": .array(answers.filter { $0.users == nil }.map(\.node))]
    }

    /// The user's actor checks and announces the change, as if they had made it.
    private func editProfile(of user: User, _ request: APIRequest) async throws -> JSON {
        let body = try await request.json(pictures: ["avatar", "banner"])
        try BodyReader(body).finish()
        let fields =
            ["username", "avatar", "banner"] + (user.isBot ? [] : ["global_name", "bio", "pronouns", "email"])
        if let wrong = body.objectValue?.members.first(where: { !fields.contains($0.key) }) {
            throw APIError.form([wrong.key], code: "BASE_TYPE_INVALID", message: "This profile has no such field.")
        }
        var form = FormReader(body)
        _ = form.optional("email", RegistrationForm.readEmail)
        try form.check()
        // The address can reset the password, so one's own changes only with the password.
        if body["email"] != .none { try refuseSelf(user, request) }
        let command = UserCommand(
            caller: Caller(userID: user.id, isBot: user.isBot), idempotencyKey: .random(in: 1 ... .max),
            operation: .updateProfile,
            body: try await services.images.replaceImages(in: body, keys: ["avatar", "banner"]))
        _ = try await services.owners.perform(command)
        return try await details(user.id)
    }

    private static func drawPassword() -> String { SecureRandom.text(byteCount: 15) }

    private func create(_ body: JSON) async throws -> JSON {
        var reader = BodyReader(body)
        let isAdministrator = reader.bool("administrator").value ?? false
        try reader.finish()
        var fields = body.objectValue ?? JSONObject()
        let drawn = fields["password"]?.isNull ?? true ? Self.drawPassword() : nil
        if let drawn { fields["password"] = .string(drawn) }
        let user = try await system.accounts.create(RegistrationForm(.object(fields)), isApproved: true)
        if isAdministrator { try await users.setAdministrator(true, user.id) }
        return try await details(user.id, drawnPassword: drawn)
    }

    private func change(_ user: User, _ request: APIRequest) async throws -> JSON {
        var reader = BodyReader(try await request.json())
        let (isAdministrator, isLocked) = (reader.bool("administrator").value, reader.bool("locked").value)
        let reason = reader.string("lock_reason", length: 0...512).value ?? ""
        let quota = reader.integer("quota_bytes", in: Self.byteCounts)
        let createsGuilds = reader.bool("guild_creator").value
        try reader.finish()
        if isAdministrator == false || isLocked == true { try refuseSelf(user, request) }
        if isAdministrator == true || isLocked == true { try refuseBot(user) }
        if isAdministrator == true, !user.hasSecondFactor,
            try await HomeTokens(system.database).home(of: user.id) != nil
        {
            throw APIError.administratorNeedsSecondFactor
        }

        if quota.isPresent { try await Uploads(system.database).setQuota(quota.value, of: user.id) }
        if let createsGuilds { try await GuildCreators(system.database).setAllowed(createsGuilds, user.id) }
        if let isAdministrator { try await users.setAdministrator(isAdministrator, user.id) }
        if isAdministrator != nil || createsGuilds != nil {
            await services.logger.attempt("show a person their rights") { try await showRights(to: user.id) }
        }
        if isLocked == false { try await users.unlock(user.id) }
        if isLocked == true {
            try await users.lock(user.id, reason: reason)
            try await system.logins.revoke(.lock, of: user.id)
        }
        if isLocked != nil { await SponsorReviews(services: services, database: system.database).reviewNow(user.id) }
        return try await details(user.id)
    }

    private func setPassword(of user: User, _ request: APIRequest) async throws -> JSON {
        try refuseSelf(user, request)
        try refuseBot(user)
        let body = try await request.json()
        try BodyReader(body).finish()
        var form = FormReader(body)
        let given = form.optional("password", RegistrationForm.readPassword)
        let removesTOTP = form.flag("remove_totp")
        try form.check()
        if let given { try PasswordStrength.require(given, names: user.names) }
        let password = given ?? Self.drawPassword()
        try await system.accounts.changePassword(to: password, of: user.id, keeping: nil)
        if removesTOTP { try await system.secondFactor.remove(of: user.id, owners: services.owners) }
        return try await details(user.id, drawnPassword: given == nil ? password : nil)
    }

    /// Ends a person's logins. A bot gets a token that nobody knows, and loses its endpoint, which a thief of the token may have set.
    private func logOut(_ user: User) async throws {
        if user.isBot {
            _ = try await applications.newToken(user.id, for: owner(of: user), login: nil)
            try await users.endInteractions(of: user.id)
        } else {
            try await system.logins.revoke(.administratorLogout, of: user.id)
        }
    }

    private func owner(of bot: User) async throws -> UserID {
        guard !bot.isSystem else {
            throw APIError.notAdministrable("This account sends the server's alerts. Nobody can log in as it.")
        }
        return try await applications.find(ofBot: bot.id).owner.id
    }

    /// Keeps the last administrator from shutting themselves out.
    private func refuseSelf(_ user: User, _ request: APIRequest) throws(APIError) {
        guard request.credential?.userID != user.id else {
            throw .notAdministrable("You cannot do this to your own account.")
        }
    }

    private func refuseBot(_ user: User) throws(APIError) {
        guard !user.isBot else {
            throw .notAdministrable("This is a bot. Log it out to revoke its token, or delete it.")
        }
    }
}
