import FluxCommands
import FluxCore
import FluxStore

/// OAuth2 after the consent page: tokens, their use by a bot, and a person's list of applications (docs/api/oauth2.md).
public struct OAuthFeature: Feature {
    public let tag = "OAuth2"
    private let services: Services
    private let system: AccountSystem
    private let grants: OAuthGrants
    private let tokens: OAuthTokens

    public init(services: Services, system: AccountSystem) {
        (self.services, self.system) = (services, system)
        (grants, tokens) = (OAuthGrants(system.database), OAuthTokens(system.database))
    }

    public var jobs: [Job] { [Job("oauth.purge", every: .seconds(600)) { try await tokens.purge() }] }

    public var routes: [Route] {
        TokenRoutes(services: services, system: system).routes
        Route(
            .get, "/oauth2/@me", "Describe an OAuth2 token", access: .bearer,
            response: ["application": .partialApplication, "scopes": .list(.scope), "expires": .time, "user?": .user],
            notes: "`user` needs the scope `identify`."
        ) { try await describeToken($0) }
        Route(
            .get, "/oauth2/tokens", "List authorized applications", access: .person,
            response: .list([
                "id": .id, "application": .partialApplication, "scopes": .list(.scope), "authorized_at": .time,
            ])
        ) { try await listGrants($0) }
        Route(.delete, "/oauth2/tokens/{application}", "Deauthorize an application", access: .person, errors: [10012]) {
            request in
            guard try await grants.delete(of: request.caller.userID, for: request.id("application")) else {
                throw APIError(status: 404, code: 10012, message: "Unknown Token")
            }
            return .noContent
        }
        Route(
            .put, "/guilds/{guild}/members/{user}", "Add a member", access: .bot, limit: .guildChange,
            body: [
                "access_token": .text, "nick?": .nullable(.string(0, 32)), "roles?": .roleIDs, "mute?": .bool,
                "deaf?": .bool, "flags?": .integer,
            ], responses: [201: .member, 204: nil], needs: .createInstantInvite,
            errors: [30001, 40007, 40069, 50025, 50026],
            notes: """
                It takes that person's token with the scope `guilds.join`. The other fields need the same permissions as
                changing them later. If the guild takes applications, it also needs KICK_MEMBERS. A present member gets
                204.
                """
        ) { try await addMember($0) }
        Route(.get, atRoot: "/.well-known/oauth-authorization-server") { [metadata] _ in
            var response = APIResponse.json(metadata)
            response.headers[.accessControlAllowOrigin] = "*"
            return response
        }
    }

    private func describeToken(_ request: APIRequest) async throws -> APIResponse {
        guard let bearer = try request.caller.bearer,
            let application = try await Applications(system.database).find(bearer.applicationID)
        else { throw APIError.unauthorized }
        let users = try await Users(system.database).batch([application.id, bearer.userID])
        return APIResponse.object { writer in
            writer.key("application")
            application.writePartial(to: &writer, bot: users[application.id])
            writer.field("scopes", bearer.scopes.names)
            writer.field("expires", bearer.expiresAt)
            if bearer.scopes.contains(.identify), let user = users[bearer.userID] {
                writer.key("user")
                user.write(to: &writer)
            }
        }
    }

    private func listGrants(_ request: APIRequest) async throws -> APIResponse {
        let list = try await grants.list(of: request.caller.userID)
        let bots = try await Users(system.database).batch(list.map(\.application.id))
        return APIResponse.writing { writer in
            writer.objects(of: list) { grant, writer in
                writer.field("id", grant.application.id)
                writer.key("application")
                grant.application.writePartial(to: &writer, bot: bots[grant.application.id])
                writer.field("scopes", grant.scopes.names)
                writer.field("authorized_at", grant.createdAt)
            }
        }
    }

    private func addMember(_ request: APIRequest) async throws -> APIResponse {
        let (guild, user, body) = (try request.id("guild"), try request.id("user"), try await request.json())
        guard let access = try await tokens.access(text: FormReader.only("access_token", of: body)),
            try access.applicationID == request.caller.userID, access.userID == user
        else { throw APIError.invalidAccessToken }
        guard access.scopes.contains(.joinGuilds) else { throw APIError.missingScope }
        // The token goes no further.
        let member = body.keeping(["nick", "roles", "mute", "deaf", "flags"])
        return try await services.perform(.addMember(user), on: guild, request, body: member)
    }

    /// RFC 8414.
    private var metadata: JSON {
        let issuer = system.origin.text
        let methods: JSON = ["client_secret_basic", "client_secret_post", "none"]
        return [
            "issuer": .string(issuer), "authorization_endpoint": .string(issuer + "/oauth2/authorize"),
            "token_endpoint": .string(issuer + "/api/oauth2/token"),
            "revocation_endpoint": .string(issuer + "/api/oauth2/token/revoke"),
            "scopes_supported": .array(OAuthScope.allCases.map { .string($0.rawValue) }),
            "response_types_supported": ["code"], "response_modes_supported": ["query"],
            "grant_types_supported": ["authorization_code", "refresh_token", "client_credentials"],
            "token_endpoint_auth_methods_supported": methods, "revocation_endpoint_auth_methods_supported": methods,
            "code_challenge_methods_supported": ["S256"], "authorization_response_iss_parameter_supported": true,
        ]
    }
}
