import FluxCore
import FluxFuzzing
import Testing

@testable import FluxRealtime

@Suite struct VoiceTests {
    private func state(_ user: UInt64, in channel: UInt64? = 1, video: Bool = false) -> VoiceState {
        VoiceState(
            userID: UserID(user), session: SessionKey(rawValue: user), channelID: channel.map { ChannelID($0) },
            selfVideo: video)
    }

    private func rights(_ kind: ChannelKind) -> VoiceRights {
        VoiceRights(channel: Channel(id: ChannelID(1), kind: kind), permissions: .all)
    }

    @Test func aRoomLimitsPeopleAndStreams() throws {
        var table = VoiceTable()
        for user in 1...99 as ClosedRange<UInt64> {
            let (decided, refusal) = try table.decide(state(user, video: true), rights(.voice))
            #expect(decided.selfVideo == (user <= 25) && refusal == (user <= 25 ? nil : APIError.tooManyStreams))
            table.put(decided)
        }
        #expect(throws: APIError.roomIsFull(99)) { try table.decide(state(100), rights(.voice)) }
        #expect(try table.decide(state(1, video: true), rights(.voice)).state.selfVideo)
        table.put(state(1).ended)
        #expect(try table.decide(state(100, video: true), rights(.voice)).state.selfVideo)
    }

    @Test func aStageLimitsListenersAndSpeakers() throws {
        var table = VoiceTable()
        let stage = rights(.stage)
        func promoted(_ user: UInt64) throws -> VoiceState {
            try table.decide(.stage(ChannelID(1), suppress: false, requestedAt: nil), for: UserID(user)) { _ in stage }
        }
        for user in 1...10_000 as ClosedRange<UInt64> { table.put(try table.decide(state(user), stage).state) }
        for user in 1...50 as ClosedRange<UInt64> { table.put(try promoted(user)) }
        #expect(table.states.values.count { $0.grant(bitrate: 1).speaks } == 50)
        #expect(throws: APIError.tooManySpeakers) { try promoted(51) }
        #expect(throws: APIError.roomIsFull(10_000)) { try table.decide(state(10_001), stage) }
    }

    @Test func theJournalKeepsTheLatestStateAndLaterForgetsADeparture() {
        var journal = VoiceJournal()
        journal.restore(state(1))
        let failing = journal.takeBatch()
        journal.note(state(1, in: nil))
        journal.failed(failing)
        let batch = journal.takeBatch()
        #expect(batch.states.map { [$0.formerChannelID, $0.channelID] } == [[ChannelID(1), nil]])
        journal.committed(batch, at: 0)
        journal.expire(at: VoiceJournal.departureTime - 1)
        #expect(!journal.hasWork && !journal.isEmpty)
        journal.expire(at: VoiceJournal.departureTime)
        journal.committed(journal.takeBatch(), at: VoiceJournal.departureTime)
        #expect(journal.isEmpty)
    }

    @Test func aQuietNoteIsStoredAndHidesNoAnnouncement() {
        var journal = VoiceJournal()
        journal.note(state(1))
        journal.noteQuietly(state(1))
        journal.noteQuietly(state(2))
        let batch = journal.takeBatch()
        #expect(batch.states.count == 2)
        #expect(batch.news == [state(1)])
        journal.noteQuietly(state(1))
        journal.failed(batch)
        #expect(journal.takeBatch().news.contains(state(1)))
    }

    @Test func aPluginsChangeKeepsItsCauseUnlessItWouldHideAPersons() {
        let cause = EventCause(botID: UserID(9), depth: 1)
        var journal = VoiceJournal()
        journal.note(state(1))
        for user in [state(1), state(2)] { journal.note(user, cause: cause) }
        journal.noteQuietly(state(2))
        journal.failed(journal.takeBatch())
        #expect(journal.takeBatch().news.map(\.cause) == [nil, cause])
    }

    @Test func theOlderOfAPersonsStatesYieldsInEitherOrder() {
        let claims = [1, 2].map { (number: Int64) in
            VoiceClaim(
                host: .guild(GuildID(UInt64(number))), session: SessionKey(rawValue: 1),
                wishedAt: Timestamp(microseconds: number))
        }
        for (order, isBot) in [(claims, false), (claims.reversed(), false), (claims, true)] {
            var places = VoicePlaces()
            let yielding = order.compactMap { places.take($0, isBot: isBot)?.host }
            #expect(yielding == (isBot ? [] : [claims[0].host]))
        }
    }

    @Test func readWishesAndTokensSurviveWriting() {
        var generator = FuzzGenerator(seed: 24)
        let body: JSON = ["guild_id": "1", "channel_id": "2", "self_mute": true, "self_stream": false, "mute": true]
        var read = 0
        for _ in 0..<FuzzBudget.inputs {
            if let token = VoiceToken(generator.mutate("3.77.ab12", alphabet: ".09f-")) {
                #expect(VoiceToken(token.text) == token)
            }
            guard let wish = VoiceStateRequest(generator.mutate(body), of: UserID(1), session: SessionKey(rawValue: 2))
            else {
                continue
            }
            #expect(VoiceState(stored: wish.state.stored) == wish.state && !wish.state.mute)
            read += 1
        }
        #expect((1..<FuzzBudget.inputs).contains(read))
    }
}
