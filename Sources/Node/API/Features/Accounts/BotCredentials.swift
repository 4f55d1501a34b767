import FluxCore
import FluxSecurity
import FluxStore
import NIOConcurrencyHelpers

/// Checks the tokens of bots against the hashes in the store.
///
/// The store's answer is cached for ``lifetimeSeconds``. A busy bot costs one query in that time, and a node that was not told of a
/// replaced token refuses it within that time. A bot that does not exist is remembered likewise.
public final class BotCredentials: Sendable {
    /// How long an answer of the store is used.
    public static let lifetimeSeconds: Int64 = 2

    private struct State: Sendable {
        /// The hash is nil where the bot has no token, or does not exist.
        var hashes = GenerationCache<UserID, [UInt8]?>(generationLimit: 4096)
        /// Counts the calls of `forget`. A read that one of them overtakes may have the former token, so it is not cached.
        var version = 0
    }

    private let applications: Applications
    private let now: @Sendable () -> Timestamp
    private let state = NIOLockedValueBox(State())

    public init(applications: Applications, now: @escaping @Sendable () -> Timestamp = Timestamp.now) {
        self.applications = applications
        self.now = now
    }

    /// Whether this is the one valid token of the bot that it names.
    public func isValid(_ token: BotToken) async throws -> Bool {
        guard let hash = try await hash(of: token.botID) else { return false }
        return ConstantTime.equal(hash, token.hash)
    }

    /// Whether the token is valid by an answer of the store that is still in use.
    func remembers(_ token: BotToken) -> Bool {
        guard case let hash?? = state.withLockedValue({ $0.hashes.find(token.botID, at: now()) }) else { return false }
        return ConstantTime.equal(hash, token.hash)
    }

    /// Forgets what is known of a bot, because its token has just changed.
    public func forget(_ botID: UserID) {
        state.withLockedValue { state in
            state.hashes.remove(botID)
            state.version += 1
        }
    }

    private func hash(of botID: UserID) async throws -> [UInt8]? {
        let moment = now()
        let (known, version) = state.withLockedValue { ($0.hashes.find(botID, at: moment), $0.version) }
        if let known { return known }
        let hash = try await applications.token(of: botID)?.hash
        state.withLockedValue { state in
            guard state.version == version else { return }
            state.hashes.insert(hash, for: botID, lifetime: .seconds(Self.lifetimeSeconds), from: moment)
        }
        return hash
    }
}
