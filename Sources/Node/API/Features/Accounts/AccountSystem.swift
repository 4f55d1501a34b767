import FluxCommands
import FluxCore
import FluxSecurity
import FluxStore
import Logging

/// Everything of a node that knows accounts and credentials, put together once.
///
/// Call ``refresh()`` before the first request, and give ``authenticator`` to the route table and the gateway.
public struct AccountSystem: Sendable {
    /// Tells who sends a request.
    public let authenticator: AccountAuthenticator
    public let origin: PublicOrigin

    let accounts: AccountService
    let logins: LoginService
    let bots: BotCredentials
    package let database: Database
    let logger: Logger
    let now: @Sendable () -> Timestamp

    private let tokens: AccessTokens
    package let ended: EndedLogins

    /// - Parameters:
    ///   - publicURL: where people's pages come from; decides about `Secure` cookies and foreign origins.
    ///   - mintID: gives new ids, for accounts and logins.
    public init(
        database: Database, hasher: PasswordHasher, publicURL: String, revoker: any SessionRevoker, logger: Logger,
        mintID: @escaping @Sendable () throws -> Snowflake, now: @escaping @Sendable () -> Timestamp = Timestamp.now
    ) {
        self.database = database
        origin = PublicOrigin(url: publicURL)
        tokens = AccessTokens(keys: SigningKeys(database), now: now)
        ended = EndedLogins(logins: Logins(database), now: now)
        bots = BotCredentials(applications: Applications(database), now: now)
        authenticator = AccountAuthenticator(
            tokens: tokens, personalTokens: PersonalTokenCache(logins: Logins(database), now: now), ended: ended,
            bots: bots, oauth: OAuthTokens(database), origin: origin)
        logins = LoginService(
            database: database, hasher: hasher, tokens: tokens, ended: ended, bots: bots, revoker: revoker,
            logger: logger, mintID: mintID, now: now
        )
        accounts = AccountService(
            database: database, hasher: hasher, logins: logins, origin: origin, logger: logger, mintID: mintID, now: now
        )
        self.logger = logger
        self.now = now
    }

    var tickets: Tickets { Tickets(database) }
    var methods: SignInMethods { SignInMethods(database) }
    var secondFactor: SecondFactorService { accounts.secondFactor }
    var cookies: SessionCookies { SessionCookies(isSecure: origin.isSecure) }

    /// Reads signing keys and ended logins; makes the cluster's first key where there is none.
    public func refresh() async throws {
        try await tokens.refresh()
        try await ended.refresh()
    }

    /// Makes this node refuse the tokens that some node has just revoked.
    package func refuse(logins loginIDs: [LoginID], bots botIDs: [UserID]) {
        ended.insert(loginIDs, at: now())
        for botID in botIDs { bots.forget(botID) }
    }

    /// They keep both fresh.
    var jobs: [Job] {
        [
            Job("logins.refresh", every: .seconds(EndedLogins.refreshSeconds)) { try await ended.refresh() }
                .when { !ended.confirm() },
            Job("logins.expire", every: .seconds(3_600)) { try await logins.endExpired() },
            Job("password_tries.expire", every: .seconds(3_600)) { try await PasswordTries(database).removeExpired() },
            Job("usernames.expire", every: .seconds(3_600)) { try await Accounts(database).removeExpiredUsernames() },
            Job("signing_keys.refresh", every: .seconds(60)) { try await tokens.refresh() },
        ]
    }

    /// An access token of a login that is in the store already: for the admin port alone, which makes many at once.
    @Sendable public func accessToken(userID: UserID, loginID: LoginID) throws -> String {
        try tokens.issue(userID: userID, loginID: loginID)
    }
}
