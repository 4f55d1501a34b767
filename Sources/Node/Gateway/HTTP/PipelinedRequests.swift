import DequeModule
import NIOHTTP1

/// The requests that a client has sent ahead of the current response, in order. Their number is bounded (I8).
struct PipelinedRequests {
    /// The status for a malformed or excess request behind them, sent when its turn comes.
    var refusal: HTTPResponseStatus?
    private var parts: Deque<HTTPServerRequestPart> = []
    private var count = 0

    var isEmpty: Bool { parts.isEmpty }

    /// Keeps nothing of a request beyond `limit`, or behind one that will be refused.
    mutating func append(_ part: HTTPServerRequestPart, limit: Int) {
        if case .head = part { count += 1 }
        if count > limit { refusal = refusal ?? .badRequest }
        if refusal == nil { parts.append(part) }
    }

    mutating func popFirst() -> HTTPServerRequestPart? {
        let part = parts.popFirst()
        if case .head? = part { count -= 1 }
        return part
    }

    mutating func removeAll() { parts.removeAll() }
}
