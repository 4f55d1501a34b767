import FluxCore
import FluxOutgoing
import FluxSecurity
import FluxStore

/// A home's routes: the consent to a sign-in elsewhere, its code, and the person's list of remotes (docs/api/homes.md).
struct RemoteRoutes: Sendable {
    let system: AccountSystem
    let services: Services
    let http: OutgoingHTTP
    /// Nil if the image proxy is off.
    let signer: ProxySigner?

    private var remotes: Remotes { Remotes(system.database) }
    private var signIns: RemoteLogins { RemoteLogins(system.database) }

    private static let link: Schema = [
        "response_type": .choice("code"), "client_id": .text, "state": .text, "code_challenge": .text,
        "code_challenge_method": .choice("S256"),
    ]
    private static let remote: Schema = [
        "id": .id, "origin": .text, "authorized_at": .time,
        "state": .choice("ok", "checking", "unreachable", "refused", "off"), "direct_mentions": .integer,
        "reason": .nullable(.choice("no_account", "pending_approval")), "former_home": .nullable(.text),
        "shares_logout": .bool, "shares_unread": .bool,
        "guilds": .list(["id": .id, "name": .text, "icon_url": .nullable(.text), "unread": .bool, "mentions": .integer]
        ),
    ]

    @RouteBuilder var routes: [Route] {
        Route(
            .get, "/oauth2/remote/authorize", "Describe a sign-in to another server", access: .person, query: Self.link,
            response: ["origin": .text, "authorized": .bool, "counts": .bool],
            notes: """
                `authorized` says that the person has consented before, and `counts` what they chose then. A wrong link
                gets 50035, never a redirect.
                """
        ) { request in
            let origin = try read(request).origin
            let consent = try await remotes.consent(of: request.caller.userID, to: origin)
            return .json([
                "origin": .string(origin), "authorized": .bool(consent != nil), "counts": .bool(consent ?? false),
            ])
        }
        Route(
            .post, "/oauth2/remote/authorize", "Sign in to another server", access: .person, limit: .guildChange,
            query: Self.link, body: ["authorize": .bool, "counts?": .bool], response: ["location": .text],
            errors: [910_122, 910_125],
            notes: """
                It returns where the browser goes next. Unless `counts` is true, the home forgets any earlier token.
                """
        ) { .secret(["location": .string(try await answer($0))]) }
        // Without a rate limit, because anybody can make a remote try wrong codes, and would then shut its people out.
        Route(
            .post, "/oauth2/remote/token", "Redeem the code of a sign-in", access: .anyone,
            body: [
                "client_id": .text, "code": .text, "code_verifier": .text, "counts_token": .string(43, 43),
                "login_token?": .string(43, 43),
            ],
            response: [
                "id": .id, "username": .text, "global_name": .nullable(.text), "avatar": .nullable(.text),
                "counts": .bool, "counts_proof": .nullable(.text), "logout": .bool,
            ], errors: [50014], notes: "The remote calls it. `logout` says that the home has stored `login_token`."
        ) { try await redeem($0) }
        Route(
            .get, "/users/@me/remotes", "List other servers", access: .person, query: ["refresh?": .bool],
            response: ["home": .nullable(["origin": .text, "shares_counts": .bool]), "remotes": .list(Self.remote)],
            notes: """
                It returns what the home knows, without waiting. `refresh=true` makes it ask the reachable remotes soon,
                at most every 5 s.
                """
        ) { try await list($0) }
        Route(
            .delete, "/users/@me/remotes/{remote}", "Remove another server", access: .person,
            notes: "It withdraws the consent, and both servers forget the token. The account on the remote stays."
        ) { try await remove($0) }
    }

    private func read(_ request: APIRequest) throws(APIError) -> RemoteRequest {
        try RemoteRequest(query: request.http.uri.query ?? "", own: system.origin)
    }

    /// Returns where the browser goes next.
    private func answer(_ request: APIRequest) async throws -> String {
        var body = BodyReader(try await request.json())
        let (isAllowed, showsCounts) = (body.require("authorize", body.bool("authorize")), body.bool("counts").value)
        try body.finish()
        let (asked, caller, code) = (try read(request), try request.caller, OAuthToken())
        guard isAllowed == true else { return asked.location("error", "access_denied", issuer: system.origin) }
        guard try await signIns.hasRoom(for: asked.origin, of: caller.userID) else { throw APIError.tooManySignIns }
        guard
            try await remotes.authorize(
                asked.origin, as: services.owners.mintID(), for: caller.userID, by: caller.loginID,
                showsCounts: showsCounts ?? false, codeHash: code.hash, challenge: asked.challenge)
        else { throw APIError.tooManyRemotes }
        await services.announceRemotes(to: caller.userID)
        return asked.location("code", code.text, issuer: system.origin)
    }

