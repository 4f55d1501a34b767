import FluxCore
import Testing

@testable import FluxRealtime

@Suite struct RegistrationQueueTests {
    private let users = (1...10).map { StreamKey.user(Snowflake(UInt64($0))) }
    private let guilds = (11...13).map { StreamKey.guild(Snowflake(UInt64($0))) }

    private func begin(
        _ queue: inout RegistrationQueue, at now: UInt64 = 0,
        _ prospect: (StreamKey) -> RegistrationQueue.Prospect = { _ in .reachable }
    ) -> [StreamKey] {
        var keys: [StreamKey] = []
        while let key = queue.next(at: now, prospect) { keys.append(key) }
        return keys
    }

    @Test func guildsGoFirstAndEveryStreamIsAskedForOnce() {
        var queue = RegistrationQueue(places: 4, timeout: 100)
        for key in users + guilds + users + guilds { queue.enqueue(key) }
        #expect(begin(&queue) == Array(guilds[..<2]))
        for key in guilds[..<2] { queue.finished(key) }
        #expect(begin(&queue) == [guilds[2]] + users[..<2])
        for key in [guilds[2]] + users[..<2] { queue.finished(key) }
        #expect(begin(&queue) == Array(users[2..<6]))
        for key in users[2..<6] { queue.finished(key) }
        #expect(begin(&queue) == Array(users[6...]))
        #expect(!queue.hasWaiting)
    }

    @Test func heldUsersKeepTheirOrderWhileGuildsGoOn() {
        var queue = RegistrationQueue(places: 8, timeout: 100)
        queue.holdUsers(true, at: 0)
        for key in users[..<3] + guilds[..<1] { queue.enqueue(key) }
        #expect(begin(&queue) == [guilds[0]] && queue.hasWaiting)
        queue.holdUsers(false, at: 0)
        #expect(begin(&queue) == Array(users[..<3]))
    }

    @Test func aGuildThatNeverLoadsHoldsUsersForThirtySeconds() {
        var queue = RegistrationQueue(places: 8, timeout: 100)
        queue.enqueue(users[0])
        for now: UInt64 in [500, 30_500] {
            queue.holdUsers(true, at: now)
            #expect(begin(&queue, at: now) == [])
        }
        queue.holdUsers(true, at: 30_501)
        #expect(begin(&queue, at: 30_501) == [users[0]])
    }

    @Test func anUnreachableOwnerTakesNoPlaceAndIsTriedAgain() {
        var queue = RegistrationQueue(places: 2, timeout: 100)
        for key in users[..<4] { queue.enqueue(key) }
        let prospects: [StreamKey: RegistrationQueue.Prospect] = [users[0]: .unreachable, users[1]: .settled]
        #expect(begin(&queue) { prospects[$0] ?? .reachable } == [users[2], users[3]])
        for key in users[2...3] { queue.finished(key) }
        #expect(begin(&queue) == [] && queue.hasWaiting)
        queue.retry(at: 1)
        #expect(begin(&queue) == [users[0]])
    }

    @Test func anOwnerThatHangsLosesItsPlace() {
        var queue = RegistrationQueue(places: 1, timeout: 100)
        for key in users[..<2] { queue.enqueue(key) }
        #expect(begin(&queue) == [users[0]])
        queue.retry(at: 99)
        #expect(begin(&queue, at: 99) == [])
        queue.retry(at: 100)
        #expect(begin(&queue, at: 100) == [users[1]])
    }
}
