/// Tracks the output that waits for a client, and decides when it is too much (I8). A value without I/O and without a clock.
///
/// Dispatches are held by the session. So a connection takes as many as fill its room and lets the others pass, which costs
/// no memory however many come in one turn; it asks the session for them when the client has read on.
///
/// That so much waits does not make a client slow: it may have had no chance to read. Too slow is who
/// - takes nothing while the loop looks `maximumQuietLooks` times, about two seconds apart, and more than the limit waits;
/// - leaves more than the limit of answers to what it said itself, which nobody else holds;
/// - has fallen behind what its session holds, which the connection finds out when it asks.
struct Backlog {
    static let maximumQuietLooks = 3
    /// Unsent bytes beyond which dispatches are held back.
    static let room = 256 << 10

    /// In bytes.
    let limit: Int
    private(set) var isHoldingBack = false
    private var heldBackByteCount = 0
    private var answerByteCount = 0
    private var lastLeft: Int?
    private var quietLooks = 0
    /// Whether the connection is to be closed. It stays so.
    private(set) var isTooLong = false

    /// - Parameter limit: bytes that may wait for a client that does not read.
    init(limit: Int) { self.limit = limit }

    /// A dispatch was taken. - Parameter unsent: bytes that wait in the connection with it.
    /// - Returns: whether those that follow are held back from now on.
    @inline(__always)
    mutating func took(unsent: Int) -> Bool {
        guard unsent > Self.room, !isHoldingBack else { return false }
        isHoldingBack = true
        return true
    }

    /// A dispatch was let pass.
    mutating func letPass(_ byteCount: Int) { heldBackByteCount += byteCount }

    /// A dispatch that was let pass is taken after all.
    mutating func caughtUp(with byteCount: Int) { heldBackByteCount = max(0, heldBackByteCount - byteCount) }

    /// Dispatches are taken again as they come.
    mutating func caughtUp() {
        isHoldingBack = false
        heldBackByteCount = 0
    }

    /// Whether an answer leaves room for dispatches, and keeps the client well below the limit.
    func hasRoom(forAnswer byteCount: Int, unsent: Int) -> Bool {
        unsent + byteCount <= Self.room && answerByteCount + byteCount <= limit / 2
    }

    /// An answer waits that no session holds.
    mutating func answered(_ byteCount: Int) {
        answerByteCount += byteCount
        if answerByteCount > limit { isTooLong = true }
    }

    /// The client has taken what it was sent.
    mutating func clientHasTaken() { answerByteCount = 0 }

    /// The session holds no longer what comes next.
    mutating func isLost() { isTooLong = true }

    /// The loop has had time for the socket since the last look.
    /// - Parameters:
    ///   - unsent: bytes that wait in the connection.
    ///   - left: those of them that the channel has not given to the network; while it stays the same, the client reads nothing.
    mutating func look(unsent: Int, left: Int) {
        defer { lastLeft = left }
        guard left > 0, left == lastLeft else {
            quietLooks = 0
            return
        }
        quietLooks += 1
        if quietLooks >= Self.maximumQuietLooks, unsent + heldBackByteCount > limit { isTooLong = true }
    }
}
