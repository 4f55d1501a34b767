import Testing

@testable import FluxRealtime

/// A loss between two nodes is noticed even if no event follows it and the owner's report of the stream's head is lost too (I6).
@Suite struct RelayClaimTests {
    @Test func whoHasAllIsToldNothing() {
        var pair = RelayPair()
        pair.publish()
        pair.carry()
        #expect(pair.follower.shown == [pair.publisher.position])
        let answer = pair.claim()
        #expect(answer.unfounded == [] && answer.behind == [])
        #expect(pair.follower.registrations.count == 1)
    }

    @Test func anOwnerThatHasOutlivedItsIdleRelayTakesANewFollower() {
        var pair = RelayPair(idle: RelayHub.idleMilliseconds)
        pair.publish()
        pair.carry()
        #expect(pair.follower.shown == [pair.publisher.position])
        #expect(pair.claim().unfounded == [])
    }

    @Test func aFormerOwnersLateAnswerLeavesNoRelay() {
        let former = HubNode(RelayPair.ownerID, isHome: false)
        let position = StreamPublisher(key: RelayPair.key, epoch: 3, at: 1).position
        former.hub.attach(RelayPair.followerID, registration: 1, to: RelayPair.key, at: position, replaying: [], now: 1)
        former.hub.subscribe(loop: 0, to: RelayPair.key, at: 2, position: nil)
        #expect(former.registrations == [1])
    }

    @Test(arguments: [true, false]) func aRelayKeepsItsFormerOwnersView(isSlotFirst: Bool) {
        let (node, key) = (HubNode(RelayPair.ownerID, isHome: false), RelayPair.key)
        let view = RelayView(heads: [], version: 7)
        node.hub.streamBegan(key, at: StreamPublisher(key: key, epoch: 3, at: 1).position, now: 1)
        node.hub.subscribe(loop: 0, to: key, at: 1, position: nil)
        if isSlotFirst { node.hub.ownersChanged([key.slot], at: 2) { _ in view } }
        node.hub.ownerLeft(key, view, at: 2)
        if !isSlotFirst { node.hub.ownersChanged([key.slot], at: 2) { _ in nil } }
        #expect(node.hub.returning(key)?.view == view)
    }

    @Test func aHeadDoesNotOvertakeTheEventsOfItsTurn() {
        let pair = RelayPair()
        var publisher = pair.publisher
        pair.owner.hub.publish(publisher.next(.userUpdate, body: [], audience: .everyone), of: RelayPair.key)
        let heads = pair.owner.hub.takeHeads()[RelayPair.followerID] ?? []
        #expect(heads.map(\.position) == [publisher.position])
        for frame in pair.owner.frames { pair.follower.hub.receive(frame, from: RelayPair.ownerID) }
        pair.follower.hub.receive(heads, from: RelayPair.ownerID)
        #expect(pair.follower.registrations.count == 1)
    }

    @Test func aLastEventThatIsLostWithItsHeadIsFetched() {
        var pair = RelayPair()
        pair.publish()
        pair.carry()
        pair.publish()
        // The event and the head of this second are swallowed.
        pair.owner.frames = []
        #expect(pair.owner.hub.takeHeads().count == 1)
        #expect(pair.owner.hub.takeHeads().isEmpty)

        let answer = pair.claim()
        #expect(answer.unfounded == [])
        #expect(answer.behind == [StreamHead(key: RelayPair.key, position: pair.publisher.position)])
        pair.follower.hub.receive(answer.behind, from: RelayPair.ownerID)
        #expect(pair.follower.registrations.count == 2)
        pair.register()
        #expect(pair.follower.shown.last == pair.publisher.position && pair.follower.shown.count == 2)
        #expect(pair.claim().behind == [])
    }

    @Test func aStreamThatIsNotSentIsUnfounded() {
        let pair = RelayPair()
        pair.owner.hub.detach(
            RelayPair.followerID, registration: pair.follower.registrations.last, from: RelayPair.key, at: 2)
        let answer = pair.claim()
        #expect(answer.unfounded == [RelayPair.key] && answer.behind == [])
    }
}
