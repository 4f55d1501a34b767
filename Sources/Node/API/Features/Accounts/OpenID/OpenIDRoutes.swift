import FluxCommands
import FluxCore
import FluxSecurity
import FluxStore

/// Signing in through the OpenID provider, and linking an account to it.
///
/// An identity is never matched by e-mail address, because a provider may let people choose theirs.
struct OpenIDRoutes {
    let system: AccountSystem
    let gate: RegistrationGate
    let configured: OpenIDProvider?

    @RouteBuilder var routes: [Route] {
        Route(
            .post, "/auth/oidc/start", "Start an OpenID sign-in", access: .anyone, limit: .login,
            response: ["url": .text], notes: "A cookie ties the flow to the browser for 10 minutes."
        ) { request in
            try system.refuseForeignOrigin(request)
            return try await start(.signIn())
        }
        Route(
            .post, "/auth/oidc/finish", "Finish an OpenID sign-in", access: .anyone, limit: .login,
            body: ["code": .text, "state": .text, "return_token?": .bool],
            response: .either(.session, .secondFactorNeeded, ["oidc_ticket": .text, "name": .text], ["linked": .bool]),
            errors: [50014],
            notes: "A new person gets an `oidc_ticket` for registering. Another account's identity gets 409."
        ) { request in
            try system.refuseForeignOrigin(request)
            var response = try await finish(request)
            response.headers.append(system.cookies.providerFlow(nil))
            return response
        }
        Route(
            .post, "/users/@me/oidc/link", "Link an OpenID identity", access: .person, body: .confirmation,
            response: ["url": .text]
        ) { request in
            try await system.accounts.confirmPassword(of: request, in: request.json())
            let caller = try request.caller
            let ticket = try await system.tickets.issue(
                .linkIdentity, to: caller.userID.description, detail: caller.loginID?.description)
            return try await start(.link(ticket: ticket))
        }
        Route(
            .post, "/users/@me/oidc/unlink", "Unlink the OpenID identity", access: .person, body: .confirmation,
            notes: "An account without a password gets 409."
        ) { request in
            try await system.unlink(home: false, request)
            return .noContent
        }
    }

    private func start(_ flow: OpenIDFlow) async throws -> APIResponse {
        var response = APIResponse.secret(["url": .string(try await ask { try await $0.authorizationURL(for: flow) })])
        response.headers.append(system.cookies.providerFlow(flow.cookie))
        return response
    }

    private func finish(_ request: APIRequest) async throws -> APIResponse {
        var form = FormReader(try await request.json(limit: 16 << 10))
        let (code, state, returnsToken) = (form.required("code"), form.required("state"), form.flag("return_token"))
        try form.check()
        guard let flow = SessionCookies.providerFlow(in: request.http.headers).map(OpenIDFlow.init),
            ConstantTime.equal(flow.state.utf8, state.utf8)
        else { throw APIError.badTicket }
        let (issuer, token) = try await ask {
            ($0.settings.issuer, try await $0.redeem(code, of: flow, at: system.now()))
        }
        let identity = ProviderIdentity(issuer: issuer, subject: token.subject)
        if let ticket = flow.linkTicket { return try await link(identity, ticket: ticket) }
        if let user = try await system.user(with: identity, under: gate) {
            return try await system.pass(.identity(identity), of: user, request, withTokens: returnsToken)
        }
        let ticket = try await system.tickets.issue(.registerIdentity, to: token.subject)
        return .secret(["oidc_ticket": .string(ticket), "name": .string(token.name)])
    }

    private func link(_ identity: ProviderIdentity, ticket: String) async throws -> APIResponse {
        let asked = try await system.tickets.read(ticket, .linkIdentity, spending: true)
        guard let id = Snowflake(asked.holder), let login = Snowflake(asked.detail) else { throw APIError.badTicket }
        let former = try await system.methods.summary(of: id).identities.first { $0.issuer == identity.issuer }
        let link = SignInMethods.linking(identity, to: id, by: login)
        do {
            if let former, former != identity {
                // It may have been stolen.
                try await system.logins.revoke(.passwordChange(keeping: login), of: id, with: link)
            } else {
                try await system.database.transaction(link)
            }
        } catch StoreError.constraint("identities_pkey", _) {
            throw APIError.identityTaken
        }
        return .secret(["linked": true])
    }

    private func ask<Value>(_ question: (OpenIDProvider) async throws -> Value) async throws -> Value {
        guard let configured else { throw APIError.noProvider }
        do { return try await question(configured) } catch let failure as OpenIDFailure {
            system.logger.warning("a sign-in at the OpenID provider failed: \(failure)")
            throw APIError.providerFailed
        }
    }
}

extension APIError {
    static let noProvider = APIError(status: 404, code: 0, message: "This server has no sign-in provider.")
    static let providerFailed = APIError(
        status: 424, code: 0, message: "The sign-in provider refused or did not answer. Start again.")
    static let identityTaken = APIError(status: 409, code: 0, message: "This identity belongs to another account.")
    static let lastWayIn = APIError(status: 409, code: 0, message: "Set a password first, or you could not log in.")
}