    private func redeem(_ request: APIRequest) async throws -> APIResponse {
        var form = FormReader(try await request.json(limit: 16 << 10))
        let (origin, verifier) = (form.required("client_id"), form.required("code_verifier"))
        let (code, token) = (OAuthToken(form.required("code")), OAuthToken(form.required("counts_token")))
        let loginToken = form.optional("login_token") { text, complain in
            if OAuthToken(text) == nil { complain("BASE_TYPE_INVALID", "Must be 43 characters of base64url.") }
            return text
        }.flatMap { OAuthToken($0) }
        try form.check()
        let challenge = Base64URL.encode(Digest.sha256(verifier.utf8))
        guard let code, let token,
            let consent = try await remotes.redeem(code.hash, origin: origin, challenge: challenge, token: token.text),
            let user = try await services.directory.user(consent.userID)
        else { throw APIError.badTicket }
        if let loginToken, let login = consent.login {
            guard try await signIns.add(loginToken.text, hash: loginToken.hash, at: origin, by: login) else {
                throw APIError.badTicket
            }
        }
        let proof = consent.formerToken.map { Base64URL.encode(Digest.sha256(Digest.sha256($0.utf8) + token.hash)) }
        await services.announceRemotes(to: user.id)
        return .secret([
            "id": .string(user.id.description), "username": .string(user.username),
            "global_name": user.globalName.map(JSON.string) ?? .null, "avatar": user.avatar.map(JSON.string) ?? .null,
            "counts": .bool(consent.showsCounts), "counts_proof": proof.map(JSON.string) ?? .null,
            "logout": .bool(loginToken != nil && consent.login != nil),
        ])
    }

    private func list(_ request: APIRequest) async throws -> APIResponse {
        let (userID, atOnce) = (try request.caller.userID, try request.query.flag("refresh") ?? false)
        var all = try await remotes.list(of: userID)
        if !all.isEmpty {
            try await remotes.keepFresh(of: userID, atOnce: atOnce)
            all = try await remotes.list(of: userID)
        }
        let home = try await HomeTokens(system.database).home(of: userID)
        return .secret([
            "home": home.map { ["origin": .string($0.origin), "shares_counts": .bool($0.isShared)] } ?? .null,
            "remotes": .array(all.map(shown)),
        ])
    }

    private func shown(_ remote: Remotes.Remote) -> JSON {
        let counts = remote.summary
        let formerHome = counts.home == system.origin.text ? nil : counts.home
        let isFresh = remote.state == .ok
        let guilds = counts.guilds.map { guild -> JSON in
            let icon = guild.icon.flatMap { signer?.path(of: "\(remote.origin)/icons/\(guild.id)/\($0).png?size=128") }
            return [
                "id": .string(guild.id.description), "name": .string(guild.name),
                "icon_url": icon.map(JSON.string) ?? .null, "unread": .bool(isFresh && guild.isUnread),
                "mentions": JSON(isFresh ? guild.mentions : 0),
            ]
        }
        return [
            "id": .string(remote.id.description), "origin": .string(remote.origin),
            "authorized_at": .string(remote.createdAt.iso8601), "state": .string(remote.state.rawValue),
            "direct_mentions": JSON(isFresh ? counts.directMentions : 0), "guilds": .array(guilds),
            "reason": counts.reason.map { .string($0.rawValue) } ?? .null,
            "former_home": formerHome.map(JSON.string) ?? .null,
            "shares_logout": .bool(remote.sharesLogout), "shares_unread": .bool(remote.sharesUnread),
        ]
    }

    private func remove(_ request: APIRequest) async throws -> APIResponse {
        let userID = try request.caller.userID
        guard let (origin, token) = try await remotes.remove(request.id("remote"), of: userID) else {
            throw APIError.notFound
        }
        await services.announceRemotes(to: userID)
        // If the remote does not answer, it keeps the hash of a token that nobody has.
        if let token {
            _ = try? await OtherServer(origin: origin).call(
                "/auth/home/revoke", ["token": .string(token)], over: http, timeLimit: .seconds(1))
        }
        return .noContent
    }
}

extension Services {
    /// Tells a person's sessions that `GET /users/@me/remotes` has changed. False if that failed.
    @discardableResult
    func announceRemotes(to userID: UserID) async -> Bool {
        await announce(.userRemotesUpdate, [:], to: userID)
    }
}

extension APIError {
    static let tooManySignIns = APIError(
        status: 400, code: 910_125,
        message:
            "You have made \(RemoteLogins.perPerson) sign-ins to other servers, or signed in to \(RemoteLogins.serversPerPerson) of them. "
            + "They count until 30 days after you log out.")
    static let tooManyRemotes = APIError(
        status: 400, code: 910_122,
        message: "You have signed in to \(Remotes.perPerson) other servers already. Remove one first.")
}
