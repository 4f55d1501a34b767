import FluxCluster
import FluxCore
import Testing

@testable import FluxRealtime

@Suite struct OfferQueueTests {
    private let owner: NodeID
    private let other: NodeID
    /// The first two slots whose offers have to wait.
    private let first = Slot.all[OfferQueue.concurrency]
    private let second = Slot.all[OfferQueue.concurrency + 1]

    init() throws {
        owner = try #require(NodeID(rawValue: 2))
        other = try #require(NodeID(rawValue: 3))
    }

    private func fullQueue() -> OfferQueue {
        var queue = OfferQueue()
        for slot in Slot.all.prefix(OfferQueue.concurrency + 2) {
            let actions = queue.received(.offer(slot, 1), from: owner, at: .zero)
            #expect(actions == (slot < first ? [.init(message: .offer(slot, 1), sender: owner)] : []))
        }
        return queue
    }

    @Test(arguments: [SlotMessage.granted(Slot.all[0], 2), .callOff(Slot.all[0], 1)])
    func theEndOfAHandoverStartsTheNext(end: SlotMessage) {
        var queue = fullQueue()
        #expect(queue.received(end, from: other, at: .zero).map(\.message) == [end])
        #expect(queue.received(end, from: owner, at: .zero).map(\.message) == [end, .offer(first, 1)])
    }

    @Test func aHandoverThatNeverEndsBlocksNoOther() {
        var queue = fullQueue()
        #expect(queue.nextWakeUp == OfferQueue.timeout)
        #expect(queue.advance(to: OfferQueue.timeout - .milliseconds(1)).isEmpty)
        #expect(queue.advance(to: OfferQueue.timeout).first?.message == .offer(first, 1))
        #expect(queue.nextWakeUp == OfferQueue.timeout * 2)
    }

    @Test func onlyAnOwnersLatestMessageAboutASlotCounts() {
        var queue = fullQueue()
        _ = queue.received(.callOff(first, 1), from: owner, at: .zero)
        _ = queue.received(.offer(second, 3), from: owner, at: .zero)
        _ = queue.received(.offer(second, 2), from: other, at: .zero)
        let actions = (1...4).flatMap { queue.advance(to: OfferQueue.timeout * $0) }
        #expect(actions.map(\.message) == [.offer(second, 3), .offer(second, 2)])
    }

    enum OwnerState: CaseIterable { case healthy, draining, unlinked, restarted }

    /// Its first offers arrive before the gossip that says why.
    @Test(arguments: OwnerState.allCases) func onlyAHealthyOwnersOffersWait(state: OwnerState) {
        var queue = fullQueue()
        let report = NodeReport(node: owner, incarnation: 1, isReady: true, isDraining: state == .draining)
        let identity = NodeIdentity(name: "owner", id: owner, incarnation: state == .restarted ? 2 : 1)
        let entry = MembershipView.Entry(
            member: ClusterMember(identity: identity, address: ""), health: .alive,
            report: state == .restarted ? nil : report, isLinked: state != .unlinked)
        var actions = queue.changed(MembershipView(node: other, members: [owner: entry]), at: .zero)
        actions += queue.received(.offer(Slot.all[100], 1), from: other, at: .zero)
        actions += queue.received(.offer(Slot.all[101], 1), from: owner, at: .zero)
        let expected = state == .healthy ? [] : [first, second, Slot.all[101]]
        #expect(actions.map(\.message) == expected.map { SlotMessage.offer($0, 1) })
    }
}
