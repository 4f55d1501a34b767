import FluxCore
import FluxStore
import NIOConcurrencyHelpers

/// Finds the login of a personal token. A busy client costs each node one query in five minutes.
///
/// An entry can outlive its login, so callers also ask `EndedLogins`, which remembers an end for longer than that.
final class PersonalTokenCache: Sendable {
    private static let lifetimeSeconds: Int64 = 300

    private struct Entry: Sendable {
        /// Nil for an unknown token, which a client may try again and again.
        let credential: Credential?
        let readAt: Timestamp
    }

    private let logins: Logins
    private let now: @Sendable () -> Timestamp
    private let entries = NIOLockedValueBox(GenerationCache<[UInt8], Entry>(generationLimit: 4096))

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
        entry(of: token.hash, at: now())?.credential.flatMap { hasExpired($0) ? nil : $0 }
    }

    private func entry(of hash: [UInt8], at moment: Timestamp) -> Entry? {
        guard let entry = entries.withLockedValue({ $0.find(hash) }),
            moment.isWithin(seconds: entry.credential == nil ? 2 : Self.lifetimeSeconds, after: entry.readAt)
        else { return nil }
        return entry
    }

    private func lookUp(_ token: PersonalToken) async throws -> Credential? {
        let (hash, moment) = (token.hash, now())
        if let entry = entry(of: hash, at: moment) { return entry.credential }
        let credential = try await logins.useToken(hash: hash, at: moment).map { login in
            var credential = Credential(userID: login.userID, isBot: false, loginID: login.id, isPersonalToken: true)
            credential.tokenLimits = login.limits
            return credential
        }
        entries.withLockedValue { $0.insert(Entry(credential: credential, readAt: moment), for: hash) }
        return credential
    }
}
