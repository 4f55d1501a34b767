import FluxSimulation
import Foundation
import Testing

/// Whole clusters with clients, on virtual time. `flux-bench sim` runs the same worlds by the thousand.
@Suite struct SimulationRunTests {
    /// A small world in which much goes wrong.
    private static let eventful: SimulationConfiguration = {
        var configuration = SimulationConfiguration()
        configuration.nodes = 3
        configuration.seconds = 20
        configuration.guilds = 2
        configuration.clients = 5
        configuration.watchingClients = 0
        configuration.faultInterval = 2
        configuration.closesDirectMessages = false
        configuration.checksLiveness = false
        configuration.usesReadLeases = false
        return configuration
    }()

    /// The same with read leases. The worlds without them stand for a cluster whose version has not risen yet.
    private static let leased: SimulationConfiguration = {
        var configuration = eventful
        configuration.usesReadLeases = true
        return configuration
    }()

    /// People lose access to their DMs. Other faults are rarer, so that most of those requests succeed.
    private static let closing: SimulationConfiguration = {
        var configuration = eventful
        (configuration.seconds, configuration.faultInterval, configuration.operationsPerSecond) = (25, 6, 30)
        configuration.closesDirectMessages = true
        return configuration
    }()

    /// The same with three clients that watch channels.
    private static let watched: SimulationConfiguration = {
        var configuration = eventful
        configuration.watchingClients = 3
        return configuration
    }()

    static let seeds: ClosedRange<UInt64> = 1...6
    private static let watchedSeeds: ClosedRange<UInt64> = 1...3

    @Test(arguments: seeds) func whateverFailsNothingThatWasPromisedIsBroken(seed: UInt64) {
        let report = SimulationRun.run(seed: seed, Self.leased)
        #expect(report.violations == [], "flux-bench sim --seed \(seed) with 3 nodes for 20 seconds")
        #expect(report.operations > 1_500 && report.faults > 0)
    }

