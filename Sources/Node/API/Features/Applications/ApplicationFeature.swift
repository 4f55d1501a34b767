import FluxCommands
import FluxCore
import FluxOutgoing
import FluxStore
import HTTPTypes

/// Applications, their bots, and how a bot comes into a guild (protocol 5.8).
public struct ApplicationFeature: Feature {
    public let tag = "Applications"
    private let applications: ApplicationService

    private let emojis: ApplicationEmojis
    private let endpoints: InteractionEndpoints
    private let services: Services
    private let system: AccountSystem

    public init(services: Services, database: Database, system: AccountSystem, outgoing: OutgoingHTTP) {
        emojis = ApplicationEmojis(database)
        endpoints = InteractionEndpoints(outgoing: outgoing)
        applications = ApplicationService(
            database: database, system: system, owners: services.owners, directory: services.directory)
        self.services = services
        self.system = system
    }

    public var routes: [Route] {
        Route(
            .post, "/applications", "Create an application", access: .person, limit: .applicationCreate,
            body: .all(.applicationEdit, ["name": .text]), responses: [201: .application],
            notes: "This also creates its bot user, which has the same id."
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
            return APIResponse.writing { $0.list(of: entries) { $0.write(to: &$1) } }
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
        ) { try await updateByBot($0) }
        ownerRoutes
        botRoutes
        ApplicationEmojiRoutes(services: services, applications: applications, emojis: emojis).routes
        absentRoutes
        AuthorizationRoutes(applications: applications, services: services, system: system).routes
    }

    @RouteBuilder private var ownerRoutes: [Route] {
        Route(
            .get, "/applications/{application}", "Get an application", access: .user, response: .application,
            notes: "It is for the owner and the bot."
        ) { request in
            let entry = try await applications.find(ofBot: applications.own(request))
            return APIResponse.writing { entry.write(to: &$0) }
        }
        Route(
            .patch, "/applications/{application}", "Change an application", access: .user, limit: .applicationCreate,
            body: .applicationEdit,
            response: .application,
            notes: """
                It is for the owner and the bot. Only the owner sets `bot_public`, `redirect_uris` and `public_client`.
                """
        ) { request in
            if try request.caller.isBot {
                _ = try await applications.own(request)
                return try await updateByBot(request)
            }
            let entry = try await applications.update(
                request.id("application"), for: request.caller.userID, form(request), endpoints: endpoints)
            return APIResponse.writing { entry.write(to: &$0) }
        }
        Route(
            .post, "/applications/{application}/secret", "Reset a client secret", access: .person,
            limit: .applicationCreate, response: ["secret": .text],
            notes: "Only the owner may. The former secret stops working."
        ) { request in
            let secret = try await applications.newSecret(
                request.id("application"), for: request.caller.userID, login: request.caller.loginID)
            return .secret(["secret": .string(secret.text)])
        }
        Route(
            .delete, "/applications/{application}", "Delete an application", access: .person,
            notes: "Only the owner may."
        ) { request in
            try await applications.delete(request.id("application"), for: request.caller.userID)
            return .noContent
        }
    }

    /// Libraries ask for these lists, of which Flux has no entries.
    @RouteBuilder private var absentRoutes: [Route] {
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
                let token = try await applications.newToken(
                    request.id("application"), for: request.caller.userID, login: request.caller.loginID)
                return .secret(["token": .string(token.text)])
            }
        }
        Route(
            .patch, "/applications/{application}/bot", "Change a bot", access: .person,
            body: ["username?": .string(2, 32), "avatar?": .imageData], response: .user,
            notes: "Only the application's owner may."
        ) { request in
            let body = try await services.body(of: request, pictures: ["avatar"])
            let bot = try await applications.updateBot(
                request.id("application"), for: request.caller.userID, BotForm.kept(of: body))
            return APIResponse.writing { bot.write(to: &$0) }
        }
    }

    private func form(_ request: APIRequest) async throws -> ApplicationForm {
        let body = try await services.body(of: request, pictures: ["icon"])
        return try ApplicationForm(body, allowsHTTP: !system.origin.isSecure)
    }

    /// A change by the application's bot, which does not decide who may install it or where people are sent.
    private func updateByBot(_ request: APIRequest) async throws -> APIResponse {
        var form = try await form(request)
        let own = try await applications.find(ofBot: request.caller.userID).application
        guard form.redirectURIs ?? own.redirectURIs == own.redirectURIs,
            form.isPublicClient ?? own.isPublicClient == own.isPublicClient
        else { throw APIError.onlyPeople }
        (form.isPublic, form.redirectURIs, form.isPublicClient) = (nil, nil, nil)
        let entry = try await applications.update(own.id, for: own.ownerID, form, endpoints: endpoints)
        return APIResponse.writing { entry.write(to: &$0) }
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
