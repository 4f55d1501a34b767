import Testing

@testable import FluxSimulation

/// Each rule of `ReturnAdmission` has a storm that goes worse without it. All times are virtual.
@Suite struct ReturnStormTests {
    private typealias Outcome = (storm: ReturnStorm, time: Duration)

    private func compare(
        _ omission: ReturnStorm.Omission, cost: Double, roundTrip: Double = 0, guildSteps: Int = 0
    ) -> (with: Outcome, without: Outcome) {
        func run(_ omission: ReturnStorm.Omission?) -> Outcome {
            var model = ScaleModel()
            (model.nodes, model.loops, model.load, model.nodeCost) = (2, 1, 0, cost)
            var storm = ReturnStorm(model, seed: 1)
            (storm.omission, storm.roundTrip, storm.guildSteps) = (omission, roundTrip, guildSteps)
            let time = storm.run(sessions: 4_000)
            return (storm, time)
        }
        return (run(nil), run(omission))
    }

    @Test func nobodyTimesOutAndTheRecoveryIsNoSlower() {
        let (with, without) = compare(.everything, cost: 10)
        #expect(with.storm.longestOpening < .seconds(10))
        #expect(without.storm.longestOpening > .seconds(30))
        #expect(with.time < without.time * 1.1)
    }

    @Test func finishedOpeningsMakeRoomForDistantClients() {
        let (with, without) = compare(.finishedOpenings, cost: 1, roundTrip: 300)
        #expect(with.time * 1.5 < without.time)
    }

    @Test func aLoopThatLagsCatchesUp() {
        let (with, without) = compare(.lag, cost: 10)
        func median(_ lags: [Duration]) -> Duration { lags.sorted()[lags.count / 2] }
        #expect(median(with.storm.lags) * 1.25 < median(without.storm.lags))
    }

    @Test func aLoadingGuildGoesFirst() {
        let (with, without) = compare(.loadingGuild, cost: 2, guildSteps: 50)
        #expect(with.storm.guildLoadedAt * 2 < without.storm.guildLoadedAt)
    }
}
