import FluxCore
import Testing

@testable import FluxCluster

/// One keeper, step by step.
@Suite struct SlotKeeperTests {
    private let slot = Slot(rawValue: 7)!

    private func node(_ number: UInt16) -> NodeID { NodeID(rawValue: number)! }

    private func identity(_ number: UInt16, incarnation: Int64 = 1) -> NodeIdentity {
        NodeIdentity(name: "node-\(number)", id: node(number), incarnation: incarnation)
    }

    /// Node 1 with others that are alive, ready and linked; `dead` of them are dead, `draining` say that they drain.
    private func view(
        others: ClosedRange<UInt16>, dead: Set<UInt16> = [], draining: Set<UInt16> = []
    ) -> MembershipView {
        let all = [node(1)] + others.map(node)
        var members = [
            node(1): MembershipView.Entry(
                member: ClusterMember(identity: identity(1), address: ""), health: .alive, isLinked: true)
        ]
        for number in others {
            members[node(number)] = MembershipView.Entry(
                member: ClusterMember(identity: identity(number), address: ""),
                health: dead.contains(number) ? .dead : .alive,
                report: NodeReport(
                    node: node(number), incarnation: 1, number: 1, isReady: true,
                    isDraining: draining.contains(number), hasDatabase: true,
                    links: all.filter { $0 != node(number) }),
                isLinked: !dead.contains(number))
        }
        return MembershipView(node: node(1), members: members)
    }

    /// An open keeper of node 1, which has read that `leases` are all there are.
    private func keeper(
        _ view: MembershipView, leases: [SlotKeeper.Lease]
    ) -> (SlotKeeper, [SlotKeeper.Action]) {
        var keeper = SlotKeeper(identity: identity(1), view: view, at: .zero)
        _ = keeper.open(at: .zero)
        let actions = keeper.read(leases, at: .zero)
        return (keeper, actions)
    }

    private func lease(_ slot: Slot, of number: UInt16, incarnation: Int64 = 1, epoch: Epoch = 1) -> SlotKeeper.Lease {
        SlotKeeper.Lease(slot: slot, node: node(number), incarnation: incarnation, epoch: epoch)
    }

    private func leases(of number: UInt16, incarnation: Int64 = 1) -> [SlotKeeper.Lease] {
        Slot.all.map { lease($0, of: number, incarnation: incarnation) }
    }

    private func asked(_ actions: [SlotKeeper.Action]) -> [Slot]? {
        for case .takeOver(let slots, _) in actions { return slots }
        return nil
    }

    /// A slot that node 1 should give to node 2 when both live.
    private func misplaced(_ keeper: SlotKeeper) throws -> Slot {
        try #require(Slot.all.first { keeper.wantedOwner(of: $0) == node(2) })
    }

    @Test func nothingIsTakenBeforeTheLeasesAreKnownAndTheNodeIsOpen() {
        var keeper = SlotKeeper(identity: identity(1), view: view(others: 2...2), at: .zero)
        #expect(keeper.advance(to: .zero).contains(.readLeases))
        #expect(asked(keeper.read([], at: .zero)) == nil)
        let slots = asked(keeper.open(at: .zero)) ?? []
        #expect(slots == Slot.all.filter { keeper.wantedOwner(of: $0) == node(1) })
        #expect(!slots.isEmpty && slots.count < Slot.count)
    }

