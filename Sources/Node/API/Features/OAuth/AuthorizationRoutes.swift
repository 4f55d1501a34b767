import FluxCommands
import FluxCore
import FluxStore

/// What the consent page asks and does: it shows an application's request, and carries out the person's answer.
struct AuthorizationRoutes: Sendable {
    let applications: ApplicationService
    let services: Services
    let system: AccountSystem

    private var grants: OAuthGrants { OAuthGrants(system.database) }

    private static let query: Schema = [
        "client_id": .id, "scope?": .text, "response_type?": .choice("code"), "redirect_uri?": .text, "state?": .text,
        "code_challenge?": .text, "code_challenge_method?": .choice("S256"),
    ]
    private static let tooManyGrants = APIError.form(
        ["client_id"], code: "AUTHORIZATION_LIMIT",
        message: "You have authorized \(OAuthGrants.perPerson) applications already. Deauthorize one first.")

    @RouteBuilder var routes: [Route] {
        Route(
            .get, "/oauth2/authorize", "Describe a bot to add", access: .person, query: Self.query,
            response: [
                "application": .all(.partialApplication, ["owner": .user]), "bot?": .user, "user": .user,
                "guilds": .list(.guildSummary),
                "authorized": .bool, "scopes": .list(.scope), "redirect_uri?": .text, "redirect_host?": .text,
                "error?": .text, "error_description?": .text,
            ],
            notes: """
                It checks a sign-in link for the consent page. `authorized` says whether `prompt=none` may skip that
                page.
                """
        ) { try await describe($0) }
        .leadingBrowsers(to: "/oauth2/authorize")
        Route(
            .post, "/oauth2/authorize", "Add a bot to a guild", access: .person, limit: .guildChange, query: Self.query,
            body: ["guild_id?": .id, "permissions?": .permissions, "webhook_channel_id?": .id, "authorize?": .bool],
            response: ["location": .text], errors: [40007, 910_191],
            notes: """
                It is the consent page's answer, and returns where the browser goes next. The scope `bot` needs
                MANAGE_GUILD, and gives the bot a managed role unless `permissions` is 0. A bot that is there already
                causes no event.
                """
        ) { .secret(["location": .string(try await answer($0))]) }
    }

    private func read(_ request: APIRequest) async throws -> (ApplicationService.Entry, AuthorizationRequest) {
        guard let parameters = OAuthParameters(Array((request.http.uri.query ?? "").utf8)) else {
            throw APIError.form([], code: "INVALID_REQUEST", message: OAuthParameters.unreadable.description)
        }
        guard let id = try request.query.snowflake("client_id"), request.query.all("client_id").count == 1 else {
            throw APIError.form(["client_id"], code: "BASE_TYPE_REQUIRED", message: "This field is required")
        }
        let entry = try await applications.find(toAuthorize: id)
        let asked = try AuthorizationRequest(parameters, for: entry.application)
        // Anybody may sign in to an application whose bot is private.
        guard try !asked.scopes.contains(.bot) || entry.application.isPublic || entry.owner.id == request.caller.userID
        else { throw APIError.missingAccess }
        return (entry, asked)
    }

    private func describe(_ request: APIRequest) async throws -> APIResponse {
        let caller = try request.caller.userID
        let (entry, asked) = try await read(request)
        guard let user = try await services.directory.user(caller) else { throw APIError.unauthorized }
        let granted = try await grants.scopes(of: caller, for: entry.application.id)
        let guilds = asked.scopes.isDisjoint(with: [.bot, .webhook]) ? [] : try await guilds(request)
        let application = try await shown(entry, to: caller, withCounts: !asked.wantsCode)
        return APIResponse.object { writer in
            writer.field("application", application)
            writer.field("bot", ifKnown: entry.bot)
            writer.key("user")
            user.write(to: &writer)
            writer.list("guilds", of: guilds.filter { !$0.isEmpty }) { $1.raw($0) }
            writer.field("authorized", asked.isCovered(by: granted, isPublicClient: entry.application.isPublicClient))
            writer.field("scopes", asked.scopes.names)
            if let redirect = asked.redirectURI {
                writer.field("redirect_uri", redirect)
                writer.field("redirect_host", RedirectURI.host(of: redirect))
            }
            if let error = asked.error {
                writer.field("error", error.kind.rawValue)
                writer.field("error_description", error.description)
            }
        }
    }

