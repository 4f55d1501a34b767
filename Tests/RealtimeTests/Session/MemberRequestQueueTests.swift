import FluxCore
import Testing

@testable import FluxRealtime

/// The answers to op 8, a chunk at a time.
@Suite struct MemberRequestQueueTests {
    private func request(_ guild: UInt64, query: String = "") -> MemberRequest {
        MemberRequest(
            guildID: GuildID(guild), query: query, limit: 0, userIDs: [], wantsPresences: false, nonce: "n")
    }

    @Test func everyMemberIsAskedForOnceAndOneQuestionAtATime() throws {
        var answers = MemberRequestQueue()
        #expect(answers.ask(0) == nil)
        for guild in [1, 2] as [UInt64] { #expect(answers.add(request(guild)) == true) }
        let firstAsked = answers.ask(1)
        let first = try #require(firstAsked)
        #expect(first.part == nil)
        #expect(answers.ask(2) == nil)
        let rest = (0..<2_500).map { UserID(UInt64($0)) }
        #expect(answers.answered(7, MemberChunk(body: [])) == false)
        #expect(answers.answered(1, MemberChunk(body: [], rest: rest)) == true)
        var told: [UserID] = []
        for index in 1...3 {
            let questionAsked = answers.ask(UInt64(index) + 10)
            let question = try #require(questionAsked)
            let part = try #require(question.part)
            #expect(question.request == request(1))
            #expect(part.index == index && part.count == 4)
            told += part.userIDs
            #expect(answers.requests == [request(1), request(2)])
            #expect(answers.answered(question.number, MemberChunk(body: [])) == true)
        }
        #expect(told == rest)
        #expect(answers.ask(20)?.request == request(2))
        #expect(answers.answered(20, MemberChunk(body: [])) == true)
        #expect(!answers.isDue && answers.requests.isEmpty)
    }

    @Test func aGuildThatCannotBeReachedIsAskedForTheSameChunkAgain() throws {
        var answers = MemberRequestQueue()
        for guild in [1, 2] as [UInt64] { #expect(answers.add(request(guild)) == true) }
        _ = answers.ask(0)
        #expect(answers.answered(0, MemberChunk(body: [], rest: [UserID(5)])) == true)
        let questionAsked = answers.ask(1)
        let question = try #require(questionAsked)
        for number in 1..<UInt64(MemberRequestQueue.maximumFailures) {
            answers.failed(number)
            #expect(answers.ask(number + 1)?.part == question.part)
        }
        answers.failed(UInt64(MemberRequestQueue.maximumFailures))
        #expect(answers.ask(100)?.request == request(2))
        #expect(answers.ended(100) == true)
        #expect(answers.requests.isEmpty)
    }

    @Test func tooManyRequestsAreRefused() {
        var answers = MemberRequestQueue()
        for _ in 0..<MemberRequestQueue.capacity { #expect(answers.add(request(1)) == true) }
        #expect(answers.add(request(1)) == false)
    }
}
