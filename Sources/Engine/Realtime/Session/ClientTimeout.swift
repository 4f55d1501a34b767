/// A client reconnects after 30 s without an answer, which adds to the load. So each wait is a share of that, in milliseconds.
enum ClientTimeout {
    static let total: UInt64 = 30_000
    /// A long queue sheds an opening only this late, because its new connection costs nearly as much as the opening.
    static let queue = total * 2 / 3
    /// A RESUME or an IDENTIFY gets some answer by then. The rest is for a busy node to accept the connection and to write.
    static let answer = total / 2
    static let guildCall = total / 3
    /// How much work a loop takes on. It still finishes in time if its rate falls to a tenth.
    static let backlog = total / 10
    /// An opening waits for its loop up to thirty times.
    static let lag = answer / 30
}
