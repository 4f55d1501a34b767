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
}
