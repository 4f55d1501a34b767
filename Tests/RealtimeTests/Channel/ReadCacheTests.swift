import FluxCommands
import FluxCore
import Testing

@testable import FluxRealtime

@Suite struct ReadCacheTests {
    private func message(_ seq: SequenceNumber) -> Message {
        Message(id: Snowflake(UInt64(seq)), channelID: Snowflake(1), authorID: Snowflake(2), seq: seq, epoch: 2)
    }

    private func fill(_ cache: inout ReadCache) -> ReadCache.Fill {
        var fill = ReadCache.Fill(for: cache.beginFill())
        fill.events = (1...cache.head).map {
            CachedEvent(seq: $0, epoch: 2, kind: .messageCreate, body: [1], showing: message($0))
        }
        return fill
    }

    private func page(_ cache: ReadCache, after: SequenceNumber, epoch: Epoch = 2) -> [SequenceNumber]? {
        cache.events(after: after, seenIn: epoch, limit: 10) { _ in nil }?.map(\.seq)
    }

    @Test func itAnswersOnlyWithWhatIsFinal() {
        var cache = ReadCache(head: 3)
        cache.merge(fill(&cache))
        for seq: SequenceNumber in [4, 5] {
            cache.published(CachedEvent(seq: seq, epoch: 2, kind: .messageReactionAdd, body: [1]))
        }
        #expect(page(cache, after: 0) == [1, 2, 3] && page(cache, after: 3) == [])
        #expect(page(cache, after: 2, epoch: 1) == nil && page(cache, after: 4) == nil)
        #expect(page(cache, after: .max) == nil && page(cache, after: .min) == nil)
        cache.settled(4, isDurable: true, head: 4)
        #expect(page(cache, after: 2) == [3, 4])
        cache.settled(5, isDurable: false, head: 5)
        #expect(page(cache, after: 2) == nil)
    }

    @Test func aFillBringsNothingBackThatChangedMeanwhile() {
        var cache = ReadCache(head: 3)
        let loaded = fill(&cache)
        var copy = cache
        cache.forget([Snowflake(1)])
        cache.merge(loaded)
        copy.merge(loaded)
        #expect(page(cache, after: 0) == nil && page(cache, after: 2) == [3] && page(copy, after: 0) == [1, 2, 3])
        for id: UInt64 in 10..<2_000 { cache.forgetReactions(of: Snowflake(id)) }
        cache.merge(loaded)
        #expect(page(cache, after: 0) == nil)
        copy.clear()
        _ = copy.beginFill()
        copy.merge(loaded)
        #expect(copy.bytes == 0)
    }

    @Test func aWholePageCountsAndEndsWithItsVersion() {
        func form(_ limit: Int) -> CachedPage.Form { .init(limit: limit, takesGzip: true) }
        let changes: [(inout ReadCache) -> Void] = [
            { $0.settled(4, isDurable: true, head: 4) }, { $0.forget([Snowflake(1)]) },
            { $0.forgetReactions(of: Snowflake(1)) }, { $0.clear() },
        ]
        for change in changes {
            var cache = ReadCache(head: 3)
            for limit in 1...100 {
                let reply = CommandReply(status: 200, body: .init(repeating: UInt8(limit), count: 9_000))
                cache.keep(CachedPage([], form(limit), reply: reply, version: UInt64(limit)))
            }
            #expect(cache.page(form(100)) != nil && cache.page(form(1)) == nil)
            #expect((36_000..<45_000).contains(cache.bytes))
            #expect(cache.version(of: .init(repeating: 99, count: 9_000)) == 99 && cache.version(of: [99]) == nil)
            change(&cache)
            #expect(cache.page(form(100)) == nil && cache.bytes == 0)
        }
    }

    @Test func theFinalTailHasNoOpenChange() {
        let stored = [message(1), message(2)]
        var state = ChannelState(
            id: Snowflake(1), guildID: nil, epoch: 2, lastSequence: 2, lastMessageID: Snowflake(2),
            tail: MessageTail(messages: stored, reacted: [], hasOlder: false), nonces: NonceTable(), lastPinAt: nil)
        var edited = stored[0]
        edited.content = "edited"
        state.created(message(state.takeSequence()), nonce: nil)
        state.edited(edited, from: stored[0], by: state.takeSequence())
        state.deleted([stored[1]], by: state.takeSequence())
        #expect(state.finalTail.newest(10) == stored.reversed())
    }

    @Test func memoryIsBounded() {
        var cache = ReadCache(head: 5_000)
        cache.merge(fill(&cache))
        let charged = cache.bytes
        for seq: SequenceNumber in 5_001...6_000 {
            cache.published(CachedEvent(seq: seq, epoch: 2, kind: .messageDelete, body: [1]))
        }
        #expect(cache.bytes == charged && cache.event(4_499) { _ in nil } == nil)

        var budget = ReadCacheBudget<String>(limit: 100)
        #expect(budget.charge("a", of: Snowflake(1), bytes: 50, at: 0) == [])
        #expect(budget.charge("b", of: Snowflake(2), bytes: 50, at: 10) == [])
        #expect(budget.charge("b", of: Snowflake(2), bytes: 51, at: 20) == ["a"])
        #expect(budget.expire(at: 30_009) == [])
        #expect(budget.expire(at: 30_010) == ["b"])
        #expect(budget.charge("c", of: Snowflake(3), bytes: 101, at: 0) == ["c"])
    }
}
