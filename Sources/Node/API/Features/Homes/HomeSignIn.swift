import FluxCommands
import FluxCore
import FluxOutgoing
import FluxSecurity
import FluxStore

/// A remote's half of signing in with a home server (docs/api/homes.md).
public struct HomeSignIn: Sendable {
    private static let avatarTimeLimit = Duration.seconds(3)

    let system: AccountSystem
    let services: Services
    let http: OutgoingHTTP
    let policy: @Sendable () -> HomePolicy
    private let gate: RegistrationGate

    /// - Parameter policy: asked at each request, as it may change.
    public init(
        system: AccountSystem, services: Services, http: OutgoingHTTP, gate: RegistrationGate,
        policy: @escaping @Sendable () -> HomePolicy
    ) {
        (self.system, self.services, self.http, self.gate, self.policy) = (system, services, http, gate, policy)
    }

    var tokens: HomeTokens { HomeTokens(system.database) }
    var signIns: HomeLogins { HomeLogins(system.database) }

    @RouteBuilder var routes: [Route] {
        Route(
            .post, "/auth/home/start", "Start a sign-in with a home server", access: .anyone, limit: .login,
            body: ["home": .string(1, 2048)], response: ["url": .text, "home": .text], errors: [910_120, 910_121],
            notes: """
                `home` is a host name, `name@host`, or an address that leads to the home. Anything else gets the form
                error HOME_INVALID, and a server that goes by another name HOME_MISNAMED. A cookie ties the flow to the
                browser for 10 minutes.
                """
        ) { request in
            try system.refuseForeignOrigin(request)
            return start(HomeFlow(to: try await findHome(in: request.json(limit: 16 << 10)), .signIn))
        }
        Route(
            .post, "/auth/home/finish", "Finish a sign-in with a home server", access: .anyone, limit: .login,
            body: ["code": .text, "state": .text, "iss": .text, "return_token?": .bool],
            response: .either(
                .session, .secondFactorNeeded, ["home_ticket": .text, "username": .text, "name": .text],
                ["linked": .bool], ["confirmed": .bool]), errors: [50014, 60003, 910_120, 910_121, 910_126],
            notes: """
                A new person gets a `home_ticket` for registering, which copies their avatar once. Another account's
                identity gets 409.
                """
        ) { request in
            try system.refuseForeignOrigin(request)
            return try await finish(request)
        }
        Route(
            .post, "/users/@me/home/link", "Link a home server", access: .person,
            body: .all(.confirmation, ["home": .string(1, 2048)]), response: ["url": .text, "home": .text],
            errors: [910_120, 910_121],
            notes: """
                It begins a visit to the home, like a sign-in. Another home, or another account there, replaces the
                former one and ends the other logins.
                """
        ) { request in
            let body = try await request.json()
            try await system.accounts.confirmPassword(of: request, in: body)
            let home = try await findHome(in: body)
            let caller = try request.caller
            let ticket = try await system.tickets.issue(
                .linkHome, to: caller.userID.description, detail: caller.loginID?.description)
            return start(HomeFlow(to: home, .link(ticket: ticket)))
        }
        Route(
            .post, "/users/@me/home/confirm", "Confirm the login through the home server", access: .person,
            limit: .login,
            response: ["url": .text, "home": .text], errors: [910_120, 910_121],
            notes: "It begins a visit to the home, like a sign-in. The login is then confirmed for ten minutes."
        ) { request in
            let caller = try request.caller
            guard let origin = try await tokens.home(of: caller.userID)?.origin else { throw APIError.noHome }
            let home = try await verify(OtherServer(origin: origin))
            let ticket = try await system.tickets.issue(
                .confirmHome, to: caller.userID.description, detail: caller.loginID?.description)
            return start(HomeFlow(to: home, .confirm(ticket: ticket)))
        }
        Route(
            .post, "/users/@me/home/unlink", "Unlink the home server", access: .person, body: .confirmation,
            notes: "The home's token and the account's other logins end. An account without a password gets 409."
        ) {
            try await system.unlink(home: true, $0)
            await services.announceRemotes(to: try $0.caller.userID)
            return .noContent
        }
    }

    /// The identity that a `home_ticket` proves, while its home is still admitted.
    func identity(ofTicket ticket: String) async throws -> ProviderIdentity {
        let holder = try await system.tickets.read(ticket, .registerHome, spending: false).holder.split(separator: " ")
        guard holder.count == 2, policy().admits(String(holder[0])) else { throw APIError.homeRefused }
        return ProviderIdentity(home: String(holder[0]), subject: String(holder[1]))
    }

    /// Copies the avatar of an account that logs in for the first time. The login does not depend on it.
    func copyAvatar(to userID: UserID) async {
        do {
            guard let address = try await tokens.takeAvatar(of: userID).flatMap(WebAddress.init) else { return }
            let picture = try await http.download(address, timeLimit: Self.avatarTimeLimit) { _ in
                .whole(atMost: ImageStore.limit)
            }
            let hash = try await services.images.keep(picture.body, field: "avatar")
            let command = UserCommand(
                caller: Caller(userID: userID, isBot: false), operation: .updateProfile, body: ["avatar": .string(hash)]
            )
            _ = try await services.owners.perform(command)
        } catch { system.logger.info("an avatar was not copied from its home server: \(error)") }
    }

