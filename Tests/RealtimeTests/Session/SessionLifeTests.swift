import FluxCluster
import Testing

@testable import FluxRealtime

@Suite struct SessionLifeTests {
    private static let tick = SessionLife.Event.tick(offlineAfter: 15, endAfter: 120)

    private func life(_ start: SessionLife = .opening, after events: SessionLife.Event...) -> SessionLife {
        var life = start
        for event in events { _ = life.handle(event, at: 0) }
        return life
    }

    @Test func theEndIsReportedOnceEvenIfItOvertakesTheAnnouncement() {
        var early = life()
        #expect(early.handle(.disconnected, at: 0) == .remove(reportsEnd: false))
        #expect(early.handle(.announced, at: 0) == .report(.end))
        var late = life(after: .announced)
        #expect(late.handle(.disconnected, at: 0) == .remove(reportsEnd: true))
        #expect(late.handle(.closed, at: 0) == nil)
    }

    @Test func theTimeoutsCountFromTheLastDisconnection() {
        var life = life(after: .announced, .ready, .disconnected)
        #expect(life.handle(Self.tick, at: 14) == nil)
        #expect(life.handle(Self.tick, at: 15) == .report(.status) && life.countsAsOffline)
        #expect(life.handle(Self.tick, at: 16) == nil)
        #expect(life.handle(.resumed(byOtherLogin: false), at: 20) == .report(.status) && !life.countsAsOffline)
        #expect(life.handle(Self.tick, at: 120) == nil)
        #expect(life.handle(.disconnected, at: 130) == .startTimeout)
        #expect(life.handle(Self.tick, at: 131) == nil)
        #expect(life.handle(Self.tick, at: 250) == .remove(reportsEnd: true))
    }

    @Test func aSessionThatIsNotResumedOnItsNewLoopTimesOut() {
        var life = life(after: .announced, .ready, .released)
        #expect(life.handle(.adopted, at: 0) == .startTimeout)
        #expect(life.handle(Self.tick, at: 120) == .remove(reportsEnd: true))
    }

    @Test func aResumeCancelsADeparture() throws {
        let departure = SessionDeparture(ticket: 1, node: try #require(NodeID(rawValue: 2)), sequence: 1)
        var life = life(after: .announced, .ready, .requested(departure), .disconnected)
        #expect(life.phase == .leaving(departure, detachedSince: 0))
        #expect(life.handle(.resumed(byOtherLogin: false), at: 1) == nil && life.phase == .attached)
    }

    @Test func theEndOfAnUnsettledCopyIsNotReported() {
        var arriving = life(.expected, after: .installed(ticket: 7, countsAsOffline: false))
        var settled = arriving
        #expect(arriving.handle(.closed, at: 0) == .abandonMove(ticket: 7))
        #expect(settled.handle(.settled, at: 0) == .report(.arrival))
        #expect(settled.handle(.closed, at: 0) == .remove(reportsEnd: true))
    }
}
