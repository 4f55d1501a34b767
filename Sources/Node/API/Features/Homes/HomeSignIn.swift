import FluxCommands
import FluxCore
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

    @RouteBuilder var routes: [Route] {
        Route(
            .post, "/auth/home/start", "Start a sign-in with a home server", access: .anyone, limit: .login,
            body: ["home": .string(1, 2048)], response: ["url": .text, "home": .text]
        ) { request in
            try system.refuseForeignOrigin(request)
            return start(HomeFlow(to: try await findHome(in: request.json(limit: 16 << 10)), linkTicket: nil))
        }
        Route(
            .post, "/auth/home/finish", "Finish a sign-in with a home server", access: .anyone, limit: .login,
            body: ["code": .text, "state": .text, "iss": .text, "return_token?": .bool],
            response: .either(
                .session, .secondFactorNeeded, ["home_ticket": .text, "username": .text, "name": .text],
                ["linked": .bool])
        ) { request in
            try system.refuseForeignOrigin(request)
            var response = try await finish(request)
            response.headers.append(system.cookies.homeFlow(nil))
            return response
        }
        Route(
            .post, "/users/@me/home/link", "Link a home server", access: .person,
            body: .all(.confirmation, ["home": .string(1, 2048)]), response: ["url": .text, "home": .text]
        ) { request in
            let body = try await request.json()
            try await system.accounts.confirmPassword(of: request, in: body)
            let home = try await findHome(in: body)
            let caller = try request.caller
            let ticket = try await system.tickets.issue(
                .linkHome, to: caller.userID.description, detail: caller.loginID?.description)
            return start(HomeFlow(to: home, linkTicket: ticket))
        }
        Route(.post, "/users/@me/home/unlink", "Unlink the home server", access: .person, body: .confirmation) {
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

    /// Asks the server for its name first, so that a typing mistake gets a message instead of a stranger's page.
    private func findHome(in body: JSON) async throws -> OtherServer {
        guard policy().isEnabled else { throw APIError.homeRefused }
        guard let home = OtherServer(named: try FormReader.only("home", of: body), from: system.origin) else {
            throw APIError.form(
                ["home"], code: "HOME_INVALID", message: "Must be another server's address, such as chat.example.org.")
        }
        guard policy().admits(home.origin) else { throw APIError.homeRefused }
        let name = try await ask(home, "/auth/methods")["origin"]?.stringValue
        guard let named = name.flatMap({ OtherServer(named: $0, from: system.origin) }) else {
            throw APIError.homeFailed
        }
        guard named.origin == home.origin else {
            throw APIError.form(["home"], code: "HOME_MISNAMED", message: "That server's address is \(named.origin).")
        }
        return home
    }

    private func start(_ flow: HomeFlow) -> APIResponse {
        var response = APIResponse.secret([
            "url": .string(flow.authorizationURL(client: system.origin)), "home": .string(flow.home.origin),
        ])
        response.headers.append(system.cookies.homeFlow(flow.secrets.cookie))
        return response
    }

    private func finish(_ request: APIRequest) async throws -> APIResponse {
        var form = FormReader(try await request.json(limit: 16 << 10))
        let (code, state, issuer) = (form.required("code"), form.required("state"), form.required("iss"))
        let returnsToken = form.flag("return_token")
        try form.check()
        // Another issuer means that the named home has sent the browser on, to get that server's code (RFC 9700, 4.4).
        guard let cookie = system.cookies.homeFlow(in: request.http.headers),
            let flow = HomeFlow(cookie: cookie, own: system.origin),
            ConstantTime.equal(flow.secrets.state.utf8, state.utf8), issuer == flow.home.origin
        else { throw APIError.badTicket }
        guard policy().admits(issuer) else { throw APIError.homeRefused }
        let token = OAuthToken()
        let body: JSON = [
            "client_id": .string(system.origin.text), "code": .string(code),
            "code_verifier": .string(flow.secrets.verifier), "counts_token": .string(token.text),
        ]
        guard let account = HomeAccount(try await ask(flow.home, "/oauth2/remote/token", body), at: issuer) else {
            throw APIError.homeFailed
        }
        let (identity, hash) = (account.identity, account.sharesCounts ? token.hash : nil)
        // The home has given up its former token, and would drop the new one if a refused sign-in left it unknown.
        let proposal = OAuthToken().hash
        try await tokens.propose(hash, of: identity, ticket: proposal)
        if let ticket = flow.linkTicket { return try await link(identity, hash: hash, ticket: ticket) }
        if let user = try await system.user(with: identity, under: gate) {
            try await requireSecondFactorOfAdministrator(user)
            await copyAvatar(to: user.id)
            guard user.hasSecondFactor else {
                let response = try await system.logIn(user, by: .identity(identity), request, withTokens: returnsToken)
                try await tokens.confirm(ticket: proposal)
                return response
            }
            let ticket = try await system.tickets.issue(.secondFactor, to: user.id.description)
            try await tokens.propose(hash, of: identity, ticket: Digest.sha256(ticket.utf8))
            return try await system.askForSecondFactor(of: user, ticket: ticket)
        }
        try await tokens.offer(hash, of: identity, avatar: account.avatarURL)
        let ticket = try await system.tickets.issue(.registerHome, to: "\(issuer) \(identity.subject)")
        return .secret([
            "home_ticket": .string(ticket), "username": .string(account.username), "name": .string(account.name),
        ])
    }

    private func link(_ identity: ProviderIdentity, hash: [UInt8]?, ticket: String) async throws -> APIResponse {
        let asked = try await system.tickets.read(ticket, .linkHome, spending: true)
        guard let id = Snowflake(asked.holder), let user = try await services.directory.user(id) else {
            throw APIError.badTicket
        }
        try await requireSecondFactorOfAdministrator(user)
        let (former, login) = (try await tokens.home(of: id), Snowflake(asked.detail))
        // Another account at the same home is a replacement too: the former one may have been stolen.
        let isSameAccount = try await system.methods.user(with: identity)?.id == id
        // Only the home says that the person has consented, and a second factor means that its word is not enough.
        let wasShared = isSameAccount ? former?.isShared : nil
        let isShared = hash != nil && (wasShared ?? !user.hasSecondFactor)
        let link = HomeTokens.linking(identity, to: id, by: login, hash: hash, isShared: isShared)
        do {
            if former != nil, !isSameAccount, let login {
                try await system.logins.revoke(.homeLockout(keeping: login), of: id, with: link)
            } else {
                try await system.database.transaction(link)
            }
        } catch StoreError.constraint("identities_pkey", _) {
            throw APIError.identityTaken
        }
        await services.announceRemotes(to: user.id)
        return .secret(["linked": true])
    }

    /// Or else the home's operator could administer this server.
    private func requireSecondFactorOfAdministrator(_ user: User) async throws {
        guard !user.hasSecondFactor, try await AdministeredUsers(system.database).administrators().contains(user.id)
        else { return }
        throw APIError.administratorNeedsSecondFactor
    }

    /// The reason stays in the log, because it would tell a stranger what lies behind this server's firewall.
    private func ask(_ home: OtherServer, _ path: String, _ body: JSON? = nil) async throws(APIError) -> JSON {
        do {
            if let answer = try await home.call(path, body, over: http) { return answer }
        } catch { system.logger.info("a home server failed: \(error)", metadata: ["home": "\(home.origin)"]) }
        throw .homeFailed
    }
}

extension APIError {
    static let homeRefused = APIError(
        status: 403, code: 910_120, message: "This server does not take accounts of that server.")
    static let homeFailed = APIError(
        status: 424, code: 910_121,
        message: "That server did not answer, refused the sign-in, or is no Flux server of a recent version.")
    static let administratorNeedsSecondFactor = APIError(
        status: 403, code: 60003,
        message: "An administrator whose account has a home server needs a passkey or an authenticator app here.")
}