    @Test func slotsOfTheDeadAreTakenOnceTheVerdictIsWritten() {
        var (keeper, actions) = keeper(view(others: 2...3), leases: leases(of: 2))
        #expect(asked(actions) == nil)
        actions = keeper.changed(view(others: 2...3, dead: [2]), at: .milliseconds(1))
        #expect(actions.contains(.condemn(identity(2))))
        #expect(asked(actions) == nil)
        actions = keeper.condemned(identity(2), succeeded: true, at: .milliseconds(2))
        let slots = asked(actions) ?? []
        #expect(slots == Slot.all.filter { keeper.wantedOwner(of: $0) == node(1) })
        // One question at a time; a refusal is repeated later and later.
        #expect(asked(keeper.advance(to: .milliseconds(3))) == nil)
        #expect(asked(keeper.tookOver([:], at: .milliseconds(10))) == nil)
        #expect(asked(keeper.advance(to: .milliseconds(109))) == nil)
        #expect(asked(keeper.advance(to: .milliseconds(110))) == slots)
        let epochs = Dictionary(uniqueKeysWithValues: slots.map { ($0, Epoch(2)) })
        // The former owner may still answer reads, so nobody hears of it yet.
        #expect(keeper.tookOver(epochs, at: .milliseconds(120)).isEmpty && keeper.nextWakeUp <= .milliseconds(370))
        #expect(keeper.advance(to: .milliseconds(369)).isEmpty && keeper.owned.isEmpty)
        actions = keeper.advance(to: .milliseconds(370))
        #expect(actions.contains(.takeUp(epochs)))
        #expect(keeper.owned == epochs)
        // The others hear of it.
        #expect(actions.contains { if case .send(.routes, to: node(3)) = $0 { true } else { false } })
    }

    @Test func aVerdictIsWithdrawnWhenTheMemberLivesAndRetriedWithTheNextHeartbeat() {
        var (keeper, _) = keeper(view(others: 2...3), leases: leases(of: 2))
        var actions = keeper.changed(view(others: 2...3, dead: [2]), at: .milliseconds(1))
        actions = keeper.condemned(identity(2), succeeded: false, at: .milliseconds(2))
        #expect(!actions.contains(.condemn(identity(2))))
        actions = keeper.heartbeatAnswered(living: [], at: .milliseconds(3))
        #expect(actions.contains(.condemn(identity(2))))
        actions = keeper.changed(view(others: 2...3), at: .milliseconds(4))
        #expect(actions.contains(.acquit(node(2))))
    }

    @Test func slotsOfAnEarlierIncarnationAreTakenAtOnce() {
        let own = keeper(view(others: 2...2), leases: leases(of: 1, incarnation: 0)).1
        #expect(asked(own)?.isEmpty == false)
        let others = keeper(view(others: 2...2), leases: leases(of: 2, incarnation: 0)).1
        #expect(asked(others)?.isEmpty == false)
    }

    @Test func slotsAreAskedForWhenTheirOwnersHeartbeatsHaveStoppedThoughItLives() {
        var (keeper, actions) = keeper(view(others: 2...3), leases: leases(of: 2))
        let slots = Slot.all.filter { keeper.wantedOwner(of: $0) == node(1) }
        let everybody: Set<NodeID> = [node(1), node(2), node(3)]
        let rest: Set<NodeID> = [node(1), node(3)]
        #expect(asked(actions) == nil)
        #expect(asked(keeper.heartbeatAnswered(living: everybody, at: .seconds(1))) == nil)
        // Nobody holds it dead.
        actions = keeper.heartbeatAnswered(living: rest, at: .seconds(2))
        #expect(asked(actions) == slots)
        #expect(!actions.contains(.condemn(identity(2))))
        // A take-over that Postgres refuses is retried at the pace of every other, whatever is heard meanwhile.
        #expect(asked(keeper.tookOver([:], at: .milliseconds(2_010))) == nil)
        #expect(asked(keeper.heartbeatAnswered(living: rest, at: .milliseconds(2_109))) == nil)
        #expect(asked(keeper.advance(to: .milliseconds(2_110))) == slots)
        #expect(asked(keeper.tookOver([:], at: .milliseconds(2_120))) == nil)
        #expect(asked(keeper.advance(to: .milliseconds(2_319))) == nil)
        #expect(asked(keeper.advance(to: .milliseconds(2_320))) == slots)
        #expect(asked(keeper.tookOver([:], at: .milliseconds(2_330))) == nil)
        // It is back.
        #expect(asked(keeper.heartbeatAnswered(living: everybody, at: .seconds(3))) == nil)
        #expect(asked(keeper.advance(to: .seconds(4))) == nil)
    }

    @Test func verdictsAreWrittenAgainAfterABreak() {
        var (keeper, _) = keeper(view(others: 2...3), leases: leases(of: 1))
        _ = keeper.changed(view(others: 2...3, dead: [2]), at: .milliseconds(1))
        _ = keeper.condemned(identity(2), succeeded: true, at: .milliseconds(2))
        #expect(!keeper.heartbeatAnswered(living: [], at: .seconds(1)).contains(.condemn(identity(2))))
        let actions = keeper.heartbeatAnswered(living: [], afterBreak: true, at: .seconds(2))
        #expect(actions.contains(.condemn(identity(2))))
    }

