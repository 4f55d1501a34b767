import FluxCore

/// When a certificate is ordered. Times are shares of its lifetime, because authorities issue for anything from hours to months.
struct RenewalSchedule {
    /// Nil before the first certificate.
    var validity: (from: Timestamp, until: Timestamp)?

    private var lifetime: Int64? { validity.map { $0.until.seconds - $0.from.seconds } }

    /// After two thirds of the lifetime. A short one is renewed halfway, which leaves time to repair a failure.
    var due: Timestamp? {
        guard let validity, let lifetime else { return nil }
        return validity.until.adding(seconds: -lifetime / (lifetime < 10 * 86_400 ? 2 : 3))
    }

    func isDue(at now: Timestamp) -> Bool { due ?? now <= now }

    /// Seconds until the next order, after so many failures in a row. It doubles from a minute.
    func backoff(failures: Int, retryAfter: Int64?) -> Int64 {
        let limit = lifetime.map { min($0 / 30, 6 * 3_600) } ?? 3_600
        let delay = Backoff(first: .seconds(60), longest: .seconds(limit)).delay(after: failures)
        return max(delay.components.seconds, retryAfter ?? 0)
    }

    /// Seconds without an order after a success. Otherwise a wrong clock would use up the authority's rate limit.
    var pause: Int64 { (lifetime ?? 0) / 10 }
}
