import FluxCore
import Testing

struct OverloadTests {
    private let busy = GuildID(1)
    private let quiet = GuildID(2)

    private func queue(_ lines: (count: Int, guild: GuildID, priority: ReadPriority)...) -> AdmissionQueue<GuildID> {
        var queue = AdmissionQueue<GuildID>(concurrency: 8, rule: .init())
        for line in lines {
            for _ in 0..<line.count { _ = queue.add(line.guild, of: line.guild, line.priority, at: 0) }
        }
        return queue
    }

    private func start(_ queue: inout AdmissionQueue<GuildID>, at now: UInt64 = 0) -> [GuildID] {
        var started: [GuildID] = []
        while let next = queue.next(at: now) { started.append(next.work) }
        return started
    }

    @Test func guildsTakeTurnsAndSearchesComeLast() {
        var queue = queue((5, GuildID(3), .search), (100, busy, .history), (1, quiet, .history))
        #expect(start(&queue) == [busy, quiet, busy, busy, busy, busy, busy, GuildID(3)])
    }

    @Test func aFewReadsOutlastAnySlowMoment() {
        var queue = queue((64, busy, .history))
        for now in stride(from: UInt64(0), through: 30_000, by: 250) { #expect(queue.shed(at: now) == []) }
        #expect(queue.shed(at: 30_001).count == 64)
    }

    @Test func onlyAStandingQueueShedsAndTheLongestLineFirst() {
        var queue = queue((5, quiet, .history), (100, busy, .history))
        #expect(queue.shed(at: 5_000) == [])
        #expect(queue.shed(at: 5_500) == Array(repeating: busy, count: 41))
        #expect(queue.isShedding(at: 5_500) && !queue.isShedding(at: 6_500))
    }

    @Test func stalledReadsHoldUpOnlyTheirOwnGuilds() {
        var queue = queue((20, busy, .history), (2, GuildID(3), .history))
        #expect(start(&queue).count == 8)
        _ = queue.add(quiet, of: quiet, .history, at: 0)
        #expect(start(&queue) == [])
        _ = queue.shed(at: 1_000)
        #expect(start(&queue, at: 1_000) == [quiet])
    }

    @Test func stalledSearchesHoldUpOnlyTheirOwnGuilds() {
        var queue = queue((8, busy, .search), (8, GuildID(3), .search), (1, quiet, .search))
        #expect(start(&queue) == [busy, GuildID(3)])
        _ = queue.shed(at: 1_000)
        #expect(start(&queue, at: 1_000) == [quiet])
    }

    @Test func aStandingQueueRefusesLongLinesAtOnceUntilTheyEase() {
        var queue = queue((5, quiet, .history), (100, busy, .history))
        for now: UInt64 in [200, 700] { _ = queue.shed(at: now) }
        let added = [busy, busy, quiet].map { queue.add($0, of: $0, .history, at: 700) }
        #expect(added == [true, false, true])
        let refused = [1_500, 2_400, 3_400].map { queue.refuses(busy, at: $0) }
        #expect(refused == [true, true, false])
    }

    @Test func onlyALaneThatCommitsAndFallsBehindIsOverloaded() {
        var lane = CommitBacklog(batchRows: 512, rule: .init())
        // Slow commits, an outage, and its backlog.
        for now: UInt64 in [0, 400, 800] { lane.committed(after: 800, waiting: 100, at: now) }
        #expect(!lane.isOverloaded(waiting: 5_000, at: 900))
        lane.committed(after: 9_000, waiting: 5_000, at: 10_000)
        #expect(!lane.isOverloaded(waiting: 5_000, at: 10_000))
        lane.committed(after: 9_000, waiting: 5_000, at: 10_500)
        #expect(lane.isOverloaded(waiting: 512, at: 10_500) && !lane.isOverloaded(waiting: 511, at: 10_500))
        lane.committed(after: 50, waiting: 512, at: 11_400)
        #expect(lane.isOverloaded(waiting: 512, at: 12_000) && !lane.isOverloaded(waiting: 512, at: 12_400))
    }

    @Test func oneGuildCannotFillTheQueue() {
        var queue = queue((10_000, busy, .history))
        let added = [busy, quiet].map { queue.add($0, of: $0, .history, at: 0) }
        #expect(added == [false, true])
    }

    @Test(arguments: [20, 2_000]) func aLaggingLoopRefusesSendsOnlyIfThereAreMany(perSecond: Int) {
        var throttle = SendThrottle(rule: .init())
        var refused = 0
        for now in stride(from: UInt64(0), to: 5_000, by: 250) {
            for _ in 0..<perSecond / 4 {
                if throttle.allows(busy, at: now) { throttle.count(busy) } else { refused += 1 }
            }
            #expect(throttle.allows(quiet, at: now))
            throttle.observe(lag: 200, at: now + 250)
        }
        #expect((refused > 0) == (perSecond > 100))
        #expect(throttle.needsRoom(at: 5_000))
        throttle.observe(lag: 0, at: 6_000)
        #expect(throttle.isIdle && !throttle.needsRoom(at: 6_000))
    }
}
