import FluxCommands
import FluxCore
import FluxStore
import HTTPTypes

/// Applications, their bots, and how a bot comes into a guild (protocol 5.8).
public struct ApplicationFeature: Feature {
    public let tag = "Applications"
    private let applications: ApplicationService

    private let endpoints: InteractionEndpoints
    private let services: Services

    public init(services: Services, database: Database, system: AccountSystem, outgoing: OutgoingHTTP) {
        endpoints = InteractionEndpoints(outgoing: outgoing)
        applications = ApplicationService(
            database: database, system: system, owners: services.owners, directory: services.directory)
        self.services = services
    }

    public var routes: [Route] {
        Route(
            .post, "/applications", "Create an application", access: .person, limit: .applicationCreate,
            body: .all(.applicationEdit, ["name": .text]), responses: [201: .application]
        ) { request in
            let entry = try await applications.create(form(request), ownedBy: request.caller.userID)
            var response = APIResponse.writing { entry.write(to: &$0) }
            response.status = 201
            return response
        }
        Route(
            .get, "/applications", "List own applications", access: .person, response: .list(.application)
        ) { request in
            let entries = try await applications.list(ownedBy: request.caller.userID)
            return APIResponse.writing { writer in
                writer.beginArray()
                for entry in entries { entry.write(to: &writer) }
                writer.endArray()
            }
        }
        for (path, suffix) in [("/applications/@me", ""), ("/oauth2/applications/@me", " (old path)")] {
            Route(.get, path, "Get the bot's application" + suffix, access: .bot, response: .application) { request in
                let entry = try await applications.find(ofBot: request.caller.userID)
                return APIResponse.writing { entry.write(to: &$0) }
            }
        }
        Route(
            .patch, "/applications/@me", "Change the bot's application", access: .bot, limit: .applicationCreate,
            body: .applicationEdit, response: .application
        ) { request in
            let own = try await applications.find(ofBot: request.caller.userID).application
            var form = try await form(request)
            // Only the owner decides who may install the bot.
            form.isPublic = nil
            let entry = try await applications.update(own.id, for: own.ownerID, form, endpoints: endpoints)
            return APIResponse.writing { entry.write(to: &$0) }
        }
        ownerRoutes
        botRoutes
        absentRoutes
        Route(
            .get, "/oauth2/authorize", "Describe a bot to add", access: .person, query: ["client_id": .id],
            response: [
                "application": .application, "bot?": .user, "user": .user, "guilds": .list(.guildSummary),
                "authorized": .bool,
            ]
        ) { try await describeAuthorization($0) }
        Route(
            .post, "/oauth2/authorize", "Add a bot to a guild", access: .person, limit: .guildChange,
            query: ["client_id": .id, "scope?": .text],
            body: ["guild_id": .id, "permissions?": .permissions, "authorize?": .bool], response: ["location": .text]
        ) { try await authorize($0) }
    }

    @RouteBuilder private var ownerRoutes: [Route] {
        Route(
            .get, "/applications/{application}", "Get an application", access: .person, response: .application
        ) { request in
            let entry = try await applications.find(request.id("application"), for: request.caller.userID)
            return APIResponse.writing { entry.write(to: &$0) }
        }
        Route(
            .patch, "/applications/{application}", "Change an application", access: .person, body: .applicationEdit,
            response: .application
        ) { request in
            let entry = try await applications.update(
                request.id("application"), for: request.caller.userID, form(request), endpoints: endpoints)
            return APIResponse.writing { entry.write(to: &$0) }
        }
        Route(.delete, "/applications/{application}", "Delete an application", access: .person) { request in
            try await applications.delete(request.id("application"), for: request.caller.userID)
            return .noContent
        }
    }

    /// Libraries ask for these lists, of which Flux has no entries.
    @RouteBuilder private var absentRoutes: [Route] {
        absent("emojis", "List an application's emoji", ["items": []], ["items": .emptyList])
        absent("role-connections/metadata", "List role connection metadata")
        absent("entitlements", "List entitlements")
        absent("skus", "List SKUs")
    }

    private func absent(_ path: String, _ summary: String, _ json: JSON = [], _ schema: Schema = .emptyList) -> Route {
        Route(.get, "/applications/{application}/\(path)", summary, access: .user, response: schema) { request in
            _ = try await applications.own(request)
            return .json(json)
        }
    }

    @RouteBuilder private var botRoutes: [Route] {
        for (suffix, summary) in [("", "Create a bot token"), ("/reset", "Reset a bot token")] {
            Route(
                .post, "/applications/{application}/bot" + suffix, summary, access: .person, limit: .applicationCreate,
                response: ["token": .text]
            ) { request in
                let token = try await applications.newToken(request.id("application"), for: request.caller.userID)
                return .secret(["token": .string(token.text)])
            }
        }
        Route(
            .patch, "/applications/{application}/bot", "Change a bot", access: .person,
            body: ["username?": .string(2, 32), "avatar?": .imageData], response: .user
        ) { request in
            let body = try await services.body(of: request, pictures: ["avatar"])
            let bot = try await applications.updateBot(
                request.id("application"), for: request.caller.userID, BotForm.kept(of: body))
            return APIResponse.writing { bot.write(to: &$0) }
        }
    }

    private func form(_ request: APIRequest) async throws -> ApplicationForm {
        let body = try await services.body(of: request, pictures: ["icon"])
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
