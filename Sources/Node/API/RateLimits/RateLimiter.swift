import FluxCommands
import FluxCore

/// Whose calls are counted together.
public struct RateLimitKey: Hashable, Sendable {
    /// The bucket; nil for the limit over all routes.
    public let bucket: RateLimitBucket?
    /// The caller.
    public let subject: Subject
    /// The channel, guild or webhook of the path; 0 where there is none.
    public var major: UInt64 = 0

    /// A caller: a user, or an address where there is no user yet.
    public enum Subject: Hashable, Sendable {
        case user(UserID)
        case address([UInt8])
        /// An application that acts for a user. It must not use up their own limit.
        case bearer(ApplicationID, UserID)
    }
}

/// Counts calls. Where the counts are kept (in this process, in the channel's actor, with the user's actor) is the
/// limiter's business.
public protocol RateLimiter: Sendable {
    /// Counts one call and says whether it may go on. `completion` runs once: at once, or later on any thread.
    func take(
        _ key: RateLimitKey, rule: RateWindow.Rule,
        then completion: @escaping @Sendable (RateWindow.Decision) -> Void)
}

extension RateLimiter {
    /// Counts one call and says whether it may go on.
    public func take(_ key: RateLimitKey, rule: RateWindow.Rule) async -> RateWindow.Decision {
        await withCheckedContinuation { continuation in take(key, rule: rule) { continuation.resume(returning: $0) } }
    }
}
