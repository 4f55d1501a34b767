import FluxCore
import FluxStore
import NIOConcurrencyHelpers

/// Finds the login of a personal token. A busy client costs each node one query in five minutes.
///
/// An entry can outlive its login, so callers also ask `EndedLogins`, which remembers an end for longer than that.
final class PersonalTokenCache: Sendable {
    private let logins: Logins
    private let now: @Sendable () -> Timestamp
    /// Nil for an unknown token, which a client may try again and again.
    private let entries = NIOLockedValueBox(GenerationCache<[UInt8], Credential?>(generationLimit: 4096))

    init(logins: Logins, now: @escaping @Sendable () -> Timestamp) {
        self.logins = logins
        self.now = now
    }

    /// Nil for a token that is unknown or past its end date.
    func credential(of token: PersonalToken) async throws -> Credential? {
        try await lookUp(token).flatMap { hasExpired($0) ? nil : $0 }
    }

    func hasExpired(_ credential: Credential) -> Bool { credential.tokenLimits.hasExpired(at: now()) }

    /// The same from memory alone.
    func remembered(_ token: PersonalToken) -> Credential? {
        guard case let known?? = entries.withLockedValue({ $0.find(token.hash, at: now()) }) else { return nil }
        return hasExpired(known) ? nil : known
    }

    private func lookUp(_ token: PersonalToken) async throws -> Credential? {
        let (hash, moment) = (token.hash, now())
        if let known = entries.withLockedValue({ $0.find(hash, at: moment) }) { return known }
        let credential = try await logins.useToken(hash: hash, at: moment).map { login in
            var credential = Credential(userID: login.userID, isBot: false, loginID: login.id, isPersonalToken: true)
            credential.tokenLimits = login.limits
            return credential
        }
        let lifetime = Duration.seconds(credential == nil ? 2 : 300)
        entries.withLockedValue { $0.insert(credential, for: hash, lifetime: lifetime, from: moment) }
        return credential
    }
}
