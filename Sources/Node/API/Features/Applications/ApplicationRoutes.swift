import FluxCommands
import FluxCore
import FluxStore
import HTTPTypes

/// Applications, their bots, and how a bot comes into a guild (protocol 5.8).
public struct ApplicationRoutes: Sendable {
    private let applications: ApplicationService
    private let commands: ApplicationCommands
    private let endpoints: InteractionEndpoints
    private let services: Services

    public init(database: Database, system: AccountSystem, services: Services, outgoing: OutgoingHTTP = OutgoingHTTP())
    {
        commands = ApplicationCommands(database)
        endpoints = InteractionEndpoints(outgoing: outgoing)
        applications = ApplicationService(
            database: database, system: system, owners: services.owners, directory: services.directory)
        self.services = services
    }

    /// Adds the routes.
    public func register(in routes: RouteTable) {
        routes.add(.post, "/applications", access: .person, limit: .applicationCreate) { call in
            let entry = try await applications.create(form(call), ownedBy: call.caller.userID)
            var answer = APIResponse.writing { entry.write(to: &$0) }
            answer.status = 201
            return answer
        }
        routes.add(.get, "/applications", access: .person) { call in
            let entries = try await applications.list(ownedBy: call.caller.userID)
            return APIResponse.writing { writer in
                writer.beginArray()
                for entry in entries { entry.write(to: &writer) }
                writer.endArray()
            }
        }
        for path in ["/applications/@me", "/oauth2/applications/@me"] {
            routes.add(.get, path, access: .bot) { call in
                let entry = try await applications.find(ofBot: call.caller.userID)
                return APIResponse.writing { entry.write(to: &$0) }
            }
        }
        routes.add(.patch, "/applications/@me", access: .bot, limit: .applicationCreate) { call in
            let own = try await applications.find(ofBot: call.caller.userID).application
            var form = try await form(call)
            // Only the owner decides who may install the bot.
            form.isPublic = nil
            let entry = try await applications.update(own.id, for: own.ownerID, form, endpoints: endpoints)
            return APIResponse.writing { entry.write(to: &$0) }
        }
        registerOne(in: routes)
        registerBot(in: routes)
        registerAbsent(in: routes)
        ApplicationCommandRoutes(applications: applications, commands: commands, services: services).register(
            in: routes)
        CommandAccessRoutes(applications: applications, commands: commands, services: services).register(in: routes)
        routes.add(.get, "/oauth2/authorize", access: .person) { try await describeAuthorization($0) }
        routes.add(.post, "/oauth2/authorize", access: .person, limit: .guildChange) { try await authorize($0) }
    }

    private func registerOne(in routes: RouteTable) {
        let path = "/applications/{application}"
        routes.add(.get, path, access: .person) { call in
            let entry = try await applications.find(call.id("application"), for: call.caller.userID)
            return APIResponse.writing { entry.write(to: &$0) }
        }
        routes.add(.patch, path, access: .person) { call in
            let entry = try await applications.update(
                call.id("application"), for: call.caller.userID, form(call), endpoints: endpoints)
            return APIResponse.writing { entry.write(to: &$0) }
        }
        routes.add(.delete, path, access: .person) { call in
            try await applications.delete(call.id("application"), for: call.caller.userID)
            return .noContent
        }
    }

    /// Libraries ask for these lists, of which Flux has no entries.
    private func registerAbsent(in routes: RouteTable) {
        let lists: [(String, JSON)] = [
            ("emojis", ["items": []]), ("role-connections/metadata", []), ("entitlements", []), ("skus", []),
        ]
        for (path, answer) in lists {
            routes.add(.get, "/applications/{application}/\(path)", access: .user) { call in
                _ = try await applications.own(call)
                return .json(answer)
            }
        }
    }

