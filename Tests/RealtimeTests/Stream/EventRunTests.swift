import FluxCore
import Testing

@testable import FluxRealtime

/// Events that travel as runs have the same effect as one by one.
@Suite struct EventRunTests {
    private final class Listener: StreamSubscriber {
        let userID: UserID
        var heard: [StreamEvent] = []

        init(_ number: UInt64) { userID = UserID(number) }

        func receive(_ event: StreamEvent) { heard.append(event) }
        func subscriptionEnded(_ key: StreamKey, isUnconfirmed: Bool) {}
        func perform(_ control: StreamControl) {}
        func subscriptionBroken(_ key: StreamKey) {}
    }

    @Test func aRingHoldsTheNewestWithinItsBounds() {
        var random = SplitMix64(seed: 1)
        var ring = ReplayRing(maximumCount: 20, maximumCost: 4_000)
        var model: [StreamEvent] = []
        for _ in 0..<2_000 {
            if Int.random(in: 0..<5, using: &random) == 0 {
                let kept = Int.random(in: 0...model.count, using: &random)
                ring.acknowledge(ring.lastSequence - UInt64(kept))
                model = model.suffix(kept)
            }
            let events = (0...Int.random(in: 0..<12, using: &random)).map { _ in
                StreamEvent(kind: .typingStart, body: Array(repeating: 0, count: .random(in: 0..<200, using: &random)))
            }
            _ = ring.append(EventRun(events))
            model += events
            while model.count > 20 || model.map(\.cost).reduce(0, +) > 4_000 { model.removeFirst() }
            let before = ring.lastSequence - UInt64(model.count)
            #expect(ring.cost == model.map(\.cost).reduce(0, +))
            #expect(ring.dispatches(after: before)?.map(\.event) == model)
            #expect(ring.dispatch(after: before) === model.first && ring.dispatch(after: before &- 1) == nil)
        }
    }

    @Test func aRingFromAnotherNodeHoldsTheSame() {
        var random = SplitMix64(seed: 3)
        for count in 0..<40 {
            let events = (0..<count).map { _ in
                let size = [0, 100, 20_000, EventRun.costLimit].randomElement(using: &random)!
                return StreamEvent(kind: .typingStart, body: Array(repeating: 0, count: size))
            }
            var ring = ReplayRing(maximumCount: 20, maximumCost: 400_000)
            for event in events { _ = ring.append(event) }
            let moved = ReplayRing(events, upTo: ring.lastSequence, maximumCount: 20, maximumCost: 400_000)
            #expect(moved.cost == ring.cost && moved.lastSequence == ring.lastSequence)
            for number in 0...ring.lastSequence {
                #expect(moved.dispatch(after: number) === ring.dispatch(after: number))
            }
        }
    }

    @Test func onlyASingleElementExceedsTheLimitOfAChunk() {
        #expect([9, 2, 3, 1, 9, 5].chunks(upTo: 5) { $0 } == [[9], [2, 3], [1], [9], [5]])
        #expect([Int]().chunks(upTo: 5) { $0 }.isEmpty)
    }

    @Test func eachSubscriberHearsTheSame() {
        var random = SplitMix64(seed: 2)
        let keys = [StreamKey.guild(GuildID(1)), .guild(GuildID(2))]
        let audiences: [Audience] = [.everyone, .everyone, .users([UserID(1)]), .nobody]
        let entries = (1...500).map { (number: UInt64) -> RelayHub.Entry in
            let event = StreamEvent(
                position: StreamPosition(epoch: 1, number: number), kind: .typingStart, body: [],
                audience: audiences.randomElement(using: &random)!,
                control: number % 37 == 0 ? .credentialsRevoked : nil)
            return (keys[Int(number) / 9 % 2], event)
        }
        func heard(_ deliver: (SubscriptionRegistry) -> Void) -> [[StreamEvent]] {
            let registry = SubscriptionRegistry()
            let listeners = (0..<3).map(Listener.init)
            for listener in listeners {
                // The later ones are ahead of the stream at first.
                let start = StreamPosition(epoch: 1, number: listener.userID.rawValue * 50)
                for key in keys {
                    registry.becomeLive(registry.register(listener, to: key).subscription, at: start, visibility: nil)
                }
            }
            deliver(registry)
            return listeners.map(\.heard)
        }
        let singly = heard { registry in for entry in entries { registry.deliver(entry.event, of: entry.key) } }
        #expect(singly.allSatisfy { $0.count > 100 })
        #expect(heard { $0.deliver(entries) } == singly)
    }
}
