import FluxCommands
import FluxCore
import FluxSecurity
import FluxStore
import HTTPTypes
import NIOHTTP1

/// Finds out who sends a request or opens a gateway session: a bot by its token, a person by an access token or a
/// personal token.
public struct AccountAuthenticator: Authenticator {
    let tokens: AccessTokens
    let personalTokens: PersonalTokenCache
    let ended: EndedLogins
    let bots: BotCredentials
    let oauth: OAuthTokens
    let origin: PublicOrigin

    public func authenticate(_ head: HTTPRequest, from address: ClientAddress) async throws -> Credential? {
        let fields = head.headerFields
        if let header = fields[.authorization] {
            guard let credential = try await credential(ofHeader: header) else { throw APIError.unauthorized }
            return credential
        }
        guard let cookie = SessionCookies.accessToken(in: fields) else { return nil }
        guard let credential = try await self.credential(Token(person: cookie)) else { throw APIError.unauthorized }
        let isWrite = head.method != .get && head.method != .head
        if isWrite, !origin.allowsWrite(head) { throw APIError.crossOrigin }
        return credential
    }

    public func remembered(_ head: HTTPRequestHead) -> Credential? {
        guard ended.isCurrent else { return nil }
        if let header = head.headers.joined("authorization") { return Token(header: header).flatMap(remembered) }
        guard let cookie = SessionCookies.accessToken(in: head.headers["cookie"]),
            head.method == .GET || origin.allowsWrite(head)
        else { return nil }
        return remembered(Token(person: cookie))
    }

    public func authenticateBearer(_ head: HTTPRequest) async throws -> Credential? {
        guard let token = Self.oauthToken(in: head) else { return nil }
        guard let access = try await oauth.access(token.hash) else { throw APIError.unauthorized }
        return Credential(userID: access.userID, isBot: false, bearer: access)
    }

    public func isRevoked(_ credential: Credential, of head: HTTPRequest) async throws -> Bool {
        if credential.bearer != nil, let token = Self.oauthToken(in: head) {
            return try await oauth.access(token.hash) == nil
        }
        try await ended.waitUntilCurrent()
        if let loginID = credential.loginID { return ended.contains(loginID) || personalTokens.hasExpired(credential) }
        return try await self.credential(ofHeader: head.headerFields[.authorization] ?? "") == nil
    }

    /// Who a token in IDENTIFY or RESUME belongs to; nil where it is not valid, which closes the connection with 4004.
    ///
    /// The cookie of an upgrade request comes here as its value, after the gateway has looked at the origin.
    public func identity(forToken token: String) async throws -> GatewayIdentity? {
        let bare = Self.split(token) == nil ? BotToken(parsing: token).map(Token.bot) : nil
        guard let token = bare ?? Token(header: token), let credential = try await credential(token) else { return nil }
        var identity = GatewayIdentity(userID: credential.userID, isBot: credential.isBot, loginID: credential.loginID)
        identity.tokenLimits = credential.tokenLimits
        return identity
    }

    /// A token as it was sent, before any check.
    private enum Token {
        case bot(BotToken)
        case personal(PersonalToken)
        case access(String)

        init(person text: String) { self = PersonalToken(text).map(Token.personal) ?? .access(text) }

        init?(header: String) {
            let (scheme, text) = AccountAuthenticator.split(header) ?? ("bearer", header)
            if scheme == "bearer" {
                self.init(person: text)
            } else if scheme == "bot", let bot = BotToken(parsing: text) {
                self = .bot(bot)
            } else {
                return nil
            }
        }
    }

    private func credential(ofHeader header: String) async throws -> Credential? {
        guard let token = Token(header: header) else { return nil }
        return try await credential(token)
    }

    private func credential(_ token: Token) async throws -> Credential? {
        try await ended.waitUntilCurrent()
        return switch token {
        case .bot(let bot): try await bots.isValid(bot) ? Credential(userID: bot.botID, isBot: true) : nil
        case .personal(let personal): unlessEnded(try await personalTokens.credential(of: personal))
        case .access(let text): unlessEnded(try await tokens.verify(text).map(Credential.init))
        }
    }

    private func remembered(_ token: Token) -> Credential? {
        switch token {
        case .bot(let bot): bots.remembers(bot) ? Credential(userID: bot.botID, isBot: true) : nil
        case .personal(let personal): unlessEnded(personalTokens.remembered(personal))
        case .access(let text): unlessEnded(tokens.remembered(text).map(Credential.init))
        }
    }

    private func unlessEnded(_ credential: Credential?) -> Credential? {
        guard let loginID = credential?.loginID, !ended.contains(loginID) else { return nil }
        return credential
    }

    /// Nil for a person's own token, which may have the same scheme.
    private static func oauthToken(in head: HTTPRequest) -> OAuthToken? {
        guard let (scheme, text) = head.headerFields[.authorization].flatMap(split), scheme == "bearer" else {
            return nil
        }
        return OAuthToken(text)
    }

    /// Scheme, in lower case, and token of `Scheme token`; nil without a space.
    private static func split(_ text: String) -> (scheme: String, token: String)? {
        guard let space = text.utf8.firstIndex(of: UInt8(ascii: " ")) else { return nil }
        let token = text[space...].drop { $0 == " " }
        return (text[..<space].lowercased(), String(token))
    }
}

extension Credential {
    fileprivate init(_ claims: AccessClaims) { self.init(userID: claims.userID, isBot: false, loginID: claims.loginID) }
}
