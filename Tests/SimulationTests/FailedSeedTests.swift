import FluxFuzzing
import FluxSimulation
import Testing

/// Every seed that has ever failed. A world plays the same up to its end, however long it is, so a run may end just after its violation.
@Suite struct FailedSeedTests {
    /// A send failed, its error was lost, and its repeat was stored behind later sends.
    @Test(arguments: [(15, 30), (33, 16), (45, 32), (58, 56), (60, 45), (83, 48), (91, 44), (131, 19)])
    func aFailedSendMayBeOvertaken(seed: UInt64, seconds: Int) { replay(seed, for: seconds) }

    /// A host died with some sends, and its next process was sent the following ones.
    @Test(arguments: [(26, 7), (200, 52)])
    func aLinkEndsWithItsProcess(seed: UInt64, seconds: Int) { replay(seed, for: seconds) }

    /// An owner that had lost its lease served a log without its successor's events.
    @Test(arguments: [(2_109_821_065, 29)])
    func aFormerOwnerServesNoLog(seed: UInt64, seconds: Int) { replay(seed, for: seconds) }

    /// A correction went to a watching client that wants all messages of another channel, which the check did not allow.
    @Test func aCorrectionMayNotify() {
        var world = SimulationConfiguration(seconds: 12, watchingClients: 5)
        (world.nodes, world.guilds, world.clients) = (2, 2, 5)
        (world.faultInterval, world.operationsPerSecond) = (0.7, 60)
        #expect(SimulationRun.run(seed: 225, world).violations == [])
    }

    /// A member returned to a guild in an open session, and was recounted from a stored mark that lagged.
    @Test func aReturningMemberGetsTheStoredCount() {
        #expect(SimulationRun.run(seed: 3_433_742_937_133, SimulationConfiguration()).violations == [])
    }

    /// A client's mark stayed at its own retracted message, above the first ids of the next owner.
    @Test func aRetractedMessageLeavesNoMark() {
        #expect(SimulationRun.run(seed: 1_798_462_678_733, SimulationConfiguration()).violations == [])
    }

    /// A new owner's message crossed a deleted tail that ended in a higher, retracted id, which the check did not allow.
    @Test func aMessageMayLieBelowARetractedOne() {
        #expect(SimulationRun.run(seed: 1_798_518_500_243, SimulationConfiguration()).violations == [])
    }

    /// A mark's write failed while its owner lived, and nothing retried it.
    @Test(.long, arguments: [476, 1_798_522_200_464, 1_798_522_200_524, 1_798_522_200_573])
    func aFailedMarkIsRetried(seed: UInt64) {
        #expect(SimulationRun.run(seed: seed, SimulationConfiguration()).violations == [])
    }

    /// A client's own message came after a manual ack had overtaken it, and the next message was withheld.
    @Test func aMessageAfterALateOwnOneIsAnnounced() {
        #expect(SimulationRun.run(seed: 1_798_522_200_440, SimulationConfiguration()).violations == [])
    }

    /// A channel came into view after an ack, and a late own message cancelled the recount that carried the mark.
    @Test func aLateOwnMessageKeepsALaterMark() {
        #expect(SimulationRun.run(seed: 1_798_593_279_274, SimulationConfiguration()).violations == [])
    }

    /// A new owner stored the mark of an uncommitted own message, and the retraction took the session's mark below it.
    @Test func aRetractionKeepsTheStoredMark() {
        #expect(SimulationRun.run(seed: 1_798_671_005_802, SimulationConfiguration()).violations == [])
    }

    /// A burst of own messages pushed the mark before them out of a session's recent marks.
    @Test(.long) func aBurstKeepsTheMarkBeforeIt() {
        #expect(SimulationRun.run(seed: 1_798_671_008_247, SimulationConfiguration()).violations == [])
    }

    /// A session moved to a loop that had not seen a retraction, and an unread channel showed as read.
    @Test(.long) func aRetractedIDMovesWithItsSession() {
        #expect(SimulationRun.run(seed: 1_798_671_007_824, SimulationConfiguration()).violations == [])
    }

    /// A channel came into view after an own message, and a late ack cancelled the recount that carried the mark.
    @Test(.long) func aLateAckKeepsALaterMark() {
        #expect(SimulationRun.run(seed: 1_798_705_009_431, SimulationConfiguration()).violations == [])
    }

    /// A DM changed owners while a recipient's relay was cut off, and nobody looked for the events that were lost.
    @Test(.long) func aReturningRelayGetsTheLostEventsOfADM() {
        #expect(SimulationRun.run(seed: 1_798_705_009_699, SimulationConfiguration()).violations == [])
    }

    /// A recount brought a stored mark before its ack, and a channel with withheld messages showed as read.
    @Test(.long) func aStoredMarkHidesNoMessage() {
        #expect(SimulationRun.run(seed: 1_798_730_401_649, SimulationConfiguration()).violations == [])
    }

    /// A message below a retracted id was announced, so the first one above it was withheld, and the channel showed as read.
    @Test(.long) func aMessageAboveARetractedIDIsAnnounced() {
        #expect(SimulationRun.run(seed: 1_798_745_205_135, SimulationConfiguration()).violations == [])
    }

    /// A client waited for the gap before an uncommitted event, and never reached the rollback behind it.
    @Test(.long) func aRollbackEndsTheWaitForAGap() {
        #expect(SimulationRun.run(seed: 1_798_745_208_649, SimulationConfiguration()).violations == [])
    }

    private func replay(_ seed: UInt64, for seconds: Int) {
        #expect(SimulationRun.run(seed: seed, SimulationConfiguration(seconds: seconds)).violations == [])
    }
}

extension SimulationConfiguration {
    /// The default world, cut short, and without watching clients unless they are asked for.
    init(seconds: Int, watchingClients: Int = 0) {
        self.init()
        self.watchingClients = watchingClients
        self.seconds = seconds
    }
}
