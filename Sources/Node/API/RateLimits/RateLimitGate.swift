import FluxCore
import FluxSecurity
import Foundation
import HTTPTypes

/// Applies the limits of protocol 3.6 to calls and writes their headers.
public struct RateLimitGate: Sendable {
    private let configuration: @Sendable () -> RateLimitConfiguration
    private let limiter: any RateLimiter

    /// Makes a gate that counts with a limiter. The configuration is read at each call, as it may change.
    public init(configuration: @autoclosure @escaping @Sendable () -> RateLimitConfiguration, limiter: any RateLimiter)
    {
        self.configuration = configuration
        self.limiter = limiter
    }

    /// The rate limit data that an admitted call must put on its answer.
    struct Admission: Sendable {
        let bucket: RateLimitBucket?
        let decision: RateLimitDecision?

        /// A call that nothing limits.
        static let unlimited = Admission(bucket: nil, decision: nil)

        /// Puts the headers of the bucket on an answer, whether it succeeded or not.
        func mark(_ headers: inout HTTPFields, at seconds: Double) {
            guard let bucket, let decision else { return }
            headers[.rateLimitLimit] = String(decision.limit)
            headers[.rateLimitRemaining] = String(decision.remaining)
            headers[.rateLimitReset] = RateLimitGate.decimal(seconds + decision.resetAfter)
            headers[.rateLimitResetAfter] = RateLimitGate.decimal(decision.resetAfter)
            headers[.rateLimitBucket] = bucket.rawValue
        }
    }

    /// The outcome of asking.
    enum Verdict: Sendable {
        case admitted(Admission)
        case refused(APIResponse)
    }

    /// Counts a request at the caller's limit over all routes and at its bucket. The seconds are Unix time.
    func admit(
        bucket: RateLimitBucket?, credential: Credential?, address: ClientAddress, major: UInt64, at seconds: Double
    ) async -> Verdict {
        let configuration = configuration()
        guard configuration.isOn else { return .admitted(.unlimited) }
        if let credential {
            let key = RateLimitKey(bucket: nil, subject: credential.subject)
            let decision = await limiter.take(key, rule: configuration.global)
            if !decision.isAllowed { return .refused(Self.refusal(decision, bucket: nil, at: seconds)) }
        }
        guard let bucket, let rule = configuration.rules[bucket] else { return .admitted(.unlimited) }
        let subject: RateLimitKey.Subject
        if bucket.countsByAddress {
            if address.isLoopback { return .admitted(.unlimited) }
            subject = .address(address.limitingPrefix)
        } else {
            subject = credential?.subject ?? .address(address.limitingPrefix)
        }
        let decision = await limiter.take(RateLimitKey(bucket: bucket, subject: subject, major: major), rule: rule)
        if !decision.isAllowed { return .refused(Self.refusal(decision, bucket: bucket, at: seconds)) }
        return .admitted(Admission(bucket: bucket, decision: decision))
    }

    /// Counts a person's request over the gateway under the same keys. Throws 429.
    func admit(_ user: UserID, bucket: RateLimitBucket?, major: UInt64) async throws(APIError) {
        let configuration = configuration()
        guard configuration.isOn else { return }
        let global = await limiter.take(RateLimitKey(bucket: nil, subject: .user(user)), rule: configuration.global)
        guard global.isAllowed else { throw .rateLimited(retryAfter: global.resetAfter, isGlobal: true) }
        guard let bucket, let rule = configuration.rules[bucket] else { return }
        let own = await limiter.take(RateLimitKey(bucket: bucket, subject: .user(user), major: major), rule: rule)
        guard own.isAllowed else { throw .rateLimited(retryAfter: own.resetAfter) }
    }

    /// Counts something at a bucket of addresses beside the call's own. - Returns: when it may be tried again, if not now, in seconds.
    func refuses(_ bucket: RateLimitBucket, _ address: ClientAddress) async -> Double? {
        let configuration = configuration()
        guard configuration.isOn, !address.isLoopback, let rule = configuration.rules[bucket] else { return nil }
        let key = RateLimitKey(bucket: bucket, subject: .address(address.limitingPrefix))
        let decision = await limiter.take(key, rule: rule)
        return decision.isAllowed ? nil : decision.resetAfter
    }

    /// A 429 with everything that the libraries look at: hikari repeats at once without Bucket and Reset-After.
    private static func refusal(_ decision: RateLimitDecision, bucket: RateLimitBucket?, at seconds: Double)
        -> APIResponse
    {
        var response = APIResponse.refusal(.rateLimited(retryAfter: decision.resetAfter, isGlobal: bucket == nil))
        Admission(bucket: bucket, decision: decision).mark(&response.headers, at: seconds)
        response.headers[.rateLimitScope] = bucket == nil ? "global" : "user"
        if bucket == nil { response.headers[.rateLimitGlobal] = "true" }
        return response
    }

    /// Seconds with three decimals, never rounded down: a client that comes back exactly then must be welcome.
    static func decimal(_ seconds: Double) -> String {
        let milliseconds = Int64((min(max(seconds, 0), 1e15) * 1_000).rounded(.up))
        let fraction = String(milliseconds % 1_000)
        return "\(milliseconds / 1_000).\(String(repeating: "0", count: 3 - fraction.count))\(fraction)"
    }
}

extension Credential {
    fileprivate var subject: RateLimitKey.Subject { bearer.map { .bearer($0.applicationID, userID) } ?? .user(userID) }
}
