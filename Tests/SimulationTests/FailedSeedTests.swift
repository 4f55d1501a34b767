import FluxFuzzing
import FluxSimulation
import Testing

/// Replays `Tests/failed-seeds.txt`, which describes each failure. `flux-bench sim` does so much faster in a release build.
@Suite(.long) struct FailedSeedTests {
    @Test(arguments: try FailedSeed.all(of: "aFailedSendMayBeOvertaken").map { ($0.seed, $0.world.seconds) })
    func aFailedSendMayBeOvertaken(seed: UInt64, seconds: Int) throws { try replay(seed) }

    @Test(arguments: try FailedSeed.all(of: "aLinkEndsWithItsProcess").map { ($0.seed, $0.world.seconds) })
    func aLinkEndsWithItsProcess(seed: UInt64, seconds: Int) throws { try replay(seed) }

    @Test(arguments: try FailedSeed.all(of: "aFormerOwnerServesNoLog").map { ($0.seed, $0.world.seconds) })
    func aFormerOwnerServesNoLog(seed: UInt64, seconds: Int) throws { try replay(seed) }

    @Test func aCorrectionMayNotify() throws { try replay() }
    @Test func aReturningMemberGetsTheStoredCount() throws { try replay() }
    @Test func aRetractedMessageLeavesNoMark() throws { try replay() }
    @Test func aMessageMayLieBelowARetractedOne() throws { try replay() }

    @Test(arguments: try FailedSeed.all(of: "aFailedMarkIsRetried").map(\.seed))
    func aFailedMarkIsRetried(seed: UInt64) throws { try replay(seed) }

    @Test func aMessageAfterALateOwnOneIsAnnounced() throws { try replay() }
    @Test func aLateOwnMessageKeepsALaterMark() throws { try replay() }
    @Test func aRetractionKeepsTheStoredMark() throws { try replay() }
    @Test func aBurstKeepsTheMarkBeforeIt() throws { try replay() }
    @Test func aRetractedIDMovesWithItsSession() throws { try replay() }
    @Test func aLateAckKeepsALaterMark() throws { try replay() }
    @Test func aReturningRelayGetsTheLostEventsOfADM() throws { try replay() }
    @Test func aStoredMarkHidesNoMessage() throws { try replay() }
    @Test func aMessageAboveARetractedIDIsAnnounced() throws { try replay() }
    @Test func aRollbackEndsTheWaitForAGap() throws { try replay() }
    @Test func aRetractionEndsTheWaitForAGapInADM() throws { try replay() }
    @Test func aGapEndsAtACommittedEntry() throws { try replay() }
    @Test func aSessionBetweenLoopsIsAListener() throws { try replay() }
    @Test func aRelayOutlivesAChangeOfLoops() throws { try replay() }
    @Test func aSessionIsFrozenOnlyAfterItsReplay() throws { try replay() }

    /// Plays the seeds of the calling test, or one of them.
    private func replay(_ seed: UInt64? = nil, of test: String = #function) throws {
        let runs = try FailedSeed.all(of: String(test.prefix { $0 != "(" })).filter { seed == nil || $0.seed == seed }
        try #require(!runs.isEmpty)
        for run in runs { #expect(SimulationRun.run(seed: run.seed, run.world).violations == [], "seed \(run.seed)") }
    }
}

extension SimulationConfiguration {
    /// The default world, cut short, with open DMs, and without watching clients unless they are asked for.
    init(seconds: Int, watchingClients: Int = 0) {
        self.init()
        self.watchingClients = watchingClients
        self.seconds = seconds
        closesDirectMessages = false
    }
}
