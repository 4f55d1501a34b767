import FluxCommands
import FluxCore
import FluxStore
import HTTPTypes

/// Applications, their bots, and how a bot comes into a guild (protocol 5.8).
public struct ApplicationFeature: Sendable {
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
        routes.add(.post, "/applications", access: .person, limit: .applicationCreate) { request in
            let entry = try await applications.create(form(request), ownedBy: request.caller.userID)
            var response = APIResponse.writing { entry.write(to: &$0) }
            response.status = 201
            return response
        }
        routes.add(.get, "/applications", access: .person) { request in
            let entries = try await applications.list(ownedBy: request.caller.userID)
            return APIResponse.writing { writer in
                writer.beginArray()
                for entry in entries { entry.write(to: &writer) }
                writer.endArray()
            }
        }
        for path in ["/applications/@me", "/oauth2/applications/@me"] {
            routes.add(.get, path, access: .bot) { request in
                let entry = try await applications.find(ofBot: request.caller.userID)
                return APIResponse.writing { entry.write(to: &$0) }
            }
        }
        routes.add(.patch, "/applications/@me", access: .bot, limit: .applicationCreate) { request in
            let own = try await applications.find(ofBot: request.caller.userID).application
            var form = try await form(request)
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
        routes.add(.get, path, access: .person) { request in
            let entry = try await applications.find(request.id("application"), for: request.caller.userID)
            return APIResponse.writing { entry.write(to: &$0) }
        }
        routes.add(.patch, path, access: .person) { request in
            let entry = try await applications.update(
                request.id("application"), for: request.caller.userID, form(request), endpoints: endpoints)
            return APIResponse.writing { entry.write(to: &$0) }
        }
        routes.add(.delete, path, access: .person) { request in
            try await applications.delete(request.id("application"), for: request.caller.userID)
            return .noContent
        }
    }

    /// Libraries ask for these lists, of which Flux has no entries.
    private func registerAbsent(in routes: RouteTable) {
        let lists: [(String, JSON)] = [
            ("emojis", ["items": []]), ("role-connections/metadata", []), ("entitlements", []), ("skus", []),
        ]
        for (path, response) in lists {
            routes.add(.get, "/applications/{application}/\(path)", access: .user) { request in
                _ = try await applications.own(request)
                return .json(response)
            }
        }
    }

    private func registerBot(in routes: RouteTable) {
        let path = "/applications/{application}/bot"
        for tokenPath in [path, path + "/reset"] {
            routes.add(.post, tokenPath, access: .person, limit: .applicationCreate) { request in
                let token = try await applications.newToken(request.id("application"), for: request.caller.userID)
                var response = APIResponse.writing { writer in
                    writer.beginObject()
                    writer.field("token", token.text)
                    writer.endObject()
                }
                response.headers[.cacheControl] = "no-store"
                return response
            }
        }
        routes.add(.patch, path, access: .person) { request in
            let body = try await services.images.replaceImages(
                in: request.json(pictures: ["avatar"]), keys: ["avatar"])
            let bot = try await applications.updateBot(
                request.id("application"), for: request.caller.userID, BotForm.kept(of: body))
            return APIResponse.writing { bot.write(to: &$0) }
        }
    }

    private func form(_ request: APIRequest) async throws -> ApplicationForm {
        let body = try await services.images.replaceImages(
            in: request.json(pictures: ["icon"]), keys: ["icon"])
        return try ApplicationForm(body)
    }

    // MARK: Letting a bot in

    /// Returns the details that a person is shown before they let a bot in.
    private func describeAuthorization(_ request: APIRequest) async throws -> APIResponse {
        let caller = try request.caller.userID
        let entry = try await applications.find(toAuthorize: client(request), by: caller)
        guard let user = try await services.directory.user(caller) else { throw APIError.unauthorized }
        let guilds = try await boundedMap(try await services.directory.guilds(of: caller), concurrency: 16) { guild in
            do {
                return try await services.guildReply(.summary(withCounts: false), on: guild, request).body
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

    private func authorize(_ request: APIRequest) async throws -> APIResponse {
        let caller = try request.caller.userID
        let body = try await request.json()
        let entry = try await applications.find(toAuthorize: client(request), by: caller)
        guard body["authorize"]?.boolValue ?? true else { return location("?error=access_denied") }
        let scopes = request.query["scope"]?.split(whereSeparator: { $0 == " " || $0 == "+" }) ?? []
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
            entry, in: guild, permissions: wanted, by: caller, reason: request.auditLogReason)
        return location("?guild_id=\(guild)&permissions=\(wanted.rawValue)")
    }

    private func client(_ request: APIRequest) throws(APIError) -> ApplicationID {
        guard let id = try request.query.snowflake("client_id") else {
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
