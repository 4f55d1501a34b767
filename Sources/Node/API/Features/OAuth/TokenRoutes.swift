import FluxCommands
import FluxCore
import FluxSecurity
import FluxStore
import HTTPTypes
import NIOCore

/// The token endpoint (RFC 6749, 3.2) and revocation (RFC 7009).
struct TokenRoutes: Sendable {
    let services: Services
    let system: AccountSystem

    private var tokens: OAuthTokens { OAuthTokens(system.database) }

    @RouteBuilder var routes: [Route] {
        route(
            "/oauth2/token", "Get an OAuth2 token",
            form: [
                "grant_type": .choice("authorization_code", "refresh_token", "client_credentials"), "code?": .text,
                "redirect_uri?": .text, "code_verifier?": .string(43, 128), "refresh_token?": .text, "scope?": .text,
            ],
            response: [
                "token_type": .choice("Bearer"), "access_token": .text, "expires_in": .integer, "scope": .text,
                "refresh_token?": .text, "guild?": .guild, "webhook?": .webhook,
            ]
        ) { request, application in
            switch try request.parameters.required("grant_type") {
            case "authorization_code": try await exchangeCode(request, application)
            case "refresh_token": try await refresh(request)
            case "client_credentials": try await issueToClient(request)
            default:
                throw OAuthError(
                    .unsupportedGrantType, "grant_type must be authorization_code, refresh_token or client_credentials."
                )
            }
        }
        route(
            "/oauth2/token/revoke", "Revoke an OAuth2 token", form: ["token": .text, "token_type_hint?": .text],
            response: .object
        ) { request, _ in
            let text = try request.parameters.required("token")
            if let hash = OAuthToken(text)?.hash ?? OAuthRefreshToken(text)?.familyHash,
                try await !tokens.revokeGrant(of: hash, by: request.clientID)
            {
                throw OAuthError(.invalidGrant, "The token was issued to another client.")
            }
            return [:]
        }
    }

    /// A route whose handler runs for a client that has shown its secret, or is public.
    private func route(
        _ path: String, _ summary: String, form: Schema, response: Schema,
        handler: @escaping @Sendable (TokenRequest, Application) async throws -> JSON
    ) -> Route {
        Route(
            .post, path, summary, access: .client, limit: .refresh,
            body: .all(form, ["client_id?": .id, "client_secret?": .text]), response: response
        ) { request in
            do {
                let form = try await Self.read(request)
                var response = APIResponse.secret(try await handler(form, authenticate(form)))
                response.headers[.pragma] = "no-cache"
                return response
            } catch let error as OAuthError {
                return error.response
            }
        }
    }

    private static func read(_ request: APIRequest) async throws -> TokenRequest {
        guard request.contentType == Route.formType else {
            throw OAuthError(.invalidRequest, "The body must be \(Route.formType).")
        }
        do {
            let body = try await BodyCollector.collect(request.http, limit: TokenRequest.byteLimit)
            return try TokenRequest(form: Array(buffer: body), authorization: request.http.headers[.authorization])
        } catch let error as APIError where error.status == 413 {
            throw OAuthError(.invalidRequest, "The body has more than \(TokenRequest.byteLimit) bytes.")
        }
    }

    private func authenticate(_ request: TokenRequest) async throws -> Application {
        guard let application = try await Applications(system.database).find(request.clientID) else {
            throw OAuthError.invalidClient
        }
        let isRight = request.secret.map { ConstantTime.equal(Digest.sha256($0.utf8), application.secretHash ?? []) }
        guard isRight ?? application.isPublicClient else { throw OAuthError.invalidClient }
        guard try await !AdministeredUsers(system.database).isLocked(application.ownerID) else {
            throw OAuthError(.invalidClient, "The account of the application's owner is locked.")
        }
        return application
    }

    // MARK: Grant types

    private func exchangeCode(_ request: TokenRequest, _ application: Application) async throws -> JSON {
        guard let hash = OAuthToken(try request.parameters.required("code"))?.hash,
            let code = try await OAuthGrants(system.database).code(hash)
        else { throw OAuthError.invalidCode }
        try request.check(code, of: application)
        // Before the code is spent, so that the client can try again if this fails.
        let installed = try await installed(by: code)
        let (access, refresh) = (OAuthToken(), OAuthRefreshToken())
        guard
            try await tokens.redeem(
                code, hash: hash, for: refresh.paired(with: access), needsSecret: request.secret != nil)
        else { throw OAuthError.invalidCode }
        return Self.answer(access, refresh, code.scopes).overlaid(with: installed)
    }

    private func refresh(_ request: TokenRequest) async throws -> JSON {
        guard let former = OAuthRefreshToken(try request.parameters.required("refresh_token")),
            let family = try await tokens.family(former.familyHash), family.applicationID == request.clientID
        else { throw OAuthError.invalidRefreshToken }
        guard request.secret != nil || !family.needsSecret else { throw OAuthError.invalidClient }
        let scopes = try request.parameters.scopes(among: family.scopes) ?? family.scopes
        let (access, refresh) = (OAuthToken(), OAuthRefreshToken(after: former))
        guard try await tokens.rotate(former.hash, to: refresh.paired(with: access), scopes: scopes) else {
            throw OAuthError.invalidRefreshToken
        }
        return Self.answer(access, refresh, scopes)
    }

    private func issueToClient(_ request: TokenRequest) async throws -> JSON {
        guard let secret = request.secret else { throw OAuthError.invalidClient }
        let allowed = Set(OAuthScope.allCases).subtracting([.bot, .webhook])
        let scopes = try request.parameters.scopes(among: allowed) ?? [.identify]
        let access = OAuthToken()
        guard
            try await tokens.issue(
                access.hash, to: request.clientID, secretHash: Digest.sha256(secret.utf8), scopes: scopes)
        else { throw OAuthError.invalidClient }
        return Self.answer(access, nil, scopes)
    }

    /// The `guild` and the `webhook` of a code, as far as the application still has them.
    private func installed(by code: OAuthGrants.Code) async throws -> JSON {
        var found = JSONObject()
        if let guild = code.guildID {
            let bot = Caller(userID: code.applicationID, isBot: true)
            do {
                let reply = try await services.owners.perform(
                    GuildCommand(caller: bot, operation: .get(withCounts: false)), on: guild)
                found["guild"] = .written { $0.raw(reply.body) }
            } catch let error as APIError where error.status == 403 || error.status == 404 {
                // The bot has been kicked, or the guild deleted.
            }
        }
        if let id = code.webhookID, let webhook = try await Webhooks(system.database).find(id) {
            found["webhook"] = .written { webhook.write(to: &$0, origin: system.origin.text, withCreator: false) }
        }
        return .object(found)
    }

    private static func answer(_ access: OAuthToken, _ refresh: OAuthRefreshToken?, _ scopes: Set<OAuthScope>) -> JSON {
        let answer: JSON = [
            "token_type": "Bearer", "access_token": .string(access.text), "expires_in": JSON(OAuthTokens.accessSeconds),
            "scope": .string(scopes.names.joined(separator: " ")),
        ]
        guard let refresh else { return answer }
        return answer.overlaid(with: ["refresh_token": .string(refresh.text)])
    }
}