    @Test func leasesAreReadWhenThePollCountsOthersThanTheKeeper() {
        var (keeper, _) = keeper(MembershipView(node: node(1), members: [:]), leases: leases(of: 1))
        _ = keeper.read(leases(of: 1), at: .zero)
        for second in 1...30 { #expect(keeper.polled(leases: Slot.count, at: .seconds(second)).isEmpty) }
        #expect(keeper.polled(leases: 3, at: .seconds(31)) == [.readLeases])
    }

    /// Takes one more slot from the keeper, and returns after how many healthy seconds it is ready again.
    private func secondsToRecover(_ keeper: inout SlotKeeper, now: inout Duration) throws -> Int {
        let slot = try #require(keeper.owned.keys.filter { keeper.wantedOwner(of: $0) == node(1) }.min())
        let actions = keeper.lost([slot: 1], at: now)
        #expect(actions.contains(.unready(.recovering, true)) && !actions.contains(.endSessions(.recovering)))
        var seconds = 0
        while !keeper.isReady, seconds < 1_000 {
            (now, seconds) = (now + .seconds(1), seconds + 1)
            _ = keeper.heartbeatAnswered(living: [node(1), node(2)], at: now)
        }
        return seconds
    }

    @Test func aNodeThatKeepsLosingSlotsWaitsLongerEachTime() throws {
        var (keeper, now) = (keeper(view(others: 2...2), leases: leases(of: 1)).0, Duration.zero)
        // The peer answers no offer, so the keeper still has slots to lose.
        func next() throws -> Int {
            keeper.handovers = HandoverList()
            return try secondsToRecover(&keeper, now: &now)
        }
        #expect(try (1...8).map { _ in try next() } == [8, 16, 32, 64, 128, 256, 300, 300])
        for _ in 1...300 {
            now += .seconds(1)
            _ = keeper.heartbeatAnswered(living: [node(1), node(2)], at: now)
        }
        #expect(try next() == 8)
    }

    @Test func aNodeDoesNotWaitWhenNoOtherIsReady() throws {
        var (keeper, _) = keeper(view(others: 2...2, draining: [2]), leases: leases(of: 1))
        _ = keeper.lost([slot: 1], at: .milliseconds(1))
        #expect(keeper.isReady)
    }

    @Test func theOutagesOfAFlappingLinkAddUp() {
        let whole = view(others: 2...4)
        var broken = whole
        for number: UInt16 in [2, 3] { broken.members[node(number)]?.isLinked = false }
        var (keeper, _) = keeper(whole, leases: leases(of: 2))
        let ready = (1...13).map { second in
            _ = keeper.heartbeatAnswered(living: [], at: .seconds(second))
            _ = keeper.changed(second % 10 < 4 ? broken : whole, at: .seconds(second))
            return keeper.isReady
        }
        // Three seconds from the first on, and two more from the tenth on.
        #expect(ready.firstIndex(of: false) == 11)
    }

    @Test func aHandOverGoesThroughItsSteps() throws {
        var (keeper, actions) = keeper(view(others: 2...2), leases: leases(of: 1))
        let slot = try misplaced(keeper)
        let offers = actions.filter { if case .send(.offer, _) = $0 { true } else { false } }
        #expect(offers.count == 8)
        #expect(actions.contains(.send(.offer(slot, 1), to: node(2))))
        actions = keeper.received(.accept(slot, 1), from: node(2), at: .milliseconds(2))
        #expect(actions.contains(.pauseAndFlush(slot, 1)))
        actions = keeper.flushed(slot, 1, succeeded: true, at: .milliseconds(3))
        #expect(actions.contains(.sendDifference(slot, 1, to: node(2))))
        actions = keeper.copied(slot, 1, succeeded: true, at: .milliseconds(4))
        #expect(actions.contains(.release(slot, 1, to: identity(2))))
        actions = keeper.released(slot, 1, .released(2), at: .milliseconds(5))
        #expect(actions.contains(.send(.granted(slot, 2), to: node(2))))
        #expect(actions.contains(.sendOn(slot, to: node(2), 2)))
        #expect(keeper.owned[slot] == nil)
        // The next one takes its place.
        #expect(actions.contains { if case .send(.offer, _) = $0 { true } else { false } })
        // A reading that began before does not bring it back.
        actions = keeper.read(leases(of: 1), at: .milliseconds(6))
        #expect(keeper.owned[slot] == nil)
    }

    @Test func aPauseThatLastsTooLongIsCalledOff() throws {
        var (keeper, _) = keeper(view(others: 2...2), leases: leases(of: 1))
        let slot = try misplaced(keeper)
        _ = keeper.received(.accept(slot, 1), from: node(2), at: .milliseconds(2))
        #expect(!keeper.advance(to: .milliseconds(501)).contains(.resume(slot, 1)))
        let actions = keeper.advance(to: .milliseconds(502))
        #expect(actions.contains(.resume(slot, 1)))
        #expect(actions.contains(.send(.callOff(slot, 1), to: node(2))))
        #expect(keeper.owned[slot] == 1)
        // A late result has no effect.
        #expect(
            !keeper.flushed(slot, 1, succeeded: true, at: .milliseconds(503)).contains(
                .sendDifference(slot, 1, to: node(2))))
    }

