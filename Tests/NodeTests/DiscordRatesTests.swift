import FluxFuzzing
import Testing

@testable import FluxAPI

/// When requests may leave for Discord.
struct DiscordRatesTests {
    private static func key(_ channel: Int, query: String = "") -> DiscordRates.Key {
        DiscordRates.Key(method: "GET", path: "/channels/\(channel)/messages\(query)")
    }

    @Test func anEmptyBucketWaitsAndOtherChannelsDoNot() {
        var rates = DiscordRates()
        let (one, other) = (Self.key(1, query: "?after=3"), Self.key(2))
        _ = rates.take(one, at: 0)
        rates.end(one, with: .init(bucket: "b", remaining: 1, resetAfter: 500), at: 0)
        #expect(rates.delay(of: one, at: 1) == nil)
        _ = rates.take(one, at: 1)
        rates.end(one, with: .init(), at: 2)
        #expect([rates.delay(of: one, at: 2), rates.delay(of: other, at: 3)] == [500, nil])
        #expect(rates.delay(of: one, at: 500) == nil)
    }

    @Test func aGlobalPauseAlsoHoldsRequestsThatWereTaken() {
        var rates = DiscordRates()
        _ = rates.take(Self.key(1), at: 500)
        let turn = rates.take(Self.key(2), at: 500)
        rates.end(Self.key(1), with: .init(retryAfter: 100, isGlobal: true), at: 600)
        #expect([rates.delay(of: Self.key(3), at: 601), rates.delay(of: turn, at: 601)] == [700, 700])
        #expect(rates.delay(of: turn, at: 700) == nil)
    }

    @Test(arguments: 1...10 as ClosedRange<UInt64>) func noDelayMakesARequestExceedALimit(seed: UInt64) {
        var random = FuzzGenerator(seed: seed)
        let run = Self.play(channels: seed % 2 == 0 ? 60 : 3) { Int64(random.below(random.oneIn(10) ? 3_000 : 20)) }
        #expect(run.counted.count == 600 && run.refused == 0)
        #expect(zip(run.counted, run.counted.dropFirst(50)).allSatisfy { $1 - $0 > 1_000 })
    }

    @Test func promptResponsesAllowNearlyFiftyRequestsASecond() throws {
        #expect(try #require(Self.play(channels: 60) { 5 }.counted.last) < 600 * 1_000 / 47)
    }

    private enum Step {
        case asking
        case waiting(DiscordRates.Turn)
        case sent
        case answered(DiscordRates.Reading)
    }

    /// 60 tasks make 10 requests each, of which Discord takes 2 in 100 ms for a channel. Each step of a task is late by `lateness`.
    /// - Returns: when Discord counted the requests, and how many were over a channel's limit.
    private static func play(channels: Int, lateness: () -> Int64) -> (counted: [Int64], refused: Int) {
        var (rates, counted, refused) = (DiscordRates(), [Int64](), 0)
        var windows = Array(repeating: (end: Int64(0), used: 0), count: channels)
        var tasks = (0..<60).map { (key: key($0 % channels), step: Step.asking, left: 10) }
        var due = Array(repeating: Int64(0), count: tasks.count)
        while let now = due.min(), now < 3_600_000, let index = due.firstIndex(of: now) {
            let (key, channel) = (tasks[index].key, index % channels)
            var delay: Int64?
            switch tasks[index].step {
            case .asking:
                delay = rates.delay(of: key, at: now)
                if delay == nil { tasks[index].step = .waiting(rates.take(key, at: now)) }
            case .waiting(let turn):
                delay = rates.delay(of: turn, at: now)
                if delay == nil { tasks[index].step = .sent }
            case .sent:
                if windows[channel].end <= now { windows[channel] = (now + 100, 0) }
                windows[channel].used += 1
                let (end, used) = windows[channel]
                counted.append(now)
                if used > 2 { refused += 1 }
                tasks[index].step = .answered(.init(bucket: "b", remaining: max(0, 2 - used), resetAfter: end - now))
            case .answered(let reading):
                rates.end(key, with: reading, at: now)
                tasks[index].step = .asking
                tasks[index].left -= 1
            }
            due[index] = tasks[index].left == 0 ? .max : (delay ?? now) + lateness()
        }
        return (counted, refused)
    }
}
