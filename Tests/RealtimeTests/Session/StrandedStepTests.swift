import FluxRealtime
import Testing

@Suite struct StrandedStepTests {
    private func step(
        after waited: UInt64, hasDied: Bool = true, searches: Int = 0, lost: Int = 0, room: OpeningRoom = .free
    ) -> StrandedStep {
        StrandedStep(waited: waited, hasHolderDied: hasDied, searches: searches, lost: lost, room: room)
    }

    @Test func aSessionIsSearchedForUntilManyAreKnownToBeLost() {
        #expect(step(after: 0, lost: 127) == .search)
        #expect(step(after: 5_000, searches: 128) == .wait)
        #expect(step(after: 0, lost: 128) == .giveUp)
        #expect(step(after: 5_001, searches: 128) == .giveUp)
    }

    @Test func aLateClientIsSearchedForOnlyOnACalmLoop() {
        #expect(step(after: 6_000) == .search)
        #expect(step(after: 6_000, searches: 1) == .giveUp)
        #expect(step(after: 6_000, lost: 1) == .giveUp)
        #expect(step(after: 6_000, room: .full) == .giveUp)
    }

    @Test func aSessionWhoseNodeMayLiveIsNeverGivenUp() {
        #expect(step(after: 14_000, hasDied: false, lost: 10_000) == .search)
        #expect(step(after: 15_000, hasDied: false, searches: 128) == .wait)
        #expect(step(after: 15_001, hasDied: false, searches: 128) == .retryLater)
    }

    @Test func nobodyIdentifiesOnAFullLoop() {
        #expect(StrandedStep.admits(waited: 0, room: .free))
        #expect(!StrandedStep.admits(waited: 60_000, room: .full))
    }

    @Test func aFewIdentifyOnALoopThatStaysFull() {
        #expect(!StrandedStep.admits(waited: 10_000, room: .full, isFavoured: true))
        #expect(StrandedStep.admits(waited: 10_001, room: .full, isFavoured: true))
    }

    @Test func aGuildThatNeverLoadsDelaysOthersForTenSeconds() {
        #expect(!StrandedStep.admits(waited: 10_000, room: .guildIsLoading))
        #expect(StrandedStep.admits(waited: 10_001, room: .guildIsLoading))
    }
}