    /// Plays the successor and Postgres until the keeper is idle or `end` has come. Returns the pauses that were called off.
    private func handOver(
        _ keeper: inout SlotKeeper, _ first: [SlotKeeper.Action], now: inout Duration, until end: Duration,
        flush: Duration
    ) -> [(start: Duration, length: Duration)] {
        var (actions, pauses, calledOff) = (first, [Slot: Duration](), [(start: Duration, length: Duration)]())
        while now < end {
            while !actions.isEmpty {
                switch actions.removeFirst() {
                case .send(.offer(let slot, let epoch), let successor):
                    actions += keeper.received(.accept(slot, epoch), from: successor, at: now)
                case .sendDifference(let slot, let epoch, _):
                    actions += keeper.copied(slot, epoch, succeeded: true, at: now)
                case .pauseAndFlush(let slot, _): pauses[slot] = now
                case .resume(let slot, _):
                    if let start = pauses.removeValue(forKey: slot) { calledOff.append((start, now - start)) }
                case .release(let slot, let epoch, _):
                    actions += keeper.released(slot, epoch, .released(epoch + 1), at: now)
                default: break
                }
            }
            if keeper.owned.keys.allSatisfy({ keeper.wantedOwner(of: $0) == node(1) }) { break }
            now += .milliseconds(500)
            actions = keeper.heartbeatAnswered(living: [node(1), node(2), node(3)], at: now)
            for (slot, start) in pauses where start + flush <= now {
                pauses[slot] = nil
                actions += keeper.flushed(slot, 1, succeeded: true, at: now)
            }
        }
        return calledOff
    }

    @Test func slotsLeaveANodeWhoseCommitsAreSlow() {
        var (keeper, actions) = keeper(view(others: 2...2), leases: leases(of: 1))
        var now = Duration.zero
        let calledOff = handOver(&keeper, actions, now: &now, until: .seconds(120), flush: .milliseconds(1_500))
        #expect(keeper.owned.keys.allSatisfy { keeper.wantedOwner(of: $0) == node(1) })
        // Eight pauses that end together double the timeout once.
        #expect(Set(calledOff.map(\.length)) == [.milliseconds(500), .seconds(1)])

        // The next slots that move get the short timeout again.
        actions = keeper.changed(view(others: 2...3), at: now)
        let next = handOver(&keeper, actions, now: &now, until: now + .seconds(2), flush: .seconds(60))
        #expect(next.first?.length == .milliseconds(500))
    }

    @Test func aSlotIsNeverPausedForMoreThanFourSeconds() {
        var (keeper, actions) = keeper(view(others: 2...2), leases: leases(of: 1))
        var now = Duration.zero
        let calledOff = handOver(&keeper, actions, now: &now, until: .seconds(30), flush: .seconds(60))
        #expect(calledOff.map(\.length).max() == .seconds(4))
        #expect(keeper.ownedCount == Slot.count)
    }