    private func registerBot(in routes: RouteTable) {
        let path = "/applications/{application}/bot"
        for tokenPath in [path, path + "/reset"] {
            routes.add(.post, tokenPath, access: .person, limit: .applicationCreate) { call in
                let token = try await applications.newToken(call.id("application"), for: call.caller.userID)
                var answer = APIResponse.writing { writer in
                    writer.beginObject()
                    writer.field("token", token.text)
                    writer.endObject()
                }
                answer.headers[.cacheControl] = "no-store"
                return answer
            }
        }
        routes.add(.patch, path, access: .person) { call in
            let body = try await services.images.replaceImages(
                in: call.json(pictures: ["avatar"]), keys: ["avatar"])
            let bot = try await applications.updateBot(
                call.id("application"), for: call.caller.userID, BotForm.kept(of: body))
            return APIResponse.writing { bot.write(to: &$0) }
        }
    }

    private func form(_ call: APIRequest) async throws -> ApplicationForm {
        let body = try await services.images.replaceImages(
            in: call.json(pictures: ["icon"]), keys: ["icon"])
        return try ApplicationForm(body)
    }

    // MARK: Letting a bot in

    /// Returns the details that a person is shown before they let a bot in.
    private func describeAuthorization(_ call: APIRequest) async throws -> APIResponse {
        let caller = try call.caller.userID
        let entry = try await applications.find(toAuthorize: client(call), by: caller)
        guard let user = try await services.directory.user(caller) else { throw APIError.unauthorized }
        let guilds = try await boundedMap(try await services.directory.guilds(of: caller), concurrency: 16) { guild in
            do {
                return try await services.guildReply(.summary(withCounts: false), on: guild, call).body
            } catch let error as APIError where error.status == 404 || error.status == 403 {
                return []
            }
        }
        return APIResponse.writing { writer in
            writer.beginObject()
            writer.key("application")
            entry.write(to: &writer)
            if let bot = entry.bot {
                writer.key("bot")
                bot.write(to: &writer)
            }
            writer.key("user")
            user.write(to: &writer)
            writer.key("guilds")
            writer.beginArray()
            for guild in guilds where !guild.isEmpty { writer.raw(guild) }
            writer.endArray()
            writer.field("authorized", false)
            writer.endObject()
        }
    }

    private func authorize(_ call: APIRequest) async throws -> APIResponse {
        let caller = try call.caller.userID
        let body = try await call.json()
        let entry = try await applications.find(toAuthorize: client(call), by: caller)
        guard body["authorize"]?.boolValue ?? true else { return location("?error=access_denied") }
        let scopes = call.query["scope"]?.split(whereSeparator: { $0 == " " || $0 == "+" }) ?? []
        guard scopes.contains("bot") else { return location("") }
        guard let guild = body["guild_id"]?.snowflakeValue else {
            throw APIError.form(["guild_id"], code: "BASE_TYPE_REQUIRED", message: "This field is required")
        }
        let permissions = body["permissions"].flatMap { $0.isNull ? nil : $0 }
        guard let wanted = permissions.map({ Permissions(json: $0) }) ?? Permissions() else {
            throw APIError.form(
                ["permissions"], code: "NUMBER_TYPE_COERCE", message: "Value is not a set of permissions.")
        }
        try await applications.install(
            entry, in: guild, permissions: wanted, by: caller, reason: call.auditLogReason)
        return location("?guild_id=\(guild)&permissions=\(wanted.rawValue)")
    }

    private func client(_ call: APIRequest) throws(APIError) -> ApplicationID {
        guard let id = try call.query.snowflake("client_id") else {
            throw .form(["client_id"], code: "BASE_TYPE_REQUIRED", message: "This field is required")
        }
        return id
    }

    private func location(_ query: String) -> APIResponse {
        APIResponse.writing { writer in
            writer.beginObject()
            writer.field("location", "/oauth2/authorized\(query)")
            writer.endObject()
        }
    }
}

/// The fields of a bot's profile that its owner may change.
enum BotForm {
    /// `body` without everything else, so that a bot cannot be given what only people have.
    static func kept(of body: JSON) -> JSON {
        var kept = JSONObject()
        for key in ["username", "avatar"] {
            if let value = body[key] { kept[key] = value }
        }
        return .object(kept)
    }
}