    private func start(_ flow: HomeFlow) -> APIResponse {
        var response = APIResponse.secret([
            "url": .string(flow.authorizationURL(client: system.origin)), "home": .string(flow.home.origin),
        ])
        response.headers.append(system.cookies.homeFlow(flow.secrets.cookie, state: flow.secrets.state))
        return response
    }

    private func finish(_ request: APIRequest) async throws -> APIResponse {
        var form = FormReader(try await request.json(limit: 16 << 10))
        let (code, state, issuer) = (form.required("code"), form.required("state"), form.required("iss"))
        let returnsToken = form.flag("return_token")
        try form.check()
        // Another issuer means that the named home has sent the browser on, to get that server's code (RFC 9700, 4.4).
        guard let cookie = system.cookies.homeFlow(in: request.http.headers, state: state),
            let flow = HomeFlow(cookie: cookie, own: system.origin),
            ConstantTime.equal(flow.secrets.state.utf8, state.utf8), issuer == flow.home.origin
        else { throw APIError.badTicket }
        guard policy().admits(issuer) else { throw APIError.homeRefused }
        let visit = try await redeem(code, of: flow)
        var response =
            switch flow.purpose {
            case .signIn: try await signIn(visit, request, withTokens: returnsToken)
            case .link(let ticket): try await link(visit, ticket: ticket)
            case .confirm(let ticket): try await confirm(visit, ticket: ticket)
            }
        response.headers.append(system.cookies.homeFlow(nil, state: state))
        return response
    }

    /// A code that the home has redeemed.
    struct Visit {
        let account: HomeAccount
        /// Nil unless the home has kept the token for counts.
        let countsHash: [UInt8]?
        /// Names this sign-in. It is also the ticket of one that needs no further step.
        let token: OAuthToken
    }

    private func redeem(_ code: String, of flow: HomeFlow) async throws -> Visit {
        let (counts, token, origin) = (OAuthToken(), OAuthToken(), flow.home.origin)
        try await signIns.begin(token.text, hash: token.hash, at: origin)
        let body: JSON = [
            "client_id": .string(system.origin.text), "code": .string(code),
            "code_verifier": .string(flow.secrets.verifier),
            "counts_token": .string(counts.text), "login_token": .string(token.text),
        ]
        guard let answer = try await ask(flow.home, "/oauth2/remote/token", body),
            let account = HomeAccount(answer, at: origin)
        else { throw APIError.homeFailed }
        if !account.sharesLogout { try await signIns.remove([token.hash]) }
        let hash = account.sharesCounts ? counts.hash : nil
        // The home has given up its former token, and would drop the new one if a refused sign-in left it unknown.
        try await tokens.propose(hash, of: account.identity, ticket: token.hash, proof: account.countsProof)
        return Visit(account: account, countsHash: hash, token: token)
    }

    private func signIn(_ visit: Visit, _ request: APIRequest, withTokens: Bool) async throws -> APIResponse {
        let (account, identity) = (visit.account, visit.account.identity)
        guard let user = try await system.user(with: identity, under: gate) else {
            try await tokens.offer(visit.countsHash, of: identity, avatar: account.avatarURL)
            let ticket = try await system.tickets.issue(.registerHome, to: "\(identity.home ?? "") \(identity.subject)")
            try await signIns.setTicket(Digest.sha256(ticket.utf8), of: visit.token.hash)
            return .secret([
                "home_ticket": .string(ticket), "username": .string(account.username), "name": .string(account.name),
            ])
        }
        try await requireSecondFactorOfAdministrator(user)
        await copyAvatar(to: user.id)
        guard user.hasSecondFactor else {
            let response = try await system.logIn(
                user, by: .identity(identity), ticket: visit.token.text, request, withTokens: withTokens)
            try await tokens.confirm(ticket: visit.token.hash)
            return response
        }
        let ticket = try await system.tickets.issue(.secondFactor, to: user.id.description)
        try await tokens.propose(visit.countsHash, of: identity, ticket: Digest.sha256(ticket.utf8))
        try await signIns.setTicket(Digest.sha256(ticket.utf8), of: visit.token.hash)
        return try await system.askForSecondFactor(of: user, ticket: ticket)
    }

    /// Or else the home's operator could administer this server.
    func requireSecondFactorOfAdministrator(_ user: User) async throws {
        guard !user.hasSecondFactor, try await AdministeredUsers(system.database).administrators().contains(user.id)
        else { return }
        throw APIError.administratorNeedsSecondFactor
    }

}

extension APIError {
    static let noHome = APIError(status: 404, code: 0, message: "This account has no home server.")
    static let otherHomeAccount = APIError(
        status: 409, code: 910_126, message: "Another account is logged in at the home server.")
    static let homeRefused = APIError(
        status: 403, code: 910_120, message: "This server does not take accounts of that server.")
    static let homeFailed = APIError(
        status: 424, code: 910_121,
        message: "That server did not answer, refused the sign-in, or is no Flux server of a recent version.")
    static let administratorNeedsSecondFactor = APIError(
        status: 403, code: 60003,
        message: "An administrator whose account has a home server needs a passkey or an authenticator app here.")
}
