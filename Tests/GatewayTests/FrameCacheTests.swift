import FluxCore
import FluxFuzzing
import FluxRealtime
import NIOCore
import Testing

@testable import FluxGateway

@Suite struct FrameCacheTests {
    private func waiting(_ runs: [EventRun], from first: UInt64) -> WaitingRuns {
        var waiting = WaitingRuns()
        for run in runs { waiting.append(run, first: waiting.isEmpty ? first : waiting.sequences.upperBound) }
        return waiting
    }

    private func event(_ kind: EventKind = .messageCreate, length: Int) -> StreamEvent {
        // Brackets, which must not be taken for the end of a batch.
        StreamEvent(kind: kind, body: Array(repeating: UInt8(ascii: "]"), count: length))
    }

    @Test(arguments: [false, true]) func aConnectionGetsTheBytesThatItWouldWriteItself(isBatched: Bool) {
        var random = SeededGenerator(seed: 7)
        let cache = FrameCache()
        var kept: [(cached: ByteBuffer, own: ByteBuffer)] = []
        for round in 0..<40 {
            // Every form of a frame's header, and batches that are full by count and by size.
            let (count, longest) = [(3, 120), (70, 10), (20, 3000), (1, 70_000)][round % 4]
            let runs = (0..<3).map { _ in
                EventRun(
                    (0..<Int.random(in: 1...count, using: &random)).map { _ in
                        event(
                            EventKind.allCases.randomElement(using: &random)!,
                            length: round == 3 ? longest : .random(in: 1...longest, using: &random))
                    })
            }
            for _ in 0..<12 {
                let first = UInt64.random(in: 1000...9000, using: &random) * (Bool.random(using: &random) ? 1 : 1000)
                let held = waiting(
                    [runs, runs, [runs[0]], [runs[0], runs[2]]].randomElement(using: &random)!, from: first)
                var own = OutboundFrames(compression: nil, isBatched: isBatched)
                held.write(to: &own)
                own.seal()
                let cached = cache.frames(of: held, isBatched: isBatched)
                #expect(cached == own.buffer)
                if let cached, first % 5 == 0 { kept.append((cached, own.buffer)) }
            }
        }
        #expect(!kept.isEmpty && kept.allSatisfy { $0.cached == $0.own })
    }

    @Test func itLeavesOutWhatItCannotShare() {
        let cache = FrameCache()
        let two = EventRun([event(length: 1), event(length: 1)])
        #expect(cache.frames(of: waiting([two], from: 98), isBatched: false) != nil)
        #expect(cache.frames(of: waiting([two], from: 99), isBatched: false) == nil)
        let large = EventRun([event(length: FrameCache.byteLimit)])
        #expect(cache.frames(of: waiting([large], from: 1), isBatched: false) == nil)
    }

    @Test func itKeepsNoEventsBeyondTheTurn() {
        let cache = FrameCache()
        var run = EventRun([event(length: 1)])
        _ = cache.frames(of: waiting([run], from: 1), isBatched: false)
        cache.forget()
        let isReleased = isKnownUniquelyReferenced(&run)
        #expect(isReleased)
    }
}
