import FluxCore
import FluxRealtime

/// A guild floods one queue with three times its capacity, beside a quiet guild. Production's values decide what is shed, and the
/// server behind the queue is modelled. Each function returns the first violation. Times are in milliseconds.
enum QueueFloods {
    private typealias Request = (guild: GuildID, since: UInt64)

    private static let (busy, quiet) = (GuildID(1), GuildID(2))

    static func run(seed: UInt64) -> String? {
        var random = SplitMix64(seed: seed)
        return (lane(&random) ?? openings(&random)).map { "I8: overload: \($0)" }
    }

    /// Postgres commits a batch at a time. It is away for a moment before the flood.
    private static func lane(_ random: inout SplitMix64) -> String? {
        let (batchRows, ticks) = (32, Int.random(in: 3...8, using: &random))
        let (flood, steady): (Range<UInt64>, Range<UInt64>) = (2_000..<6_000, 5_000..<6_000)
        let outageEnd = UInt64.random(in: 0...1_000, using: &random)
        var backlog = CommitBacklog(batchRows: batchRows, rule: .init())
        var throttle = SendThrottle(rule: .init())
        var (waiting, batch) = (ArraySlice<Request>(), [Request]())
        for tick in 0..<700 {
            let now = UInt64(tick) * 10
            if now.isMultiple(of: SendThrottle.period) { throttle.observe(lag: 0, at: now) }
            let count = flood.contains(now) ? 3 * batchRows / ticks : 1
            for guild in arrivals(count, &random) {
                if throttle.isQuiet(guild, at: now) || !backlog.isOverloaded(waiting: waiting.count, at: now) {
                    throttle.count(guild)
                    waiting.append((guild, now))
                } else if now < flood.lowerBound || now > flood.upperBound + 250 {
                    return "a send was shed without a flood, at \(now) ms"
                }
            }
            guard tick.isMultiple(of: ticks), now >= outageEnd else { continue }
            let wait = now - (batch.first?.since ?? now)
            if now >= steady.lowerBound, wait > 250 { return "a commit took \(wait) ms" }
            if steady.contains(now), batch.count < batchRows { return "sends were shed, but a batch was not full" }
            backlog.committed(after: wait, waiting: waiting.count, at: now)
            batch = Array(waiting.prefix(batchRows))
            waiting.removeFirst(batch.count)
        }
        return nil
    }

    /// A round of openings takes 100 ms. The guilds of the waiting sessions become known a little later.
    private static func openings(_ random: inout SplitMix64) -> String? {
        let places = Int.random(in: 4...8, using: &random)
        var queue = OpeningQueue<Request>(concurrent: places, waiting: 80 * places)
        var (unanswered, shed) = (0, 0)
        for now in stride(from: UInt64(0), to: 16_000, by: 100) {
            let isFlood = now < 10_000
            for guild in isFlood ? arrivals(3 * places, &random) : [] {
                guard queue.enqueue((guild, now), at: now) else { return "one guild filled the queue of openings" }
                unanswered += 1
            }
            if queue.isLong, now.isMultiple(of: 200) { queue.sort { $0.since < now ? $0.guild : nil } }
            for request in now.isMultiple(of: 1_000) ? queue.shed(after: 5_000, at: now) : [] {
                if request.guild == quiet { return "an opening of the quiet guild was shed" }
                shed += 1
            }
            let round = (0..<places).compactMap { _ in queue.next() }
            if isFlood, round.count < places { return "a place stayed free while sessions waited" }
            for request in round {
                if request.guild == quiet, now > request.since + 500 { return "the quiet guild's opening waited" }
                queue.finished()
                unanswered -= 1
            }
        }
        return shed > 0 && unanswered == shed ? nil : "\(shed) openings were shed, and \(unanswered) never began"
    }

    private static func arrivals(_ count: Int, _ random: inout SplitMix64) -> [GuildID] {
        Array(repeating: busy, count: count) + (random.next().isMultiple(of: 10) ? [quiet] : [])
    }
}
