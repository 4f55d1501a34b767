import FluxCore
import FluxTestSupport
import NIOConcurrencyHelpers
import Testing

@testable import FluxStore

@Suite(.timeLimit(.minutes(5)))
struct DatabaseChangesTests {
    private let changes = DatabaseChanges()

    private func observe(_ transactions: Int64 = 7, daysAhead: Int64 = 0) {
        changes.observe(.init(transactions: transactions, time: .now().adding(seconds: daysAhead * 86_400)))
    }

    /// Returns once the task sleeps, which shows when an observation has passed it by.
    private func sleeper(until due: Timestamp? = nil) async throws -> Task<Void, Never> {
        observe()
        let (count, isAsleep) = (changes.count, NIOLockedValueBox(false))
        let task = Task { await changes.wait(after: count, orUntil: due) { isAsleep.withLockedValue { $0 = true } } }
        while !isAsleep.withLockedValue({ $0 }) {
            try await Task.sleep(for: .milliseconds(1))
            observe()
        }
        #expect(changes.count == count)
        return task
    }

    @Test("A commit, a failed poll, a signal and a cancellation each end a wait", arguments: 0..<4)
    func wakes(cause: Int) async throws {
        let task = try await sleeper()
        switch cause {
        case 0: observe(8)
        case 1: changes.observe(nil)
        case 2: changes.signal()
        default: task.cancel()
        }
        await task.value
    }

    @Test("A change between the reading and the wait is not missed, and nobody sleeps without observations")
    func noLostWakeUp() async {
        await changes.wait(after: changes.count)
        observe()
        let count = changes.count
        observe(8)
        await changes.wait(after: count)
    }

    @Test("Only an observation without a change confirms an earlier reading")
    func confirmation() {
        observe()
        let (count, sent) = (changes.count, ContinuousClock.now)
        changes.observe(.init(transactions: 7, time: .now()), sent: sent)
        #expect(changes.unchangedUntil(after: count) == sent)
        observe(8)
        #expect(changes.unchangedUntil(after: count) == nil)
        changes.observe(nil)
        #expect(changes.unchangedUntil(after: changes.count) == nil)
    }

    @Test("Routine commits are no change for those who leave them out, and hide no other")
    func routine() {
        observe()
        let (all, others) = (changes.count, changes.withoutRoutine.count)
        changes.signal(isRoutine: true)
        changes.observe(.init(transactions: 9, routine: 2, time: .now()))
        #expect(changes.count == all + 2 && changes.withoutRoutine.count == others)
        changes.observe(.init(transactions: 12, routine: 4, time: .now()))
        changes.signal()
        #expect(changes.withoutRoutine.count == others + 2)
    }

    @Test("A clock that steps past the due time ends the wait")
    func clockStep() async throws {
        let task = try await sleeper(until: .now().adding(seconds: 86_400))
        observe(daysAhead: 2)
        await task.value
    }

    @Test("A clock that goes back counts as a change")
    func clockGoesBack() {
        observe(daysAhead: 2)
        let count = changes.count
        observe()
        #expect(changes.count > count)
    }

    @Test("The next due time is the earliest, and null and infinity are none")
    func nextDue() async throws {
        let test = try await TestPostgres.shared.database()
        defer { test.drop() }
        let database = try test.open()
        let (none, never) = ("SELECT now() WHERE false", "SELECT 'infinity'::timestamptz")
        #expect(try await NextDue("none", none, never).read(in: database) == nil)
        let some = NextDue("some", none, "SELECT to_timestamp(9)", "SELECT to_timestamp(5)")
        #expect(try await some.read(in: database)?.seconds == 5)
        await database.close()
    }
}
