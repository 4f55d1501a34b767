import FluxCommands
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

    var isOn: Bool { configuration().isOn }

    /// What the limits say about a call: the decision of its bucket, or the refusal of the limit over all routes.
    struct Admission: Sendable {
        let bucket: RateLimitBucket?
        let decision: RateWindow.Decision?

        /// A call that nothing limits.
        static let unlimited = Admission(bucket: nil, decision: nil)

        /// Nil if the call may go on.
        var refusal: APIError? {
            guard let decision, !decision.isAllowed else { return nil }
            return .rateLimited(retryAfter: decision.resetAfter, isGlobal: bucket == nil)
        }

        /// The headers of the bucket, for an answer that has succeeded or not. The seconds are Unix time.
        func headers(at seconds: Double) -> [(name: HTTPField.Name, value: String)] {
            guard let bucket, let decision else { return [] }
            return [
                (.rateLimitLimit, String(decision.limit)), (.rateLimitRemaining, String(decision.remaining)),
                (.rateLimitReset, RateLimitGate.decimal(seconds + decision.resetAfter)),
                (.rateLimitResetAfter, RateLimitGate.decimal(decision.resetAfter)), (.rateLimitBucket, bucket.rawValue),
            ]
        }

        func mark(_ fields: inout HTTPFields, at seconds: Double) {
            for (name, value) in headers(at: seconds) { fields[name] = value }
        }

        /// A 429 with everything that the libraries look at: hikari repeats at once without Bucket and Reset-After.
        func refusalResponse(at seconds: Double) -> APIResponse? {
            guard let refusal else { return nil }
            var response = APIResponse.refusal(refusal)
            mark(&response.headers, at: seconds)
            response.headers[.rateLimitScope] = bucket == nil ? "global" : "user"
            if bucket == nil { response.headers[.rateLimitGlobal] = "true" }
            return response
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
        let admission = await withCheckedContinuation { continuation in
            admit(bucket: bucket, credential: credential, address: address, major: major) {
                continuation.resume(returning: $0)
            }
        }
        return admission.refusalResponse(at: seconds).map(Verdict.refused) ?? .admitted(admission)
    }

    /// The same without a task. `completion` runs once: at once, or later on any thread.
    func admit(
        bucket: RateLimitBucket?, credential: Credential?, address: ClientAddress, major: UInt64,
        then completion: @escaping @Sendable (Admission) -> Void
    ) {
        let configuration = configuration()
        guard configuration.isOn else { return completion(.unlimited) }
        @Sendable func countAtBucket() {
            guard let bucket, let rule = configuration.rules[bucket], !bucket.countsByAddress || !address.isLoopback
            else { return completion(.unlimited) }
            let subject = (bucket.countsByAddress ? nil : credential?.subject) ?? .address(address.limitingPrefix)
            limiter.take(RateLimitKey(bucket: bucket, subject: subject, major: major), rule: rule) {
                completion(Admission(bucket: bucket, decision: $0))
            }
        }
        guard let credential else { return countAtBucket() }
        let trace = RequestTrace.current
        limiter.take(RateLimitKey(bucket: nil, subject: credential.subject), rule: configuration.global) { decision in
            guard decision.isAllowed else { return completion(Admission(bucket: nil, decision: decision)) }
            RequestTrace.with(trace, countAtBucket)
        }
    }

    /// Counts something at a bucket of addresses beside the call's own. - Returns: when it may be tried again, if not now, in seconds.
    func refuses(_ bucket: RateLimitBucket, _ address: ClientAddress) async -> Double? {
        let configuration = configuration()
        guard configuration.isOn, !address.isLoopback, let rule = configuration.rules[bucket] else { return nil }
        let key = RateLimitKey(bucket: bucket, subject: .address(address.limitingPrefix))
        let decision = await limiter.take(key, rule: rule)
        return decision.isAllowed ? nil : decision.resetAfter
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