    @Test(arguments: [(3, 8, 500), (40, 40, 500), (160, 64, 1_280), (900, 64, 4_000)])
    func aDistantNodeThatDrainsMovesMoreSlotsAtOnce(pause: Int, batch: Int, limit: Int) throws {
        var (keeper, _) = keeper(view(others: 2...2), leases: leases(of: 1))
        let slot = try misplaced(keeper)
        for milliseconds in [pause, 3_000] { _ = keeper.measured(pause: .milliseconds(milliseconds), at: .zero) }
        #expect(keeper.handovers.count == 8, "other moves can wait")
        _ = keeper.drain(at: .zero)
        #expect(keeper.handovers.count == batch)
        _ = keeper.received(.accept(slot, 1), from: node(2), at: .zero)
        #expect(keeper.handovers[slot]?.deadline == .milliseconds(limit))
    }

    @Test func aHandOverThatHasLostItsAimIsCalledOff() throws {
        var (keeper, _) = keeper(view(others: 2...2), leases: leases(of: 1))
        let slot = try misplaced(keeper)
        #expect(!keeper.advance(to: .milliseconds(2)).contains(.send(.callOff(slot, 1), to: node(2))))
        // Node 2 gives its slots away by now: this one should stay.
        let actions = keeper.changed(view(others: 2...2, draining: [2]), at: .milliseconds(3))
        let calledOff = actions.filter { if case .send(.callOff, _) = $0 { true } else { false } }
        #expect(calledOff.count == 8 && calledOff.contains(.send(.callOff(slot, 1), to: node(2))))
        #expect(keeper.owned[slot] == 1)
    }

    @Test func aPausedHandOverGoesOnUnlessItsSuccessorIsGone() throws {
        var (keeper, _) = keeper(view(others: 2...2), leases: leases(of: 1))
        let slot = try misplaced(keeper)
        _ = keeper.received(.accept(slot, 1), from: node(2), at: .milliseconds(2))
        var actions = keeper.changed(view(others: 2...2, draining: [2]), at: .milliseconds(3))
        #expect(!actions.contains(.send(.callOff(slot, 1), to: node(2))))
        actions = keeper.changed(view(others: 2...2, dead: [2]), at: .milliseconds(4))
        #expect(actions.contains(.send(.callOff(slot, 1), to: node(2))) && actions.contains(.resume(slot, 1)))
    }

    @Test(arguments: [true, false])
    func aReleaseWithoutAnAnswerIsSettledByTheLease(wasReleased: Bool) throws {
        var (keeper, _) = keeper(view(others: 2...2), leases: leases(of: 1))
        let slot = try misplaced(keeper)
        _ = keeper.received(.accept(slot, 1), from: node(2), at: .milliseconds(2))
        _ = keeper.flushed(slot, 1, succeeded: true, at: .milliseconds(3))
        _ = keeper.copied(slot, 1, succeeded: true, at: .milliseconds(4))
        // From here on time alone does not call it off.
        #expect(!keeper.advance(to: .milliseconds(1_500)).contains(.resume(slot, 1)))
        #expect(keeper.released(slot, 1, .unknown, at: .milliseconds(1_600)).contains(.readLeases))
        let row = wasReleased ? lease(slot, of: 2, epoch: 2) : lease(slot, of: 1)
        let actions = keeper.read([row], at: .milliseconds(1_700))
        #expect(actions.contains(.sendOn(slot, to: node(2), 2)) == wasReleased)
        #expect(actions.contains(.resume(slot, 1)) == !wasReleased)
        #expect(keeper.owned[slot] == (wasReleased ? nil : 1))
    }

