import FluxRealtime
import Testing

@Suite struct StrandedStepTests {
    private func step(
        after waited: UInt64, hasDied: Bool = true, queued: Int = 1, searches: Int = 0, room: OpeningRoom = .free
    ) -> StrandedStep {
        StrandedStep(waited: waited, hasHolderDied: hasDied, queued: queued, searches: searches, room: room)
    }

    @Test func aSessionIsSearchedForUnlessThousandsHaveDiedWithItsNode() {
        #expect(step(after: 0) == .search)
        #expect(step(after: 0, searches: 128) == .wait)
        #expect(step(after: 0, queued: 129) == .identify)
        #expect(step(after: 5_001, searches: 128) == .identify)
    }

    @Test func aSessionWhoseNodeMayLiveIsNeverGivenUp() {
        #expect(step(after: 14_000, hasDied: false, queued: 10_000) == .search)
        #expect(step(after: 14_000, hasDied: false, searches: 128) == .wait)
        #expect(step(after: 15_001, hasDied: false, searches: 128) == .retryLater)
        #expect(step(after: 0, hasDied: false, room: .guildIsLoading) == .search)
    }

    @Test(arguments: [true, false]) func nobodyIdentifiesOnAFullLoopOrWaitsUntilTheTimeout(hasDied: Bool) {
        #expect(step(after: 15_000, hasDied: hasDied, queued: 10_000, room: .full) == .wait)
        #expect(step(after: 15_001, hasDied: hasDied, queued: 10_000, room: .full) == .retryLater)
    }

    @Test func aGuildThatNeverLoadsDelaysOthersForTenSeconds() {
        #expect(step(after: 10_000, room: .guildIsLoading) == .wait)
        #expect(step(after: 10_001, room: .guildIsLoading) == .identify)
    }
}
