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
        #expect([queue.next(), queue.next()] == [4, nil])
    }

    @Test func aGuildTakesNeitherAllTurnsNorAllRoom() {
        var queue = OpeningQueue<Int>(concurrent: 1, waiting: 20)
        for session in 0..<20 { _ = queue.enqueue(session, at: 0) }
        queue.sort { $0 < 16 ? GuildID(1) : $0 < 18 ? GuildID(2) : nil }
        #expect(queue.unsorted(atMost: 5) == [18, 19])
        #expect(queue.shed(after: 100, at: 0) == Array(0..<6))
        var order: [Int] = []
        while let session = queue.next() {
            order.append(session)
            queue.finished()
        }
        #expect(order == [6, 16, 7, 17, 8, 9, 10, 11, 12, 13, 14, 15, 18, 19])
    }
}
