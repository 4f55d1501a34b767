import FluxCommands
import FluxCore
import FluxStore
import HTTPTypes

/// Registration, login, refresh and logout (protocol 5.1 and 10.1), and the end of an account.
///
/// Routes that set cookies refuse requests that another site caused, so that nobody can log a browser in to an account of
/// theirs. A refresh token in the body is for clients without a cookie jar: it is answered in the body and sets no cookie.
public struct AccountFeature: Feature {
    public let tag = "Accounts"
    private let system: AccountSystem
    private let owners: any Owners
    private let directory: any Directory
    private let gate: RegistrationGate
    private let provider: OpenIDProvider?
    private let mail: AccountMail?
    private let deletion: AccountDeletion

    /// Without a gate, anybody may register. Without a provider or mail, their routes answer 404.
    public init(
        system: AccountSystem, services: Services, gate: RegistrationGate? = nil, provider: OpenIDProvider? = nil,
        mail: AccountMail? = nil
    ) {
        self.system = system
        self.gate = gate ?? RegistrationGate(system.database) { .open }
        self.provider = provider
        self.mail = mail
        owners = services.owners
        directory = services.directory
        deletion = AccountDeletion(system: system, services: services)
    }

    public var jobs: [Job] {
        system.jobs + (mail?.jobs ?? [])
    }

    public var routes: [Route] {
        Route(
            .post, "/auth/register", "Register", access: .anyone, limit: .register,
            body: .all(.newAccount, ["invite?": .string(0, 100), "oidc_ticket?": .text, "return_token?": .bool]),
            responses: [201: .session]
        ) { try await register($0) }
        Route(
            .post, "/auth/login", "Log in", access: .anyone, limit: .login,
            body: ["login": .text, "password": .text, "return_token?": .bool],
            response: .either(.session, .secondFactorNeeded)
        ) { try await logIn($0) }
        Route(
            .post, "/auth/refresh", "Renew a session", access: .anyone, limit: .refresh,
            body: ["refresh_token?": .text], response: .session
        ) { try await refresh($0) }
        Route(.post, "/auth/logout", "Log out", access: .person) { try await logOut($0) }
        Route(
            .get, "/auth/sessions", "List logins", access: .person,
            response: [
                "user_sessions": .list([
                    "id": .id, "created_at": .time, "last_used_at": .time, "client_info": .nullable(.text),
                    "address": .nullable(.text), "current": .bool,
                ])
            ]
        ) { try await sessions($0) }
        Route(.post, "/auth/sessions/logout", "End logins", access: .person, body: ["session_ids": .list(.id, 1, 100)])
        { try await endSessions($0) }
        Route(
            .get, "/auth/methods", "List the ways to sign in", access: .anyone,
            response: ["registration": .text, "email": .bool, "oidc": .nullable(.text)]
        ) { _ in methods() }
        Route(
            .get, "/auth/registration", "Get the registration mode", access: .anyone, response: ["mode": .text]
        ) { _ in .json(["mode": .string(gate.mode.rawValue)])
        }
        Route(
            .get, "/users/@me/security", "Get the account's protection", access: .person,
            response: [
                "has_password": .bool, "mfa_enabled": .bool, "backup_codes_left": .integer, "email_verified": .bool,
                "oidc_linked": .bool,
            ]
        ) { try await security($0) }
        deletion.routes
        SecondFactorRoutes(system: system, owners: owners).routes
        AccountArchive(system: system).routes
        OpenIDRoutes(system: system, configured: provider).routes
        MailRoutes(system: system, configured: mail).routes
    }

    private func methods() -> APIResponse {
        .writing { writer in
            writer.beginObject()
            writer.field("registration", gate.mode.rawValue)
            writer.field("email", mail != nil)
            writer.field("oidc", provider?.settings.name)
            writer.endObject()
        }
    }

    private func security(_ request: APIRequest) async throws -> APIResponse {
        let summary = try await system.methods.summary(of: request.caller.userID)
        return .writing { writer in
            writer.beginObject()
            writer.field("has_password", summary.hasPassword)
            writer.field("mfa_enabled", summary.recoveryCodes != nil)
            writer.field("backup_codes_left", summary.recoveryCodes ?? 0)
            writer.field("email_verified", summary.isEmailVerified)
            writer.field("oidc_linked", summary.identities.contains { $0.issuer == provider?.settings.issuer })
            writer.endObject()
        }
    }