    @Test func anOfferIsAcceptedAndTheLeaseTakenUpWhenGranted() {
        var (keeper, _) = keeper(view(others: 2...2), leases: leases(of: 2))
        #expect(
            keeper.received(.offer(slot, 1), from: node(2), at: .milliseconds(1)).contains(
                .send(.accept(slot, 1), to: node(2))))
        // Nothing is heard of it: it is looked up.
        _ = keeper.heartbeatAnswered(living: [], at: .milliseconds(1_500))
        #expect(keeper.advance(to: .milliseconds(2_001)).contains(.readLeases))
        let actions = keeper.received(.granted(slot, 2), from: node(2), at: .milliseconds(2_002))
        #expect(actions.contains(.takeUp([slot: 2])))
        // Twice is once.
        #expect(
            !keeper.received(.granted(slot, 2), from: node(2), at: .milliseconds(2_003)).contains(.takeUp([slot: 2])))
        // A node that drains takes nothing.
        _ = keeper.drain(at: .milliseconds(2_004))
        let other = Slot(rawValue: 8)!
        #expect(
            keeper.received(.offer(other, 1), from: node(2), at: .milliseconds(2_005)).contains(
                .send(.decline(other, 1), to: node(2))))
    }

    @Test func anOfferWhoseCallOffIsLostExpires() {
        var (keeper, _) = keeper(view(others: 2...2), leases: leases(of: 2))
        _ = keeper.received(.offer(slot, 1), from: node(2), at: .zero)
        let dropped = (1...70).filter { second in
            keeper.heartbeatAnswered(living: [node(1), node(2)], at: .seconds(second)).contains(.dropCopy(slot, 1))
        }
        #expect(dropped == [60])
        #expect(keeper.offers.isEmpty)
        #expect(!keeper.received(.granted(slot, 2), from: node(2), at: .seconds(70)).contains(.takeUp([slot: 2])))
        #expect(keeper.advance(to: .milliseconds(70_250)).contains(.takeUp([slot: 2])))
    }

    /// The answer to a take-over was lost, or a release has committed after its owner had called it off.
    @Test func aLeaseThatIsOnlyReadWaitsUnlessItsGrantFollows() {
        var (keeper, _) = keeper(view(others: 2...2), leases: leases(of: 2))
        let (granted, lost) = (Slot(rawValue: 8)!, Slot(rawValue: 9)!)
        _ = keeper.received(.offer(granted, 1), from: node(2), at: .zero)
        _ = keeper.read([slot, granted, lost].map { lease($0, of: 1, epoch: 2) }, at: .milliseconds(10))
        #expect(keeper.owned.isEmpty)
        _ = keeper.received(.granted(granted, 2), from: node(2), at: .milliseconds(11))
        #expect(keeper.owned == [granted: 2])
        _ = keeper.received(.routes([Route(slot: lost, node: node(2), epoch: 3)]), from: node(2), at: .milliseconds(12))
        // Reading it again does not begin the wait anew.
        _ = keeper.read([lease(slot, of: 1, epoch: 2)], at: .milliseconds(200))
        _ = keeper.advance(to: .milliseconds(260))
        #expect(keeper.owned == [slot: 2, granted: 2])
    }

    /// A third node has had the slot since the offer.
    @Test func aGrantOfALaterEpochWaits() {
        var (keeper, _) = keeper(view(others: 2...3), leases: leases(of: 2))
        _ = keeper.received(.offer(slot, 1), from: node(2), at: .zero)
        _ = keeper.received(.granted(slot, 4), from: node(2), at: .zero)
        #expect(keeper.owned.isEmpty)
        #expect(!keeper.drain(at: .milliseconds(1)).contains(.drained(true)))
        #expect(keeper.advance(to: .milliseconds(250)).contains(.takeUp([slot: 4])))
    }

    @Test func aSlotThatNobodyEverHadIsTakenUpAtOnce() {
        var (keeper, _) = keeper(view(others: 2...2), leases: [])
        #expect(keeper.tookOver([slot: 1], at: .zero).contains(.takeUp([slot: 1])))
    }

    @Test func newsOfALaterEpochEndsOwnership() {
        var (keeper, _) = keeper(view(others: 2...2), leases: leases(of: 1))
        let route = Route(slot: slot, node: node(2), epoch: 5)
        let actions = keeper.received(.routes([route]), from: node(2), at: .milliseconds(1))
        #expect(actions.contains(.giveUp([slot: 1])))
        #expect(actions.contains(.learn([route])))
        #expect(keeper.owned[slot] == nil)
        let old = Route(slot: slot, node: node(2), epoch: 4)
        #expect(!keeper.received(.routes([old]), from: node(2), at: .milliseconds(2)).contains(.learn([old])))
    }

    @Test func aNodeWithoutPostgresGoesOnAndReturnsAtOnceIfItHasLostNothing() {
        var (keeper, _) = keeper(view(others: 2...3), leases: leases(of: 1))
        let actions = keeper.advance(to: .seconds(2))
        #expect(actions.contains(.unready(.noDatabase, true)))
        #expect(!actions.contains(.endSessions(.noDatabase)))
        #expect(keeper.owned.count == Slot.count)
        #expect(keeper.polled(leases: Slot.count, at: .seconds(3)).contains(.unready(.noDatabase, false)))
        #expect(keeper.isReady)
    }

    /// A node that has begun without Postgres hears of an owner by its routes alone, and its callers have to find that one.
    @Test func aRouteSaysWhoseTheSlotIs() throws {
        var (keeper, _) = keeper(view(others: 2...2), leases: [])
        let slot = try #require(Slot.all.first { keeper.wantedOwner(of: $0) == node(2) })
        let route = Route(slot: slot, node: node(2), epoch: 4)
        #expect(keeper.received(.routes([route]), from: node(2), at: .milliseconds(1)).contains(.learn([route])))
        #expect(keeper.received(.routes([route]), from: node(2), at: .milliseconds(2)).isEmpty)
    }

    @Test func theMinorityAndTheWorseEndOfAMissingLinkGiveWay() {
        var (keeper, _) = keeper(view(others: 2...3), leases: leases(of: 1))
        let everybody: Set<NodeID> = [node(1), node(2), node(3)]
        _ = keeper.heartbeatAnswered(living: everybody, at: .milliseconds(1))
        _ = keeper.changed(view(others: 2...3, dead: [2, 3]), at: .milliseconds(2))
        for second in 1...4 {
            #expect(
                !keeper.heartbeatAnswered(living: everybody, at: .seconds(second)).contains(.endSessions(.minority)))
        }
        #expect(keeper.heartbeatAnswered(living: everybody, at: .seconds(5)).contains(.endSessions(.minority)))
        #expect(!keeper.isReady)

        // Nodes 1 and 2 have no link; node 2 has more of the others.
        var view = view(others: 2...4)
        view.members[node(2)]?.isLinked = false
        view.members[node(3)]?.isLinked = false
        var second = self.keeper(view, leases: leases(of: 2)).0
        var actions: [SlotKeeper.Action] = []
        for moment in 1...5 { actions += second.heartbeatAnswered(living: [], at: .seconds(moment)) }
        #expect(actions.contains(.endSessions(.noLink(node(2)))))
    }

    @Test func drainingEndsWhenNothingIsLeft() {
        var (alone, _) = keeper(MembershipView(node: node(1), members: [:]), leases: leases(of: 1))
        #expect(alone.drain(at: .milliseconds(1)).contains(.drained(true)))
        // Where all go at the same time there is nobody to give anything to, until somebody comes.
        var (last, _) = keeper(view(others: 2...3, dead: [2], draining: [3]), leases: [lease(slot, of: 1)])
        #expect(last.drain(at: .milliseconds(1)).contains(.drained(true)))
        let back = last.changed(view(others: 2...3, draining: [3]), at: .milliseconds(2))
        #expect(back.contains(.drained(false)))
        #expect(back.contains(.send(.offer(slot, 1), to: node(2))))
        #expect(last.changed(view(others: 2...3, draining: [2, 3]), at: .milliseconds(3)).contains(.drained(true)))
        var (keeper, _) = keeper(view(others: 2...2), leases: [lease(slot, of: 1)])
        #expect(!keeper.drain(at: .milliseconds(1)).contains(.drained(true)))
        _ = keeper.received(.accept(slot, 1), from: node(2), at: .milliseconds(2))
        _ = keeper.flushed(slot, 1, succeeded: true, at: .milliseconds(3))
        _ = keeper.copied(slot, 1, succeeded: true, at: .milliseconds(4))
        #expect(keeper.released(slot, 1, .released(2), at: .milliseconds(5)).contains(.drained(true)))
    }
}