    /// A link that only adds the bot gets the whole object. A sign-in is spared the counting.
    private func shown(_ entry: ApplicationService.Entry, to caller: UserID, withCounts: Bool) async throws -> JSON {
        guard withCounts else {
            return JSON.written { entry.application.writePartial(to: &$0, bot: entry.bot) }
                .overlaid(with: ["owner": .written { entry.owner.write(to: &$0) }])
        }
        var entry = try await applications.counting(entry)
        if entry.owner.id != caller {
            (entry.application.redirectURIs, entry.application.interactionsEndpointURL) = ([], nil)
        }
        return .written { entry.write(to: &$0) }
    }

    /// The summaries of the caller's guilds; empty for one that they have just left.
    private func guilds(_ request: APIRequest) async throws -> [[UInt8]] {
        try await boundedMap(try await services.directory.guilds(of: request.caller.userID), concurrency: 16) { guild in
            try await unlessHidden {
                try await services.guildReply(.summary(withCounts: false), on: guild, request).body
            } ?? []
        }
    }

    /// Returns where the browser goes next.
    private func answer(_ request: APIRequest) async throws -> String {
        let (caller, issuer) = (try request.caller.userID, system.origin.text)
        var body = BodyReader(try await request.json())
        let (entry, asked) = try await read(request)
        let isAllowed = body.bool("authorize").value ?? true
        try body.finish()
        guard isAllowed, asked.error == nil else { return asked.refusalLocation(issuer: issuer) }
        let guild = asked.scopes.contains(.bot) ? body.require("guild_id", body.snowflake("guild_id")) : nil
        let channel =
            asked.scopes.contains(.webhook)
            ? body.require("webhook_channel_id", body.snowflake("webhook_channel_id")) : nil
        let permissions = body.permissions("permissions").value ?? []
        try body.finish()
        let id = entry.application.id
        // Before anything is added to a guild.
        if asked.wantsCode, try await !grants.hasRoom(caller, for: id) { throw Self.tooManyGrants }

        var answer: [(name: String, value: String)] = []
        // The webhook comes first, because it is the one that can be taken back.
        var webhook: WebhookID?
        if let channel {
            guard let home = try await services.owners.guild(of: channel) else { throw APIError.notInDirectMessage }
            guard guild ?? home == home else { throw APIError.unknownChannel }
            webhook = try await createWebhook(for: entry, in: channel, of: home, request)
            answer = [("guild_id", home.description)]
        }
        if let guild {
            do { _ = try await services.guildReply(.addBot(id, permissions: permissions), on: guild, request) } catch {
                if let webhook {
                    await services.logger.attempt("delete the webhook of a failed authorization") {
                        try await services.guildReply(.integration(.deleteWebhook(webhook)), on: guild, request)
                    }
                }
                throw error
            }
            answer = [("guild_id", guild.description), ("permissions", String(permissions.rawValue))]
        }
        if asked.wantsCode, let redirect = asked.redirectURI {
            let code = OAuthToken()
            let meaning = OAuthGrants.Code(
                userID: caller, applicationID: id, scopes: asked.scopes, redirectURI: redirect,
                namesRedirect: asked.namesRedirect, challenge: asked.challenge, guildID: guild, webhookID: webhook)
            guard try await grants.issue(meaning, hash: code.hash, by: request.caller.loginID) else {
                throw Self.tooManyGrants
            }
            answer.insert(("code", code.text), at: 0)
        }
        return asked.location(answer, issuer: issuer)
    }

    private func createWebhook(
        for entry: ApplicationService.Entry, in channel: ChannelID, of guild: GuildID, _ request: APIRequest
    ) async throws -> WebhookID? {
        let operation = IntegrationOperation.createWebhook(
            channel, token: WebhookFeature.drawToken(), origin: system.origin.text, application: entry.application.id)
        let avatar = entry.application.icon ?? entry.bot?.avatar
        let body: JSON = ["name": .string(entry.application.name), "avatar": avatar.map(JSON.string) ?? .null]
        let reply = try await services.guildReply(.integration(operation), on: guild, request, body: body)
        return try JSON.parse(reply.body)["id"]?.snowflakeValue
    }
}
