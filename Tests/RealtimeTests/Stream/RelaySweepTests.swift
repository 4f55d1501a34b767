import Testing

@testable import FluxRealtime

/// Nothing is sent to where nobody listens, and nothing is kept for nodes that are gone.
@Suite struct RelaySweepTests {
    @Test func aNodeThatIsGoneIsNoListener() {
        let pair = RelayPair()
        pair.owner.hub.sweep(at: 2) { _ in true }
        #expect(pair.owner.hub.hasSubscribers(RelayPair.key))
        pair.owner.hub.sweep(at: 3) { $0 != RelayPair.followerID }
        #expect(!pair.owner.hub.hasSubscribers(RelayPair.key))
    }

    /// A snapshot can be ahead of the relay. If the owner changes while that session is between loops, no registry sees it.
    @Test func aMovedSessionThatSawMoreOfAFormerOwnerCannotGoOn() throws {
        var pair = RelayPair()
        let (hub, relayed): (RelayHub, _) = (pair.follower.hub, pair.publisher.position)
        pair.publish()
        hub.mistrust(RelayPair.ownerID)
        let start = StreamPublisher(key: RelayPair.key, epoch: 4, at: 2).position
        hub.answered(
            RelayPair.key, registration: try #require(pair.follower.registrations.last),
            RelayWelcome(owner: RelayPair.ownerID, continuation: .succeeds(start, RelayView(version: 0), [])))
        let missed = [relayed, pair.publisher.position, start].map { hub.events(of: RelayPair.key, after: $0)?.count }
        #expect(missed == [0, nil, 0])
    }

    @Test func aNodeThatComesBackIsSentWhatItMissed() {
        var pair = RelayPair()
        pair.publish()
        pair.carry()
        pair.owner.hub.sweep(at: 2) { _ in false }
        pair.publish()
        pair.carry()
        #expect(pair.follower.shown.count == 1)
        // It notices that its lease had run out.
        pair.follower.hub.mistrust(RelayPair.ownerID)
        pair.register()
        #expect(pair.owner.hub.hasSubscribers(RelayPair.key))
        #expect(pair.follower.shown.count == 2 && pair.follower.shown.last == pair.publisher.position)
    }

    @Test func anOwnerThatIsNotInMemoryIsAskedAlsoOnItsNode() {
        let node = HubNode(RelayPair.ownerID, isHome: true)
        node.hub.subscribe(loop: 0, to: RelayPair.key, at: 1, position: nil)
        #expect(node.registrations == [1] && node.hub.position(of: RelayPair.key) == nil)
        var publisher = StreamPublisher(key: RelayPair.key, epoch: 3, at: 1)
        let welcome = RelayWelcome(
            owner: RelayPair.ownerID, continuation: .begins(publisher.position, RelayView(version: 0)))
        node.hub.answered(RelayPair.key, registration: 1, welcome)
        node.hub.publish(publisher.next(.userUpdate, body: [], audience: .everyone), of: RelayPair.key)
        node.endTurn()
        #expect(node.shown == [publisher.position])
    }

    @Test func anOwnerThatBeginsIsFollowedFromItsBeginning() {
        let node = HubNode(RelayPair.ownerID, isHome: true)
        node.hub.subscribe(loop: 0, to: RelayPair.key, at: 1, position: nil)
        var isReady: Bool?
        node.hub.whenReady(RelayPair.key) { isReady = $0 }
        var publisher = StreamPublisher(key: RelayPair.key, epoch: 3, at: 1)
        let start = publisher.position
        node.hub.streamBegan(RelayPair.key, at: start, now: 2)
        #expect(isReady == true)
        node.hub.publish(publisher.next(.userUpdate, body: [], audience: .everyone), of: RelayPair.key)
        // The answer to the request comes too late to matter.
        node.hub.answered(
            RelayPair.key, registration: 1,
            RelayWelcome(owner: RelayPair.ownerID, continuation: .begins(publisher.position, RelayView(version: 0))))
        node.endTurn()
        #expect(node.shown == [publisher.position])
        // Nodes that come from an earlier owner get all of it.
        #expect(node.hub.emitted(RelayPair.key, after: start)?.count == 1)
    }

    @Test func aWaitForASlowOwnerEndsAtItsDeadline() {
        let node = HubNode(RelayPair.ownerID, isHome: true)
        node.hub.subscribe(loop: 0, to: RelayPair.key, at: 1, position: nil)
        var answers: [UInt64: Bool] = [:]
        for deadline: UInt64 in [20, 10] {
            node.hub.whenReady(RelayPair.key, until: deadline) { answers[deadline] = $0 }
        }
        node.hub.sweep(at: 9) { _ in true }
        #expect(answers == [:])
        node.hub.sweep(at: 10) { _ in true }
        #expect(answers == [10: false])
        node.hub.streamBegan(RelayPair.key, at: StreamPublisher(key: RelayPair.key, epoch: 3, at: 11).position, now: 11)
        #expect(answers == [10: false, 20: true])
    }

    @Test func aRelayIsForgottenAMinuteAfterItsLastListener() {
        let pair = RelayPair()
        pair.follower.hub.unsubscribe(loop: 0, from: RelayPair.key, at: 10)
        pair.follower.hub.sweep(at: 9 + RelayHub.idleMilliseconds) { _ in true }
        #expect(pair.follower.ended == [])
        pair.follower.hub.sweep(at: 10 + RelayHub.idleMilliseconds) { _ in true }
        #expect(pair.follower.ended == pair.follower.registrations)
        #expect(pair.follower.hub.position(of: RelayPair.key) == nil)
    }

    @Test(arguments: 0..<RelayHub.eventMinutes)
    func anEventIsKeptForFiveToTenMinutes(publishedAfter minutes: UInt64) {
        var pair = RelayPair()
        var now: UInt64 = 1
        func wait(seconds: UInt64) {
            for _ in 0..<seconds {
                now += 1_000
                for node in [pair.owner, pair.follower] { node.hub.sweep(at: now) { _ in true } }
            }
        }
        func held(after position: StreamPosition) -> [Int?] {
            [pair.owner, pair.follower].map { $0.hub.events(of: RelayPair.key, after: position)?.count }
        }
        wait(seconds: minutes * 60)
        let before = pair.publisher.position
        pair.publish()
        pair.carry()
        wait(seconds: RelayHub.eventMinutes * 60)
        #expect(held(after: before) == [1, 1])
        wait(seconds: RelayHub.eventMinutes * 60)
        #expect(held(after: before) == [nil, nil])

        // A node that has seen all of a quiet stream still goes on without a break.
        #expect(held(after: pair.publisher.position) == [0, 0])
        pair.follower.hub.mistrust(RelayPair.ownerID)
        pair.publish()
        pair.owner.frames = []
        pair.register()
        #expect(pair.follower.shown.count == 2 && pair.follower.shown.last == pair.publisher.position)
    }

    @Test func whatIsMissedByARelayWithoutListenersEndsIt() {
        var pair = RelayPair()
        pair.follower.hub.unsubscribe(loop: 0, from: RelayPair.key, at: 10)
        pair.publish()
        pair.owner.frames = []
        pair.publish()
        pair.carry()
        #expect(pair.follower.registrations.count == 1)
        #expect(pair.follower.ended == pair.follower.registrations)
    }
}
