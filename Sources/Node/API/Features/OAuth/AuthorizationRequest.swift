import FluxCore
import FluxOutgoing
import FluxSecurity

/// The query of an application's link, checked against that application (RFC 6749, 4.1.1).
struct AuthorizationRequest {
    static let stateLimit = 2_048

    /// One of the application's redirects. Nil for a link that only adds the bot.
    private(set) var redirectURI: String?
    private(set) var namesRedirect = false
    private(set) var wantsCode = false
    private(set) var scopes: Set<OAuthScope> = []
    private(set) var state: String?
    private(set) var challenge: String?
    /// What is wrong with a request whose redirect is right. The application is told so.
    private(set) var error: OAuthError?

    /// Throws 400/50035 where the browser must not be redirected (RFC 6749, 4.1.2.1).
    init(_ parameters: OAuthParameters, for application: Application) throws(APIError) {
        do throws(OAuthError) {
            if let named = try parameters.optional("redirect_uri") {
                namesRedirect = true
                redirectURI = application.redirectURIs.first(where: named.hasSameBytes)
            }
        } catch { throw Self.unknownRedirect }
        wantsCode = parameters.has("response_type")
        do throws(OAuthError) { try read(parameters, isPublicClient: application.isPublicClient) } catch {
            self.error = error
        }
        // As at Discord.
        if wantsCode, !namesRedirect { redirectURI = application.redirectURIs.first }
        guard redirectURI == nil else { return }
        if wantsCode || namesRedirect { throw Self.unknownRedirect }
        if let error {
            throw .form([], code: error.kind.rawValue.uppercased(), message: error.description)
        }
    }

    private static let unknownRedirect = APIError.form(
        ["redirect_uri"], code: "REDIRECT_URI_INVALID", message: "The application has not registered this redirect.")

    private mutating func read(_ parameters: OAuthParameters, isPublicClient: Bool) throws(OAuthError) {
        let state = try parameters.optional("state")
        guard state?.utf8.count ?? 0 <= Self.stateLimit else {
            throw OAuthError(.invalidRequest, "state has more than \(Self.stateLimit) bytes.")
        }
        self.state = state
        guard let responseType = try parameters.optional("response_type") else {
            // Without a code only the bot can be added. Commands need it too, and Discord's default link names no scope.
            let names = try parameters.scopeNames()
            let forBot = names.count { [.bot, .commands].contains(OAuthScope(rawValue: $0)) }
            // Many links to bots name further scopes by mistake. With a redirect, the application expects a code for them.
            guard forBot == names.count || forBot > 0 && !namesRedirect else {
                throw OAuthError(.invalidRequest, "response_type is missing.")
            }
            scopes = [.bot]
            return
        }
        guard responseType == "code" else {
            throw OAuthError(.unsupportedResponseType, "response_type must be code.")
        }
        guard let scopes = try parameters.scopes(among: Set(OAuthScope.allCases).subtracting([.updateCommands])) else {
            throw OAuthError(.invalidScope, "scope is missing.")
        }
        self.scopes = scopes
        challenge = try parameters.optional("code_challenge")
        let method = try parameters.optional("code_challenge_method")
        guard challenge != nil || method != nil || isPublicClient else { return }
        guard method == "S256", challenge.flatMap({ Base64URL.decode($0) })?.count == Digest.sha256ByteCount else {
            throw OAuthError(.invalidRequest, "PKCE needs a code_challenge with the code_challenge_method S256.")
        }
    }

    /// Whether an earlier grant may stand in for the person's answer.
    func isCovered(by granted: Set<OAuthScope>, isPublicClient: Bool) -> Bool {
        guard error == nil, scopes.isSubset(of: granted), scopes.isDisjoint(with: [.bot, .webhook]) else {
            return false
        }
        // Any program on a device can pose as a public client, unless it is reached by https (RFC 8252, 8.6).
        return !isPublicClient || redirectURI.flatMap(WebAddress.init)?.isSecure == true
    }

    /// Where the browser goes with an answer. `iss` tells a client of several servers which one answered (RFC 9207).
    func location(_ answer: [(name: String, value: String)], issuer: String) -> String {
        guard let redirectURI else { return RedirectURI.adding(answer, to: "/oauth2/authorized") }
        let state = state.map { [(name: "state", value: $0)] } ?? []
        return RedirectURI.adding(answer + state + [("iss", issuer)], to: redirectURI)
    }

    /// Where the browser goes if the request is wrong, or else the person has refused.
    func refusalLocation(issuer: String) -> String {
        guard let error else { return location([("error", OAuthError.Kind.accessDenied.rawValue)], issuer: issuer) }
        return location([("error", error.kind.rawValue), ("error_description", error.description)], issuer: issuer)
    }
}
