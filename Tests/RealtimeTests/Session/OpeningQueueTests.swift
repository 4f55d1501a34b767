import FluxCore
import FluxRealtime
import Testing

struct OpeningQueueTests {
    @Test func onlyALongLineIsShedAndOnlyItsOldest() {
        var queue = OpeningQueue<UInt64>(concurrent: 2, waiting: 100)
        for time in 0..<UInt64(12) { _ = queue.enqueue(time, at: time) }
        #expect(queue.shed(after: 100, at: 102) == [0, 1])
        #expect(queue.shed(after: 100, at: 60_000) == [2, 3])
        queue.yields = true
        #expect([queue.next(at: 100), queue.next(at: 100)] == [4, nil])
    }

    @Test func aShortQueueGetsMorePlacesOnceItIsOverdue() {
        var queue = OpeningQueue<Int>(concurrent: 2, waiting: 100)
        func begin(at now: UInt64) -> [Int] { Array(AnyIterator { queue.next(at: now) }) }
        for session in 0..<10 { _ = queue.enqueue(session, at: 0) }
        #expect(begin(at: 10_000) == [0, 1])
        #expect(begin(at: 10_001) == Array(2..<8))
        for session in 10..<17 { _ = queue.enqueue(session, at: 10_001) }
        queue.finished()
        #expect(queue.isLong)
        #expect(begin(at: 30_000) == [])
    }

    @Test func withoutARateThereIsRoomForAQuarterOfThePlaces() {
        var queue = OpeningQueue<Int>(concurrent: 16, waiting: 100)
        func reservations() -> Int {
            (0..<10).count { _ in
                guard queue.hasRoom else { return false }
                queue.expect()
                return true
            }
        }
        #expect(reservations() == 4)
        for session in 0..<4 { _ = queue.enqueue(session, at: 0) }
        #expect(reservations() == 0)
        while queue.next(at: 0) != nil {}
        for _ in 0..<2 { queue.becameSlow() }
        #expect(reservations() == 0)
        for _ in 0..<2 { queue.slowFinished() }
        queue.finished()
        #expect(reservations() == 3)
        // Nobody has come.
        for second: UInt64 in 1...3 { queue.tick(at: second * 1_000) }
        #expect(reservations() == 3)
        queue.finished()
        queue.tick(at: 4_000)
        #expect(reservations() == 4)
    }

    @Test(arguments: [(30, 1_000, 84), (30, 3_000, 25), (900, 1_000, 400)] as [(Int, UInt64, Int)])
    func thereIsRoomForThreeSecondsOfOpeningsButNotForALongQueue(opened: Int, between: UInt64, room: Int) {
        var queue = OpeningQueue<Int>(concurrent: 100, waiting: 1_000)
        for tick: UInt64 in 1...20 {
            for _ in 0..<opened { queue.noteOpened() }
            queue.tick(at: tick * between)
        }
        var count = 0
        while queue.hasRoom, queue.enqueue(count, at: 0) { count += 1 }
        #expect(count == room)
    }

    @Test func aLoopThatLagsHasRoomForAFewUntilItRecovers() {
        var queue = OpeningQueue<Int>(concurrent: 32, waiting: 100)
        queue.observe(lag: 1_500)
        var count = 0
        while queue.hasRoom, queue.enqueue(count, at: 0) { count += 1 }
        #expect(count == 3)
        queue.observe(lag: 0)
        #expect(!queue.hasRoom)
        queue.observe(lag: 0)
        #expect(queue.hasRoom)
    }

    @Test func anExpectedLagLeavesRoomForAFewAndFades() {
        var queue = OpeningQueue<Int>(concurrent: 32, waiting: 100)
        queue.expectLag()
        var count = 0
        while queue.hasRoom, queue.enqueue(count, at: 0) { count += 1 }
        #expect(count == 3)
        for _ in 0..<3 {
            #expect(!queue.hasRoom)
            queue.observe(lag: 0)
        }
        #expect(queue.hasRoom)
    }

    @Test func aGuildTakesNeitherAllTurnsNorAllRoom() {
        var queue = OpeningQueue<Int>(concurrent: 1, waiting: 20)
        for session in 0..<20 { _ = queue.enqueue(session, at: 0) }
        queue.sort { $0 < 16 ? GuildID(1) : $0 < 18 ? GuildID(2) : nil }
        #expect(queue.unsorted(atMost: 5) == [18, 19])
        #expect(queue.shed(after: 100, at: 0) == Array(0..<6))
        var order: [Int] = []
        while let session = queue.next(at: 100) {
            order.append(session)
            queue.finished()
        }
        #expect(order == [6, 16, 7, 17, 8, 9, 10, 11, 12, 13, 14, 15, 18, 19])
    }
}
