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

/// The rate limit decision for one call, in the terms of the answer's headers.
public struct RateLimitDecision: Hashable, Sendable {
    /// Whether the call goes on.
    public var isAllowed: Bool
    /// Calls in one window.
    public var limit: Int
    /// Calls left in this window.
    public var remaining: Int
    /// Seconds until the window is new.
    public var resetAfter: Double

    /// The decision of a window of the engine's.
    package init(_ decision: RateWindow.Decision) {
        isAllowed = decision.isAllowed
        limit = decision.limit
        remaining = decision.remaining
        resetAfter = Double(decision.resetAfterMilliseconds) / 1_000
    }
}

/// Counts calls. Where the counts are kept (in this process, in the channel's actor, with the user's actor) is the
/// limiter's business.
public protocol RateLimiter: Sendable {
    /// Counts one call and says whether it may go on. `completion` runs once: at once, or later on any thread.
    func take(
        _ key: RateLimitKey, rule: RateLimitConfiguration.Rule,
        then completion: @escaping @Sendable (RateLimitDecision) -> Void)
}

extension RateLimiter {
    /// Counts one call and says whether it may go on.
    public func take(_ key: RateLimitKey, rule: RateLimitConfiguration.Rule) async -> RateLimitDecision {
        await withCheckedContinuation { continuation in take(key, rule: rule) { continuation.resume(returning: $0) } }
    }
}
