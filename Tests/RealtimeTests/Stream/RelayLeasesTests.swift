import FluxCluster
import Testing

@testable import FluxRealtime

/// Who may pass on what, and what has to be asked for anew when that was not so for a while.
@Suite struct RelayLeasesTests {
    private static let owner = NodeID(rawValue: 1)!

    @Test func aBusyLoopKeepsItsLeasesAndOneThatHangsDoesNot() {
        var wanted = WantedLeases()
        let other = NodeID(rawValue: 2)!
        wanted.set([Self.owner], of: 0, at: 0)
        wanted.set([Self.owner, other], of: 1, at: 5_000)
        #expect(wanted.owners(at: WantedLeases.lifetime - 1) == [Self.owner, other])
        #expect(wanted.owners(at: WantedLeases.lifetime).isEmpty)
        wanted.set([], of: 0, at: WantedLeases.lifetime)
        #expect(wanted.owners(at: WantedLeases.lifetime) == [Self.owner, other])
    }

    @Test func anAnswerAfterAPauseRevivesTheLeaseAndSaysSo() {
        var leases = RelayLeases()
        _ = leases.renewed(by: Self.owner, askedAt: 100, at: 110)
        let inTime = leases.revived(by: Self.owner, askedAt: 600, at: 610)
        let afterPause = leases.revived(by: Self.owner, askedAt: 3_600, at: 3_610)
        #expect(!inTime && afterPause)
        // The grant that comes next cannot tell any more.
        let hasLapsed = leases.renewed(by: Self.owner, askedAt: 3_605, at: 3_615)
        #expect(!hasLapsed)
    }

    @Test func anAnswerThatComesTooLateLeavesItToTheNextGrant() {
        var leases = RelayLeases()
        _ = leases.renewed(by: Self.owner, askedAt: 100, at: 110)
        let late = 3_000 + RelayLeases.milliseconds
        let isRevived = leases.revived(by: Self.owner, askedAt: 3_000, at: late)
        #expect(!isRevived && !leases.isHeld(from: Self.owner, at: late))
        let hasLapsed = leases.renewed(by: Self.owner, askedAt: late, at: late + 10)
        #expect(hasLapsed)
    }
}
