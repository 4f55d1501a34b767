import FluxCore
import FluxStore
import Testing

@testable import FluxRealtime

/// How a user's stream goes on at relays that come from this owner, or from one before it.
struct UserSuccessionTests {
    private let start = StreamPosition(epoch: 5, number: 100)
    private let last = StreamPosition(epoch: 5, number: 103)

    private func next(
        after position: StreamPosition?, shown: UInt64, inherited: StreamPosition? = nil, isHeld: Bool = true
    ) -> UserSuccession.Next {
        var succession = UserSuccession(epoch: 5, start: start)
        succession.inherited = inherited
        succession.inheritedVersion = 7
        return succession.next(
            after: position, RelayView(version: shown), last: last, view: RelayView(version: 9)
        ) { position in
            guard isHeld else { return nil }
            return (position.number + 1...103).map {
                StreamEvent(position: StreamPosition(epoch: 5, number: $0), kind: .messageCreate, body: [])
            }
        }
    }

    private func begins(_ next: UserSuccession.Next) -> Bool {
        guard case .begins(last, RelayView(version: 9)) = next.continuation else { return false }
        return next.replayed.isEmpty && !next.needsResend
    }

    @Test func aRelayOfAnEarlierActivationInTheSameEpochBeginsAnew() {
        let earlier = StreamPosition(epoch: 5, number: 40)
        #expect(begins(next(after: earlier, shown: 7)))
        let guild = StreamSuccession(epoch: 5, start: start, inherited: RelayView())
        #expect(
            guild.continuation(after: earlier, last: last, view: RelayView()) { _ in [] }.0
                == .begins(last, RelayView()))
        #expect(guild.continuation(after: start, last: last, view: RelayView()) { _ in [] }.0 == .goesOn)
    }

    @Test func onlyMissedEventsOfDMsAreGaps() {
        func head(_ id: UInt64, _ sequence: SequenceNumber) -> ChannelHead {
            ChannelHead(channelID: ChannelID(id), sequence: sequence, epoch: 1)
        }
        func view(_ heads: [ChannelHead], state: UInt64) -> RelayView {
            RelayView(heads: heads, version: heads.map { ConversationLogs.digest($0) }.reduce(state, &+))
        }
        var succession = UserSuccession(epoch: 5, start: start)
        succession.inheritedHeads = [head(1, 5), head(2, 3)]
        succession.inheritedVersion = view(succession.inheritedHeads, state: 7).version
        func gaps(_ heads: [ChannelHead], state: UInt64 = 7) -> [DirectGap] {
            succession.gaps(after: StreamPosition(epoch: 4, number: 9), view(heads, state: state))
        }
        #expect(gaps([head(1, 5), head(2, 3)]).isEmpty)
        #expect(gaps([head(1, 4), head(2, 3)]) == [DirectGap(shown: head(1, 4), inherited: head(1, 5))])
        #expect(gaps([head(1, 2)]).map(\.shown.sequence) == [2, 0])
        let closed = 7 &- StableHash.of(.openConversation, ChannelID(2))
        #expect(gaps([head(1, 4), head(2, 2)], state: closed).map(\.reopens) == [false, true])
        // It has also missed another change, or shown something that is not stored.
        #expect(gaps([head(1, 4), head(2, 3)], state: 8).isEmpty)
        #expect(gaps([head(1, 4), head(2, 4)]).isEmpty)
    }

    /// In epoch 3 a later owner of the DM has reused the number, so the inherited entry was never committed.
    @Test(arguments: [Epoch(2), 3]) func aGapIsFilledOnlyUpToACommittedEntry(storedEpoch: Epoch) {
        let id = ChannelID(1)
        let gap = DirectGap(
            shown: ChannelHead(channelID: id, sequence: 4, epoch: 2),
            inherited: ChannelHead(channelID: id, sequence: 5, epoch: 2))
        let heads = [DirectHead(lastSequence: 5, epoch: storedEpoch), DirectHead(lastSequence: 6, epoch: 3)]
        let missed = heads.map { DirectEvent(channelID: id, kind: .messageCreate, body: [], head: $0, isLogged: true) }
        let answer = DirectCorrection(
            channelID: id, standsUpTo: nil, missed: missed, head: heads[1], epoch: 3, isComplete: true,
            isTruncated: false)
        let user = UserState(LoadedUser(user: User(id: UserID(1), username: "ada")))
        let expected: Int? = storedEpoch == 2 ? 1 : nil
        #expect(gap.correction(from: answer, for: user)?.missed.count == expected)
    }

    @Test func aRelayOfThisOwnerIsSentWhatItMissed() {
        let next = next(after: StreamPosition(epoch: 5, number: 102), shown: 8)
        guard case .goesOn = next.continuation else {
            Issue.record("it does not go on")
            return
        }
        #expect(next.replayed.map(\.position.number) == [103] && !next.needsResend)
        #expect(begins(self.next(after: StreamPosition(epoch: 5, number: 102), shown: 8, isHeld: false)))
    }

    @Test func aRelayOfAnEarlierOwnerGoesOnIfItHasShownWhatStood() {
        let position = StreamPosition(epoch: 4, number: 900)
        let next = next(after: position, shown: 7)
        guard case .succeeds(start, RelayView(version: 7), _) = next.continuation else {
            Issue.record("it does not succeed")
            return
        }
        #expect(next.replayed.map(\.position.number) == [101, 102, 103] && next.needsResend)
        #expect(begins(self.next(after: position, shown: 6)))
        #expect(begins(self.next(after: position, shown: 7, isHeld: false)))
    }

    @Test func whereTheUserWasHandedOverNothingHasToBeMadeUpFor() {
        let position = StreamPosition(epoch: 4, number: 900)
        let next = next(after: position, shown: 6, inherited: position)
        guard case .succeeds = next.continuation else {
            Issue.record("it does not succeed")
            return
        }
        #expect(!next.needsResend)
    }

    @Test func whoComesFromBeforeAGapBegins() {
        var succession = UserSuccession(epoch: 5, start: start)
        succession.inheritedVersion = 7
        let gap = StreamPosition(epoch: 5, number: 101)
        succession.passedOver(after: gap)
        for (position, goesOn) in [
            (StreamPosition(epoch: 4, number: 900), false), (start, false), (gap, false),
            (StreamPosition(epoch: 5, number: 102), true),
        ] {
            let next = succession.next(
                after: position, RelayView(version: 7), last: last, view: RelayView(version: 9)
            ) { _ in [] }
            if case .goesOn = next.continuation { #expect(goesOn) } else { #expect(!goesOn && begins(next)) }
        }
    }

    @Test func aRelayThatIsNewOrKnowsNothingBegins() {
        #expect(begins(next(after: nil, shown: 7)))
        #expect(begins(next(after: StreamPosition.none, shown: 7)))
    }
}
