import FluxCore
import FluxSecurity
import FluxStore
import HTTPTypes
import NIOHTTP1

/// Decides who sent a request (protocol 3.4), and whether a cookie may speak for them (10.1).
public protocol Authenticator: Sendable {
    /// The credential of a request, nil if it carries none.
    ///
    /// Throws `APIError` 401/0 for a wrong, expired or ended credential and 403/40333 for a write that a foreign origin
    /// sent with our cookies. An `Authorization` header wins over cookies.
    func authenticate(_ head: HTTPRequest, from address: ClientAddress) async throws -> Credential?

    /// The credential that `authenticate` would give without a look-up or a wait. Nil in every other case, also if it would refuse.
    func remembered(_ head: HTTPRequestHead) -> Credential?

    /// The credential of a request that carries an application's OAuth2 token, nil for any other request. Throws 401/0 for a wrong one.
    ///
    /// `authenticate` refuses these tokens, so they open only the routes that ask here.
    func authenticateBearer(_ head: HTTPRequest) async throws -> Credential?

    /// Whether a credential that `authenticate` gave for a request has been revoked since. One that has only expired is not, so
    /// that a long upload can outlast its token.
    func isRevoked(_ credential: Credential, of head: HTTPRequest) async throws -> Bool
}

extension Authenticator {
    public func remembered(_ head: HTTPRequestHead) -> Credential? { nil }

    public func authenticateBearer(_ head: HTTPRequest) async throws -> Credential? { nil }
}

/// Who sent a request, as proven by its credential.
public struct Credential: Hashable, Sendable {
    /// The user, or the bot's user.
    public let userID: UserID
    /// Whether the credential is a bot token.
    public let isBot: Bool
    /// The login that a person's token belongs to; nil for bots.
    public let loginID: LoginID?
    /// The OAuth2 token with which an application acts for the user.
    public let bearer: OAuthTokens.Access?
    /// Whether it is another client's token, which opens only the routes that have a `tokenAccess`.
    public let isPersonalToken: Bool
    var tokenLimits = TokenLimits()

    /// Makes the credential that an authenticator has verified.
    public init(
        userID: UserID, isBot: Bool, loginID: LoginID? = nil, bearer: OAuthTokens.Access? = nil,
        isPersonalToken: Bool = false
    ) {
        self.userID = userID
        self.isBot = isBot
        self.loginID = loginID
        self.bearer = bearer
        self.isPersonalToken = isPersonalToken
    }
}

/// Who may call a route at all; what they may do there is the actors' business.
public enum Access: Sendable {
    /// Anyone, without credential. One that is sent is not looked at.
    case anyone
    /// A person or a bot.
    case user
    /// A person; bots are told 403/20001.
    case person
    /// A bot; people are told 403/20002.
    case bot
    /// Only an application with an OAuth2 token, whatever its scopes.
    case bearer
    /// An application, whose id and secret the route checks itself. The body is a form.
    case client
}
