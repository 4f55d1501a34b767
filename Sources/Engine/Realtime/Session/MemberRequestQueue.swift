import DequeModule
import FluxCore

/// A session's unanswered member requests (op 8): one request after the other, a chunk at a time.
///
/// All members of a large guild are more than a client takes at once, and more than its session keeps for a resume. So the
/// next chunk is asked for when the client has taken the last. A value without I/O.
struct MemberRequestQueue {
    /// Requests that may wait. A client may say 120 payloads a minute, and most guilds are one chunk.
    static let capacity = 1_000
    /// How often a guild that cannot be reached is asked again.
    static let maximumFailures = 30

    /// A question that is in flight.
    struct Question: Equatable {
        let number: UInt64
        let request: MemberRequest
        let part: MemberChunkRequest.Part?
    }

    private var waiting: Deque<MemberRequest> = []
    /// The members of the first request whom the client has not been told of, and the chunk that they begin with.
    private var rest: ArraySlice<UserID> = []
    private var nextChunk = 0
    private var chunkCount = 1
    private var failures = 0
    @Boxed private var question: Question?

    /// Every request that has no whole answer yet.
    var requests: [MemberRequest] { Array(waiting) }

    /// Whether the guild is to be asked something.
    var isDue: Bool { question == nil && !waiting.isEmpty }

    /// - Returns: false if too many wait.
    mutating func add(_ request: MemberRequest) -> Bool {
        guard waiting.count < Self.capacity else { return false }
        waiting.append(request)
        return true
    }

    /// Returns the next question to ask; nil while a question is in flight, or when there is none.
    /// - Parameter number: tells its answer from that to an earlier one.
    mutating func ask(_ number: UInt64) -> Question? {
        guard isDue, let request = waiting.first else { return nil }
        let part =
            nextChunk == 0
            ? nil
            : MemberChunkRequest.Part(
                index: nextChunk, count: chunkCount, userIDs: Array(rest.prefix(GuildLimits.chunk)))
        question = Question(number: number, request: request, part: part)
        return question
    }

    /// The guild has answered. - Returns: whether that is still wanted, so that the client is to be told.
    mutating func answered(_ number: UInt64, _ chunk: MemberChunk) -> Bool {
        guard let question, question.number == number else { return false }
        self.question = nil
        failures = 0
        if question.part == nil {
            rest = chunk.rest[...]
            chunkCount = MemberChunk.count(of: chunk.rest.count) + 1
        } else {
            rest = rest.dropFirst(GuildLimits.chunk)
        }
        nextChunk += 1
        if rest.isEmpty { finish() }
        return true
    }

    /// The guild has said no, or all that is to be said. - Returns: whether the question is still wanted.
    mutating func ended(_ number: UInt64) -> Bool {
        guard question?.number == number else { return false }
        question = nil
        finish()
        return true
    }

    /// The guild could not be asked: it is asked again, so often.
    mutating func failed(_ number: UInt64) {
        guard question?.number == number else { return }
        question = nil
        failures += 1
        if failures == Self.maximumFailures { finish() }
    }

    private mutating func finish() {
        waiting.removeFirst()
        rest = []
        nextChunk = 0
        failures = 0
    }
}
