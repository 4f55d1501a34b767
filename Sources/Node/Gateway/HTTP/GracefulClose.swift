/// Decides how an HTTP connection closes, so that its last response arrives. A value without I/O.
struct GracefulClose {
    /// What the connection does next.
    enum Step {
        /// Wait for the responses that are still being written. `responseWritten` gives the next step.
        case awaitWrites
        /// Close the sending side, and the rest when the peer has read it or its time is over. A plain close would reset a
        /// connection on which the client is still sending, and the reset would overtake the response.
        case linger
        /// Close in a later task. Inside a flush, TLS would only queue its close_notify, and drop it with the close.
        case closeLater
        case close
    }

    /// Whether the peer has closed its sending side.
    var isInputClosed = false
    /// Whether the last response has been decided. Nothing is read or written after it.
    private(set) var hasBegun = false
    private var unwrittenResponses = 0
    private let isSecure: Bool

    /// - Parameter isSecure: TLS stands in front, which cannot close one direction alone.
    init(isSecure: Bool) { self.isSecure = isSecure }

    /// The connection is about to write a refusal as its last response.
    mutating func begin() { hasBegun = true }

    /// The end of a response is given to the channel.
    mutating func responseEnded() { unwrittenResponses += 1 }

    /// The channel has written the end of a response, or has failed to.
    mutating func responseWritten() -> Step? {
        unwrittenResponses -= 1
        return hasBegun && unwrittenResponses == 0 ? lastStep : nil
    }

    /// No further response follows.
    mutating func finish() -> Step {
        guard unwrittenResponses > 0 else { return lastStep }
        hasBegun = true
        return .awaitWrites
    }

    private var lastStep: Step {
        if isSecure { return .closeLater }
        return isInputClosed ? .close : .linger
    }
}