    @Test func watchingClientsEndWithWhatIsStored() {
        var counts = WatchCounts()
        for seed in Self.watchedSeeds {
            let report = SimulationRun.run(seed: seed, Self.watched)
            #expect(report.violations == [], "seed \(seed)")
            counts.add(report.watch)
        }
        for (name, count) in counts.named { #expect(count > 0, "no \(name)") }
        // One event for a channel that becomes unread, not one for each message.
        #expect(counts.unreadEvents * 2 < counts.withheld)
    }

    @Test func eachLossOfAccessToADMHoldsAcrossACutLink() {
        var refusals: [DirectLoss: Int] = [:]
        for seed: UInt64 in 1...3 {
            let report = SimulationRun.run(seed: seed, Self.closing)
            #expect(report.violations == [], "seed \(seed)")
            refusals.merge(report.refusalsAcrossCuts, uniquingKeysWith: +)
        }
        #expect(Set(refusals.keys) == Set(DirectLoss.allCases))
    }

    /// In the last seed, a node counted the time in which it was cut off as healthy.
    @Test(arguments: Array(0..<UInt64(LivenessWorld.Fault.allCases.count)) + [1_799_090_000_207])
    func serviceReturnsWhileAFaultLasts(seed: UInt64) { #expect(LivenessWorld.run(seed: seed) == nil) }

    @Test func aSeedRepeatsItsHistoryEventByEvent() {
        let reports = (0..<2).map { _ in SimulationRun.run(seed: 4, Self.watched, isTraced: true) }
        #expect(reports[0].trace == reports[1].trace)
        #expect(reports[0].digest == reports[1].digest)
        // Whether it is written down or not makes no difference.
        #expect(SimulationRun.run(seed: 4, Self.watched).digest == reports[0].digest)
        #expect(SimulationRun.run(seed: 5, Self.watched).digest != reports[0].digest)
    }

    /// The checks see what they are there for: each mistake is found at its recorded seed, by the check of what it breaks.
    /// A change of the model can make a seed stale. `FLUX_FIND_SEEDS=1` then searches for another, which takes long.
    @Test(arguments: PlantedBug.allCases) func aPlantedBugIsFound(bug: PlantedBug) {
        let (configuration, seed) = (Self.world(for: bug), bug.recordedSeed)
        func isFound(at seed: UInt64) -> Bool {
            SimulationRun.run(seed: seed, configuration, planting: bug).violations.first?.contains(" \(bug.broken): ")
                == true
        }
        guard isFound(at: seed) else {
            var remedy = "For a new one, run: FLUX_FIND_SEEDS=1 scripts/test --filter aPlantedBugIsFound"
            if ProcessInfo.processInfo.environment["FLUX_FIND_SEEDS"] != nil {
                let other = (UInt64(1)...10_000).first(where: isFound)
                remedy = other.map { "Set its recordedSeed to \($0)." } ?? "Nor does any seed up to 10,000."
            }
            Issue.record("Seed \(seed) does not find \(bug). \(remedy)")
            return
        }
        // It is the mistake that was found, not another one. The first tests have shown that for their own worlds.
        guard configuration != Self.leased || !Self.seeds.contains(seed) else { return }
        guard configuration != Self.watched || !Self.watchedSeeds.contains(seed) else { return }
        #expect(SimulationRun.run(seed: seed, configuration).violations == [])
    }

    private static func world(for bug: PlantedBug) -> SimulationConfiguration {
        switch bug {
        case .votesOfTheDead: deadly
        case .admissionCached: closing
        case .reactionVoidsForgotten: crowded
        case .sendsOvertake: restless
        case .sendsOutliveOwner: talkative
        case .readWithoutLease: reading
        case .takeOverWithoutWait, .leaseOutlastsSuspension: leased
        case .missedAcksNotSent, .movingSessionUnlisted: marking
        case .returningSessionRefused, .droppedCopyHidesSession: resuming
        case .watchListLostInMove, .recountBeforeCommit, .acksBypassRouter: watched
        default: eventful
        }
    }

    /// An owner that dies between a void and what takes it back has two faults within a few milliseconds.
    private static let crowded: SimulationConfiguration = {
        var configuration = eventful
        configuration.faultInterval = 0.35
        return configuration
    }()

    /// Somebody has to send twice to one channel while it changes hands.
    private static let restless: SimulationConfiguration = {
        var configuration = eventful
        configuration.seconds = 30
        configuration.guilds = 1
        configuration.clients = 4
        configuration.faultInterval = 1
        return configuration
    }()

    /// Watching clients read at every switch, and the guild changes hands often.
    private static let reading: SimulationConfiguration = {
        var configuration = eventful
        configuration.guilds = 1
        configuration.watchingClients = 5
        configuration.faultInterval = 1
        return configuration
    }()

    /// One client has to send to a channel both before and after its owner restarts.
    private static let talkative: SimulationConfiguration = {
        var configuration = eventful
        (configuration.seconds, configuration.faultInterval) = (10, 1.5)
        (configuration.guilds, configuration.clients) = (3, 2)
        return configuration
    }()

    /// A user's owner has to die between an ack's commit and its event, and the session has to survive.
    private static let marking: SimulationConfiguration = {
        var configuration = eventful
        (configuration.seconds, configuration.faultInterval) = (10, 1.5)
        (configuration.guilds, configuration.clients, configuration.watchingClients) = (3, 10, 10)
        configuration.operationsPerSecond = 400
        return configuration
    }()

    /// The races between loops need many RESUMEs, and no fault.
    private static let resuming: SimulationConfiguration = {
        var configuration = eventful
        (configuration.seconds, configuration.faultInterval) = (10, 3_600)
        (configuration.guilds, configuration.operationsPerSecond) = (1, 400)
        return configuration
    }()

    /// Votes count for something only where a few nodes can outvote the rest, and the dead vote only where many die.
    private static let deadly: SimulationConfiguration = {
        var configuration = SimulationConfiguration(seconds: 30)
        configuration.guilds = 1
        configuration.clients = 1
        configuration.operationsPerSecond = 5
        configuration.faultInterval = 1.5
        configuration.onlyNodesFail = true
        configuration.usesReadLeases = false
        return configuration
    }()
}

extension PlantedBug {
    /// The invariant that it breaks.
    fileprivate var broken: String {
        switch self {
        case .noFencing: "I1"
        case .sequenceRestarts, .deliveredTwiceAfterResume, .sendsOvertake, .sendsOutliveOwner: "I2"
        case .gapFilledAcrossEpochs: "I2"
        case .acknowledgedBeforeCommit: "I3"
        case .nonceForgotten: "I4"
        case .outdatedFillCached: "I5"
        case .noRetraction, .conversationNotRetracted, .reactionVoidsForgotten, .recountBeforeCommit: "I5"
        case .snapshotBeforeRegistering, .frozenTooEarly, .conversationGapIgnored, .staleUserViewKept,
            .readWithoutLease, .watchListLostInMove, .acksBypassRouter:
            "I6"
        case .accessTakenBeforeConfirmation, .deliveryWithoutLease, .admissionCached, .movingSessionUnlisted: "I7"
        case .guildsShareQueue, .readsNeverShed: "I8"
        case .votesOfTheDead, .takeOverWithoutWait, .leaseOutlastsSuspension: "I9"
        case .outboxForgotten, .outboxUnswept: "I11"
        case .missedAcksNotSent: "I12"
        case .returningSessionRefused, .droppedCopyHidesSession: "sessions"
        case .lostCommitsUnnoticed, .oldPrimaryKept: "I13"
        case .machineClockBelieved, .purgedByTime, .futureIDsSpread: "clocks"
        }
    }
    /// A seed of its world in which it is found.
    fileprivate var recordedSeed: UInt64 {
        switch self {
        case .sequenceRestarts, .deliveredTwiceAfterResume, .acknowledgedBeforeCommit, .nonceForgotten: 1
        case .outboxForgotten, .outdatedFillCached, .guildsShareQueue, .readsNeverShed, .admissionCached: 1
        case .frozenTooEarly, .acksBypassRouter, .lostCommitsUnnoticed, .oldPrimaryKept: 1
        case .machineClockBelieved, .purgedByTime, .futureIDsSpread, .gapFilledAcrossEpochs, .votesOfTheDead: 1
        case .accessTakenBeforeConfirmation, .staleUserViewKept, .outboxUnswept: 2
        case .snapshotBeforeRegistering, .watchListLostInMove: 3
        case .takeOverWithoutWait: 1
        case .conversationGapIgnored: 4
        case .noFencing, .leaseOutlastsSuspension: 6
        case .sendsOvertake: 8
        case .noRetraction: 9
        case .movingSessionUnlisted: 12
        case .conversationNotRetracted, .deliveryWithoutLease: 14
        case .returningSessionRefused: 17
        case .droppedCopyHidesSession: 46
        case .missedAcksNotSent: 56
        case .readWithoutLease: 80
        case .recountBeforeCommit: 204
        case .reactionVoidsForgotten: 281
        case .sendsOutliveOwner: 6_582
        }
    }
}
