import FluxCore
import FluxStore
import HTTPTypes

/// Making, listing and revoking personal tokens (docs/api/other-clients.md).
struct PersonalTokenRoutes {
    /// The most personal tokens of one person.
    static let limit = 25

    let system: AccountSystem
    let owners: any Owners

    private var store: Logins { Logins(system.database) }

    @RouteBuilder var routes: [Route] {
        Route(
            .get, "/users/@me/tokens", "List personal tokens", access: .person, response: .list(.personalToken),
            notes: """
                The oldest comes first. `last_used_at` follows requests and new gateway connections, up to five minutes
                late.
                """
        ) {
            .secret(.array(try await store.personalTokens(of: $0.caller.userID)))
        }
        Route(
            .post, "/users/@me/tokens", "Create a personal token", access: .person,
            body: .all(
                ["name": .string(1, 64), "access?": .tokenAccess, "expires_at?": .nullable(.time)], .confirmation,
                .secondFactor),
            response: .all(.personalToken, ["token": .text]), errors: [60008, 910_092],
            notes: """
                An account with a second factor also sends `code` or `passkey`. Without `expires_at`, the token does not
                expire.
                """
        ) { try await create($0) }
        Route(.delete, "/users/@me/tokens/{login}", "Revoke a personal token", access: .person, errors: [910_091]) {
            try await revoke($0)
        }
    }

    /// A token outlasts the login that made it, so making one takes all that a login takes.
    private func create(_ request: APIRequest) async throws -> APIResponse {
        let (body, caller) = (try await request.json(), try request.caller)
        var reader = BodyReader(body)
        let name = reader.require("name", reader.name("name", 1...64)) ?? ""
        let limits = readLimits(&reader)
        try reader.finish()
        let proof = try SecondFactorProof(body)
        // First, so that a full list costs no code.
        guard try await store.personalTokens(of: caller.userID).count < Self.limit else { throw APIError.tooManyTokens }
        try await system.accounts.confirmPassword(of: request, in: body)
        try await system.secondFactor.confirm(proof, of: caller.userID)
        let (id, token, now) = (try owners.mintID(), PersonalToken(), system.now())
        let isAdded = try await store.addPersonalToken(
            id, of: caller.userID, name: name, hash: token.hash, limits: limits,
            address: request.context.clientAddress.description,
            limit: Self.limit, by: caller.loginID, at: now)
        guard isAdded else { throw APIError.tooManyTokens }
        return .secret([
            "id": JSON(id), "name": .string(name), "created_at": .string(now.iso8601), "last_used_at": .null,
            "access": limits.access.name.map(JSON.string) ?? .null,
            "expires_at": limits.expiresAt.map { JSON.string($0.iso8601) } ?? .null, "token": .string(token.text),
        ])
    }

    private func readLimits(_ reader: inout BodyReader) -> TokenLimits {
        let access = TokenAccess(name: reader.string("access", length: 0...32).value)
        if access == nil {
            reader.refuse("access", code: "BASE_TYPE_CHOICES", message: "Must be one of read, chat and moderate.")
        }
        let limits = TokenLimits(access: access ?? .read, expiresAt: reader.timestamp("expires_at").value)
        if limits.hasExpired(at: system.now()) {
            reader.refuse("expires_at", code: "DATE_TIME_OUT_OF_RANGE", message: "Must be in the future.")
        }
        return limits
    }

    /// A token can leave nothing behind that acts for its account, so nothing else ends with it.
    private func revoke(_ request: APIRequest) async throws -> APIResponse {
        let (id, userID) = (try request.id("login"), try request.caller.userID)
        let tokens = try await store.personalTokens(of: userID)
        guard tokens.contains(where: { $0["id"]?.snowflakeValue == id }) else { throw APIError.unknownPersonalToken }
        try await system.logins.end([id], of: userID)
        return .noContent
    }
}

extension AccountSystem {
    /// Begins a login whose response has a token with the rights of a personal token. Discord's clients store that and never refresh it.
    func logInOtherClient(_ user: User, by password: FirstFactor, _ request: APIRequest) async throws -> APIResponse {
        var grant = try await logins.begin(for: user, by: password, request)
        let token = PersonalToken()
        try await Logins(database).setToken(hash: token.hash, of: grant.loginID)
        grant.personalToken = token.text
        return try await respond(toNew: grant, status: 200, withTokens: false)
    }
}

extension APIRequest {
    /// For a POST. Browsers add `Origin` to each, and no script can remove it. The other header is for proxies that do.
    var isFromBrowser: Bool { http.headers[.origin] != nil || http.headers[.secFetchSite] != nil }
}

extension APIError {
    /// It may be somebody else's.
    fileprivate static let unknownPersonalToken = APIError(status: 404, code: 910_091, message: "Unknown Token")
    fileprivate static let tooManyTokens = APIError(
        status: 400, code: 910_092, message: "Maximum number of personal tokens reached (\(PersonalTokenRoutes.limit))")
}
