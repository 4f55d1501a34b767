import Testing

@testable import FluxSimulation

@Suite struct ScaleRunTests {
    /// A saturated part takes its work divided by its servers. All times are virtual.
    @Test(arguments: [ScaleRun.Limit.loops, .connections, .postgres])
    func theNarrowestPartSetsThePace(limit: ScaleRun.Limit) throws {
        var model = ScaleModel()
        (model.sessions, model.nodes, model.load, model.nodeCost, model.databaseCost) = (12_000, 3, 0, 10, 10)
        switch limit {
        case .loops: model.loops = 1
        case .connections: model.connections = 1
        case .postgres: model.databaseCores = 2
        }
        let run = try #require(ScaleRun(model, seed: 1))
        let storm = run.returnSeconds - run.takeoverSeconds
        #expect(run.limit == limit)
        #expect(run.takeoverSeconds > 0)
        #expect((19.0...22.0).contains(storm))
    }

    @Test func refusedSessionsComeBack() {
        var model = ScaleModel()
        (model.nodes, model.loops, model.load, model.nodeCost) = (2, 1, 0, 1)
        var storm = ReturnStorm(model, seed: 1)
        let time = storm.run(sessions: 25_000)
        #expect(storm.refusals > 2_000)
        #expect(time > .seconds(24))
    }
}
