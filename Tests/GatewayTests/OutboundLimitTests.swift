import Testing

@testable import FluxGateway

/// How many frames may wait.
@Suite struct OutboundLimitTests {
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
