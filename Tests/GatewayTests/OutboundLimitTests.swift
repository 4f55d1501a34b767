import NIOCore
import Testing

@testable import FluxGateway

/// When frames leave, and how many may wait.
@Suite struct OutboundLimitTests {
    private static func moment(_ milliseconds: Int64) -> NIODeadline {
        .uptimeNanoseconds(UInt64(milliseconds) * 1_000_000)
    }

    @Test func theFirstBatchAfterAPauseLeavesAtOnceAndWhatFollowsIsCollected() {
        var window = BatchWindow(length: .milliseconds(8))
        #expect(window.decide(at: Self.moment(100)) == .send)
        #expect(window.decide(at: Self.moment(103)) == .collect(for: .milliseconds(5)))
        #expect(window.decide(at: Self.moment(104)) == .collecting)
        window.close()
        #expect(window.decide(at: Self.moment(108)) == .send)
        // The timer may be early.
        window.close()
        #expect(window.decide(at: Self.moment(115)) == .collect(for: .milliseconds(1)))
        window.close()
        #expect(window.decide(at: Self.moment(300)) == .send)
    }

    @Test func withoutAWindowNothingWaits() {
        var window = BatchWindow(length: .zero)
        for time in [1, 1, 2] as [Int64] { #expect(window.decide(at: Self.moment(time)) == .send) }
    }

    @Test func whatComesInOneTurnIsHeldBackAndMakesNobodySlow() {
        var backlog = Backlog(limit: 1 << 20)
        let fits = backlog.took(unsent: Backlog.room)
        #expect(!fits)
        let isHeldBack = backlog.took(unsent: Backlog.room + 1)
        #expect(isHeldBack)
        for _ in 0..<100 { backlog.letPass(1 << 20) }
        #expect(backlog.isHoldingBack)
        #expect(!backlog.isTooLong)
        backlog.caughtUp()
        #expect(!backlog.isHoldingBack)
    }

    @Test func whoReadsNothingThoughThereWasTimeIsTooSlow() {
        var backlog = Backlog(limit: 1 << 20)
        _ = backlog.took(unsent: 300 << 10)
        backlog.letPass(1 << 20)
        backlog.look(unsent: 300 << 10, left: 300 << 10)
        for _ in 1..<Backlog.maximumQuietLooks { backlog.look(unsent: 300 << 10, left: 300 << 10) }
        #expect(!backlog.isTooLong)
        // However little it reads.
        backlog.look(unsent: 300 << 10, left: 299 << 10)
        for _ in 1..<Backlog.maximumQuietLooks { backlog.look(unsent: 300 << 10, left: 299 << 10) }
        #expect(!backlog.isTooLong)
        backlog.look(unsent: 300 << 10, left: 299 << 10)
        #expect(backlog.isTooLong)
    }

    @Test func whoReadsNothingMayHaveAsMuchWaitingAsTheLimit() {
        var backlog = Backlog(limit: 1 << 20)
        _ = backlog.took(unsent: 300 << 10)
        backlog.letPass(700 << 10)
        for _ in 0..<100 { backlog.look(unsent: 300 << 10, left: 300 << 10) }
        #expect(!backlog.isTooLong)
        backlog.letPass(100 << 10)
        backlog.look(unsent: 300 << 10, left: 300 << 10)
        #expect(backlog.isTooLong)
    }

    @Test func answersThatNobodyReadsAreBounded() {
        var backlog = Backlog(limit: 100)
        for _ in 0..<10 {
            backlog.answered(100)
            backlog.clientHasTaken()
        }
        #expect(!backlog.isTooLong)
        backlog.answered(100)
        backlog.answered(1)
        #expect(backlog.isTooLong)
    }
}
