/// Discord's rate limits for one token, as its responses tell them. Times are milliseconds of a monotonic clock.
///
/// Discord counts a request at any moment between its start and its response, so the limits are kept for every such moment.
struct DiscordRates {
    /// What a response says about its limit.
    struct Reading {
        var bucket: String?
        var remaining: Int?
        var resetAfter: Int64?
        /// Of a 429.
        var retryAfter: Int64?
        var isGlobal = false
        /// The requests of one window.
        var limit: Int?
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

    /// A request's place in the queue for the global limit.
    struct Turn {
        fileprivate let number: Int
        fileprivate let start: Int64
    }

    /// Discord allows so many requests a second.
    private static let globalLimit = 50
    /// A second, and the millisecond that the clock rounds off.
    private static let window: Int64 = 1_001
    /// Between two requests, which spreads them over the second.
    private static let spacing: Int64 = 21
    /// Buckets that have reset are dropped beyond this many.
    private static let capacity = 1_000

    private var nextStart: Int64 = 0
    private var pausedUntil: Int64 = 0
    private var bucketNames: [String: String] = [:]
    private var buckets: [Key: (remaining: Int, resetAt: Int64)] = [:]
    /// A channel, guild or webhook has one request at a time. Otherwise a late response would give back what a later request has used.
    private var busy: Set<String> = []
    /// By route, of which the code has few.
    private var intervals: [String: Int64] = [:]
    private var turns = 0
    /// When the requests of the last second ended, and how many ended before.
    private var ended: (recent: [Int64], earlier: Int) = ([], 0)

    /// When to ask again whether the route takes a request. Nil if it does now.
    func delay(of key: Key, at now: Int64) -> Int64? {
        guard now >= pausedUntil else { return pausedUntil }
        if let bucket = buckets[resolved(key)], bucket.resetAt > now, bucket.remaining <= 0 { return bucket.resetAt }
        return busy.contains(key.major) ? now + Self.spacing : nil
    }

    /// The least average time between two requests that the route allows one channel, guild or webhook. 0 until a response tells it.
    func interval(of key: Key) -> Int64 { intervals[key.route] ?? 0 }

    /// Takes one request of a route without a delay. `end` must follow.
    mutating func take(_ key: Key, at now: Int64) -> Turn {
        let turn = Turn(number: turns, start: max(now, nextStart))
        (turns, nextStart) = (turns + 1, turn.start + Self.spacing)
        busy.insert(key.major)
        // The request may be counted and its response lost.
        if let bucket = buckets[resolved(key)], bucket.resetAt > now { buckets[resolved(key)]?.remaining -= 1 }
        return turn
    }

    /// When to ask again whether the request may leave. Nil if it may now.
    func delay(of turn: Turn, at now: Int64) -> Int64? {
        var time = max(turn.start, pausedUntil)
        // A request counts for the global limit until a second after its end.
        let index = turn.number - Self.globalLimit - ended.earlier
        if index >= 0 { time = max(time, (index < ended.recent.count ? ended.recent[index] : now) + Self.window) }
        return time > now ? time : nil
    }

    /// Ends a request that was taken. The reading is empty if no response came.
    mutating func end(_ key: Key, with reading: Reading, at now: Int64) {
        busy.remove(key.major)
        let expired = ended.recent.prefix { $0 + Self.window <= now }.count
        ended = (ended.recent.dropFirst(expired) + [now], ended.earlier + expired)
        if let name = reading.bucket, bucketNames.count < Self.capacity { bucketNames[key.route] = name }
        if buckets.count >= Self.capacity { buckets = buckets.filter { $0.value.resetAt > now } }
        if let wait = reading.retryAfter {
            if reading.isGlobal {
                pausedUntil = max(pausedUntil, now + wait)
            } else {
                buckets[resolved(key)] = (0, now + wait)
            }
        } else if let remaining = reading.remaining, let reset = reading.resetAfter {
            buckets[resolved(key)] = (remaining, now + reset)
            // The longest time until a reset is the whole window.
            if let limit = reading.limit, limit > 0 {
                intervals[key.route] = max(interval(of: key), reset / Int64(limit))
            }
        }
    }

    private func resolved(_ key: Key) -> Key {
        var key = key
        key.route = bucketNames[key.route] ?? key.route
        return key
    }
}
