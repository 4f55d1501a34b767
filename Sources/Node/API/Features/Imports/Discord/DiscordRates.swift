/// Discord's rate limits for one token, as its responses tell them. Times are milliseconds of a monotonic clock.
struct DiscordRates {
    /// What a response says about its limit.
    struct Reading {
        var bucket: String?
        var remaining: Int?
        var resetAfter: Int64?
        /// Of a 429.
        var retryAfter: Int64?
        var isGlobal = false
    }

    /// A route, and the channel, guild or webhook for which it is counted.
    struct Key: Hashable {
        var route: String
        let major: String

        init(method: String, path: String) {
            let segments = path.prefix { $0 != "?" }.split(separator: "/")
            let isMajor = ["channels", "guilds", "webhooks"].contains(segments.first)
            major = isMajor ? segments.dropFirst().first.map(String.init) ?? "" : ""
            // An id, a token and an emoji are no part of a route.
            let words = segments.prefix { $0 != "reactions" }.map { segment in
                segment.utf8.count < 20 && segment.allSatisfy { $0.isLowercase || $0 == "-" } ? segment : "*"
            }
            route = "\(method) \(words.joined(separator: "/"))\(words.count < segments.count ? "/reactions" : "")"
        }
    }

    /// Between two requests. Discord allows 50 a second.
    static let spacing: Int64 = 21
    /// Buckets that have reset are dropped beyond this many.
    private static let capacity = 1_000

    private var nextStart: Int64 = 0
    private var pausedUntil: Int64 = 0
    private var bucketNames: [String: String] = [:]
    private var buckets: [Key: (remaining: Int, resetAt: Int64)] = [:]

    /// Takes one request of the limit and returns nil, or returns when to ask again.
    mutating func take(_ key: Key, at now: Int64) -> Int64? {
        let key = resolved(key)
        guard now >= pausedUntil else { return pausedUntil }
        guard let bucket = buckets[key], bucket.resetAt > now else { return nil }
        guard bucket.remaining > 0 else { return bucket.resetAt }
        buckets[key]?.remaining -= 1
        return nil
    }

    /// The time at which a request that was taken may leave.
    mutating func start(at now: Int64) -> Int64 {
        defer { nextStart = max(now, nextStart) + Self.spacing }
        return max(now, nextStart)
    }

    mutating func note(_ reading: Reading, for key: Key, at now: Int64) {
        if let name = reading.bucket, bucketNames.count < Self.capacity { bucketNames[key.route] = name }
        if buckets.count >= Self.capacity { buckets = buckets.filter { $0.value.resetAt > now } }
        if let wait = reading.retryAfter {
            if reading.isGlobal { pausedUntil = now + wait } else { buckets[resolved(key)] = (0, now + wait) }
        } else if let remaining = reading.remaining, let reset = reading.resetAfter {
            buckets[resolved(key)] = (remaining, now + reset)
        }
    }

    private func resolved(_ key: Key) -> Key {
        var key = key
        key.route = bucketNames[key.route] ?? key.route
        return key
    }
}
