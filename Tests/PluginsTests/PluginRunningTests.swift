import FluxCore
import Testing

@testable import FluxPlugins

@Suite struct PluginRunningTests {
    private let now = ContinuousClock.now
    private let key = ValueKey(userID: UserID(0), name: "count")

    @Test func theQueuesOfANodeShareALimit() {
        let total = QueuedBytes.Total(0)
        var full = (0..<PluginLimits.allQueuedBytes / PluginLimits.queuedBytes).map { _ in QueuedBytes(total: total) }
        for queue in full { queue.count = PluginLimits.queuedBytes }
        let other = QueuedBytes(total: total)
        #expect(other.hasRoom(for: 1_000) && !other.hasRoom(for: 1 << 20))
        full.removeLast()
        #expect(other.hasRoom(for: 1 << 20))
        withExtendedLifetime(full) {}
    }

    @Test func importsAndHandlersTakeTurns() {
        var pace = ImportPace()
        pace.applied(hasMore: true, at: now)
        #expect(pace.isDue(at: now, isIdle: true) && !pace.isDue(at: now, isIdle: false))
        #expect(pace.isDue(at: now + .seconds(1), isIdle: false))
        pace.failed(mayHaveCommitted: false, at: now)
        #expect(!pace.isDue(at: now, isIdle: true) && !pace.keepsFailing)
        for _ in 0..<2 { pace.failed(mayHaveCommitted: true, at: now) }
        #expect(pace.isDue(at: now, isIdle: false) && pace.keepsFailing)
    }

    @Test func aFullQueueDropsItsOldestEventsAndKeepsInteractions() {
        var queue = EventQueue()
        queue.append(.init(kind: .interactionCreate, body: [], time: now))
        for id in 1...1_001 {
            queue.append(.init(kind: .messageCreate, body: [], channelID: ChannelID(UInt64(id)), time: now))
        }
        queue.remove(channel: ChannelID(3))
        let (first, second) = (queue.next(at: now), queue.next(at: now))
        #expect(queue.dropped == 2 && first?.kind == .interactionCreate && second?.channelID == ChannelID(4))
        let late = queue.next(at: now + PluginLimits.queuedTime)
        #expect(late == nil && queue.dropped == 999)
        for _ in 1...5 {
            queue.append(.init(kind: .messageCreate, body: .init(repeating: 0, count: 1 << 20), time: now))
        }
        #expect(queue.dropped == 1_000)
    }

    @Test func onlyRepeatedFailuresOfItsOwnPauseAPlugin() {
        func pauses(_ outcomes: [HandlerFailure.Kind?], apart seconds: Int = 1) -> Bool {
            var count = FailureCount()
            for (index, outcome) in outcomes.enumerated() { count.record(outcome, at: now + .seconds(index * seconds)) }
            return count.demandsPause
        }
        let nine = [HandlerFailure.Kind?](repeating: .error, count: 9)
        #expect(pauses(nine + [.error]))
        #expect(!pauses(nine + [nil, .error]))
        #expect(!pauses(nine + [.interrupted]))
        #expect(pauses([.limit, nil, .limit, nil, .limit]))
        #expect(!pauses([.limit, .limit, .limit], apart: 400))
    }

    @Test func changesAreCommittedOnlyWithTheCompletionOfTheirWork() {
        var buffer = WriteBuffer()
        buffer.begin(completion: PluginWork(join: 5, of: UserID(7)).completion)
        buffer.acceptIfChanged()
        buffer.draft.values[key] = StoredValue(1)
        #expect(buffer.isCommitted && buffer[key] == StoredValue(1))
        var interrupted = buffer
        interrupted.discard()
        #expect(interrupted.isCommitted && interrupted[key] == nil)
        buffer.acceptIfChanged()
        #expect(buffer.accepted.handledJoins == [5] && buffer.accepted.values.count == 1)
    }

    @Test func changesCountUntilTheyAreCommittedOrDiscarded() throws {
        var buffer = WriteBuffer()
        try buffer.count(bytes: 300_000)
        buffer.draft.values[key] = StoredValue(1)
        #expect(buffer.heldBytes == 300_000 && !buffer.isFull)
        buffer.accept()
        _ = buffer.beginCommit()
        try buffer.count(bytes: 500)
        #expect(buffer.heldBytes == 300_500 && buffer.isFull)
        buffer.finishCommit()
        #expect(buffer.heldBytes == 500)
        buffer.discard()
        #expect(buffer.heldBytes == 0)
    }

    @Test func aFailedCommitIsPartOfTheNext() {
        var buffer = WriteBuffer()
        buffer.accepted.values[key] = StoredValue(1)
        buffer.accepted.handledJoins = [5]
        _ = buffer.beginCommit()
        #expect(!buffer.isCommitted && buffer[key] == StoredValue(1))
        buffer.accepted.values[key] = StoredValue(2)
        let retry = buffer.beginCommit()
        #expect(retry.values[key] == StoredValue(2) && retry.handledJoins == [5])
        buffer.accepted.values[key] = StoredValue(3)
        buffer.finishCommit()
        #expect(buffer[key] == StoredValue(3))
    }

    @Test func aTimerSkipsMissedRunsAndItsHandlerMayCancelIt() {
        let start = Timestamp(microseconds: 0)
        let name = TimerKey(name: "tick", key: "")
        let timer = PluginTimer(userID: UserID(0), due: start, every: 60, data: StoredValue(.null))
        #expect(timer.next(after: start.adding(seconds: 601))?.due == start.adding(seconds: 660))
        var buffer = WriteBuffer()
        buffer.begin(completion: PluginWork(timer, name, at: start).completion)
        buffer.draft.timers[name] = .some(nil)
        buffer.accept()
        #expect(buffer.accepted.timers == [name: nil])
    }

    @Test func printsPushNoErrorOutOfTheLog() {
        var buffer = WriteBuffer()
        for _ in 1...2 { buffer.log("bro\0ken", isError: true) }
        for _ in 1...150 { buffer.log(String(repeating: "a", count: 600), isError: false) }
        let log = buffer.accepted.log
        #expect(log.first == PluginChanges.LogLine(text: "broken", isError: true, count: 2))
        #expect(log.count == 101 && log.last?.text.count == 500)
    }

    @Test func aPluginFollowsItsGuildsOwner() {
        let run = PluginRun(guildID: GuildID(1), pluginID: "trial", botID: UserID(2), number: 4)
        var plugin = EnabledPlugin(latestRun: run, revision: 1, digest: "d", configured: "", notified: "")
        #expect(plugin.step(ownsGuild: false, ownRun: nil) == .keep)
        #expect(plugin.step(ownsGuild: true, ownRun: nil) == .start)
        #expect(plugin.step(ownsGuild: true, ownRun: 5) == .keep)
        #expect(plugin.step(ownsGuild: false, ownRun: 4) == .handOver)
        #expect(plugin.step(ownsGuild: true, ownRun: 3) == .stop)
        plugin.halt = .paused
        #expect(plugin.step(ownsGuild: true, ownRun: 4) == .stop)
        #expect(plugin.step(ownsGuild: true, ownRun: nil) == .notifyOwner)
        plugin.notified = plugin.notice
        #expect(plugin.step(ownsGuild: true, ownRun: nil) == .keep)
    }
}