    private func register(_ request: APIRequest) async throws -> APIResponse {
        try system.refuseForeignOrigin(request)
        let form = try RegistrationForm(await request.json())
        let user = try await create(form)
        let response = try await system.logIn(user, request, status: 201, withTokens: form.returnsToken)
        if let invite = form.invite { await accept(invite, by: user, request) }
        if user.email != nil { mail?.enqueue(.verification(user)) }
        return response
    }

    private func create(_ form: RegistrationForm) async throws -> User {
        guard let ticket = form.providerTicket, let settings = provider?.settings else {
            return try await gate.admit(invite: form.invite) { try await system.accounts.create(form) }
        }
        // Spent afterwards, so that a taken name costs no second visit to the provider.
        let subject = try await system.tickets.read(ticket, .registerIdentity, spending: false).holder
        let identity = ProviderIdentity(issuer: settings.issuer, subject: subject)
        let create = { try await system.accounts.create(form, identity: identity) }
        let user = try await settings.admitsAll ? create() : gate.admit(invite: form.invite, create)
        _ = try? await system.tickets.read(ticket, .registerIdentity, spending: true)
        return user
    }

    private func logIn(_ request: APIRequest) async throws -> APIResponse {
        try system.refuseForeignOrigin(request)
        let form = try LoginForm(await request.json())
        return try await system.passFirstFactor(system.logins.identify(form), request, withTokens: form.returnsToken)
    }

    private func refresh(_ request: APIRequest) async throws -> APIResponse {
        if let field = try await request.json()["refresh_token"], !field.isNull {
            guard let text = field.stringValue else {
                throw APIError.form(
                    ["refresh_token"], code: "STRING_TYPE_CONVERT",
                    message: "Could not interpret \"refresh_token\" as string.")
            }
            return system.respond(
                try await system.logins.refresh(text), status: 200, withTokens: true, withCookies: false)
        }
        guard let text = SessionCookies.refreshToken(in: request.http.headers) else { throw APIError.unauthorized }
        try system.refuseForeignOrigin(request)
        do {
            let grant = try await system.logins.refresh(text)
            return system.respond(grant, status: 200, withTokens: false, withCookies: true)
        } catch let error as APIError where error.status == 401 {
            return forgetting(.refusal(error))
        }
    }

    private func logOut(_ request: APIRequest) async throws -> APIResponse {
        let caller = try request.caller
        if let loginID = caller.loginID { try await system.logins.end([loginID], of: caller.userID) }
        return forgetting(.noContent)
    }

    private func sessions(_ request: APIRequest) async throws -> APIResponse {
        let logins = try await system.logins.current(of: request.caller.userID)
        return APIResponse.writing { writer in
            writer.beginObject()
            writer.key("user_sessions")
            writer.beginArray()
            for login in logins {
                writer.beginObject()
                writer.field("id", login.id)
                writer.field("last_used_at", login.lastUsedAt)
                writer.field("client_info", login.clientInfo)
                writer.field("created_at", login.createdAt)
                writer.field("address", login.address)
                writer.field("current", login.id == request.credential?.loginID)
                writer.endObject()
            }
            writer.endArray()
            writer.endObject()
        }
    }

    private func endSessions(_ request: APIRequest) async throws -> APIResponse {
        let list = try await request.json()["session_ids"]?.arrayValue ?? []
        guard (1...100).contains(list.count) else {
            throw APIError.form(
                ["session_ids"], code: "BASE_TYPE_BAD_LENGTH", message: "Must be between 1 and 100 in length.")
        }
        try await system.logins.end(list.compactMap(\.snowflakeValue), of: request.caller.userID)
        return .noContent
    }

    /// Joins the guild that a new account was invited to. The account stands in any case, and the invite can be used again.
    private func accept(_ code: String, by user: User, _ request: APIRequest) async {
        do {
            guard let guild = try await directory.guild(ofInvite: code) else { throw APIError.unknownInvite }
            let command = GuildCommand(
                caller: Caller(userID: user.id, isBot: false), idempotencyKey: .random(in: 1 ... .max),
                operation: .acceptInvite(code: code))
            _ = try await owners.perform(command, on: guild)
        } catch {
            request.context.logger.info("the invite of a new account was refused", metadata: ["error": "\(error)"])
        }
    }

    private func forgetting(_ response: APIResponse) -> APIResponse {
        var response = response
        for field in system.cookies.clearing() { response.headers.append(field) }
        return response
    }
}
