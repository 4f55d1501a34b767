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
    private let services: Services
    private let approvals: ApprovalQueue
    private let gate: RegistrationGate
    private let provider: OpenIDProvider?
    private let mail: AccountMail?
    private let homes: HomeSignIn?
    private let deletion: AccountDeletion

    /// Without a gate, anybody may register. Without a provider or mail, their routes answer 404.
    public init(
        system: AccountSystem, services: Services, gate: RegistrationGate? = nil, provider: OpenIDProvider? = nil,
        mail: AccountMail? = nil, homes: HomeSignIn? = nil
    ) {
        self.system = system
        self.gate = gate ?? RegistrationGate(system.database) { .open }
        self.provider = provider
        self.mail = mail
        self.homes = homes
        self.services = services
        approvals = ApprovalQueue(system: system, services: services)
        deletion = AccountDeletion(system: system, services: services)
    }

    public var jobs: [Job] {
        system.jobs + [approvals.job] + (mail?.jobs ?? [])
    }

    public var routes: [Route] {
        Route(
            .post, "/auth/register", "Register", access: .anyone, limit: .register,
            body: .all(
                .newAccount,
                [
                    "invite?": .string(0, 100), "oidc_ticket?": .text, "home_ticket?": .text,
                    "reason?": .string(1, 1000), "return_token?": .bool,
                ]),
            responses: [201: .session, 202: ["pending": .bool]], errors: [50014, 910_076],
            notes: """
                It needs `invite` where registration is by invitation, and `reason` where it is by approval. An
                applicant gets 202 and no account yet. A ticket from OpenID or a home server replaces `password`.
                """
        ) { try await register($0) }
        Route(
            .post, "/auth/login", "Log in", access: .anyone, limit: .login,
            body: ["login": .text, "password": .text, "return_token?": .bool],
            response: .either(.session, .secondFactorNeeded), errors: [20013, 910_074, 910_075],
            notes: """
                A wrong login gets 401. An account with a second factor gets a `ticket`, which is valid for 10 minutes,
                in place of a session.
                """
        ) { try await logIn($0) }
        Route(
            .post, "/auth/refresh", "Renew a session", access: .anyone, limit: .refresh,
            body: ["refresh_token?": .text], response: .session,
            notes: """
                It takes the refresh cookie or `refresh_token`. A refusal is 401, or 409 if the token was replaced a
                moment ago.
                """
        ) { try await refresh($0) }
        Route(.post, "/auth/logout", "Log out", access: .person, notes: "It ends the login, and clears its cookies.") {
            try await logOut($0)
        }
        Route(
            .post, "/auth/clear-cache", "Clear the browser's cache", access: .anyone,
            notes: """
                A page calls it after a logout, for the header `Clear-Site-Data`. Chromium can hold the response for
                seconds, so do not wait for it.
                """
        ) { try clearCache($0) }
        Route(
            .get, "/auth/sessions", "List logins", access: .person,
            response: [
                "user_sessions": .list([
                    "id": .id, "created_at": .time, "last_used_at": .time, "client_info": .nullable(.text),
                    "address": .nullable(.text), "current": .bool,
                ])
            ], notes: "It lists the last 100."
        ) { try await sessions($0) }
        Route(
            .post, "/auth/sessions/logout", "End logins", access: .person, body: ["session_ids": .list(.id, 1, 100)],
            notes: "It answers once every node refuses their tokens and has closed their sessions."
        ) { try await endSessions($0) }
        Route(
            .get, "/auth/methods", "List the ways to sign in", access: .anyone,
            response: [
                "registration": .text, "email": .bool, "oidc": .nullable(.text), "passkey_origin": .nullable(.text),
                "origin": .text, "homes": .bool,
            ],
            notes: """
                `oidc` is the provider's name. `homes` says whether accounts of other servers can sign in, and `origin`
                is this server's name there.
                """
        ) { _ in methods() }
        Route(
            .get, "/auth/registration", "Get the registration mode", access: .anyone, response: ["mode": .text],
            notes: "The mode is `open`, `invitation`, `approval` or `closed`."
        ) { _ in .json(["mode": .string(gate.mode.rawValue)])
        }
        Route(
            .get, "/users/@me/security", "Get the account's protection", access: .person,
            response: [
                "has_password": .bool, "mfa_enabled": .bool, "backup_codes_left": .integer, "email_verified": .bool,
                "oidc_linked": .bool, "totp_enabled": .bool, "passkey_count": .integer,
            ]
        ) { try await security($0) }
        deletion.routes
        SecondFactorRoutes(system: system, owners: services.owners).routes
        PasskeyRoutes(system: system, owners: services.owners).routes
        PersonalTokenRoutes(system: system, owners: services.owners).routes
        AccountArchive(system: system, mediaBase: services.mediaBase).routes
        OpenIDRoutes(system: system, gate: gate, configured: provider).routes
        MailRoutes(system: system, configured: mail).routes
    }

    private func methods() -> APIResponse {
        .object { writer in
            writer.field("registration", gate.mode.rawValue)
            writer.field("email", mail != nil)
            writer.field("oidc", provider?.settings.name)
            writer.field("passkey_origin", system.secondFactor.passkeys.configured?.origin)
            writer.field("origin", system.origin.text)
            writer.field("homes", homes?.policy().isEnabled ?? false)
        }
    }

    private func security(_ request: APIRequest) async throws -> APIResponse {
        let summary = try await system.methods.summary(of: request.caller.userID)
        return .object { writer in
            writer.field("has_password", summary.hasPassword)
            writer.field("mfa_enabled", summary.recoveryCodes != nil)
            writer.field("totp_enabled", summary.hasApp)
            writer.field("passkey_count", summary.passkeys)
            writer.field("backup_codes_left", summary.recoveryCodes ?? 0)
            writer.field("email_verified", summary.isEmailVerified)
            writer.field("oidc_linked", summary.identities.contains { $0.issuer == provider?.settings.issuer })
        }
    }

    private func register(_ request: APIRequest) async throws -> APIResponse {
        try system.refuseForeignOrigin(request)
        let body = try await request.json()
        let form = try RegistrationForm(body)
        if gate.mode == .approval { return try await apply(form, body, request) }
        let user = try await create(form)
        await system.recordOrigin(of: user, invite: form.invite, request)
        if form.homeTicket != nil { await homes?.copyAvatar(to: user.id) }
        let response = try await system.logIn(
            user, ticket: form.homeTicket, request, status: 201, withTokens: form.returnsToken)
        if let invite = form.invite {
            await services.accept(invite: invite, byNew: user.id, logger: request.context.logger)
        }
        if user.email != nil { mail?.enqueue(.verification(user)) }
        return response
    }

    private func create(_ form: RegistrationForm) async throws -> User {
        try await withIdentity(of: form) { identity in
            let create = { try await system.accounts.create(form, identity: identity) }
            let isAdmitted = identity != nil && identity?.home == nil && provider?.settings.admitsAll == true
            return try await isAdmitted ? create() : gate.admit(invite: form.invite, logger: system.logger, create)
        }
    }

    private func apply(_ form: RegistrationForm, _ body: JSON, _ request: APIRequest) async throws -> APIResponse {
        var reader = BodyReader(body)
        let reason = reader.require("reason", reader.name("reason", 1...1_000)) ?? ""
        try reader.finish()
        try await withIdentity(of: form) {
            try await approvals.apply(form, reason: reason, identity: $0, from: request.context.clientAddress)
        }
        return .json(["pending": true], status: 202)
    }

    /// Runs `register` with the identity that the form's ticket proves, if it has one.
    private func withIdentity<Value>(of form: RegistrationForm, _ register: (ProviderIdentity?) async throws -> Value)
        async throws -> Value
    {
        // Spent afterwards, so that a taken name costs no second visit to the provider or the home.
        func spending(_ ticket: String, _ purpose: AccountTickets.Purpose, _ identity: ProviderIdentity) async throws
            -> Value
        {
            let value = try await register(identity)
            await system.logger.attempt("spend the ticket of a registration") {
                _ = try await system.tickets.read(ticket, purpose, spending: true)
            }
            return value
        }
        if let ticket = form.homeTicket, let homes {
            return try await spending(ticket, .registerHome, homes.identity(ofTicket: ticket))
        }
        guard let ticket = form.providerTicket, let settings = provider?.settings else {
            return try await register(nil)
        }
        let subject = try await system.tickets.read(ticket, .registerIdentity, spending: false).holder
        return try await spending(
            ticket, .registerIdentity, ProviderIdentity(issuer: settings.issuer, subject: subject))
    }

    private func logIn(_ request: APIRequest) async throws -> APIResponse {
        try system.refuseForeignOrigin(request)
        let body = try await request.json()
        let form = try LoginForm(body)
        let (user, password) = try await system.logins.identify(form, request)
        if body["return_token"] == nil, !request.isFromBrowser, !user.hasSecondFactor {
            return try await system.logInOtherClient(user, by: password, request)
        }
        return try await system.pass(password, of: user, request, withTokens: form.returnsToken)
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

    /// This is no part of the logout, because Chromium holds a response with this header for seconds.
    private func clearCache(_ request: APIRequest) throws -> APIResponse {
        try system.refuseForeignOrigin(request)
        var response = APIResponse.noContent
        if let name = HTTPField.Name("Clear-Site-Data") { response.headers[name] = "\"cache\"" }
        return response
    }

    private func sessions(_ request: APIRequest) async throws -> APIResponse {
        let logins = try await system.logins.current(of: request.caller.userID)
        return APIResponse.object { writer in
            writer.objects("user_sessions", of: logins) { login, writer in
                writer.field("id", login.id)
                writer.field("last_used_at", login.lastUsedAt)
                writer.field("client_info", login.clientInfo)
                writer.field("created_at", login.createdAt)
                writer.field("address", login.address)
                writer.field("current", login.id == request.credential?.loginID)
            }
        }
    }

    private func endSessions(_ request: APIRequest) async throws -> APIResponse {
        let list = try await request.json()["session_ids"]?.arrayValue ?? []
        guard (1...100).contains(list.count) else {
            throw APIError.form(
                ["session_ids"], code: "BASE_TYPE_BAD_LENGTH", message: "Must be between 1 and 100 in length.")
        }
        try await system.logins.logOut(list.compactMap(\.snowflakeValue), by: request.caller)
        return .noContent
    }

    private func forgetting(_ response: APIResponse) -> APIResponse {
        var response = response
        for field in system.cookies.clearing() { response.headers.append(field) }
        return response
    }
}
