/// When a channel accepts sends in batches. A batch shares its commits, and reaches each session as one run.
public struct SendBatching: Sendable {
    /// Milliseconds between two batches, and so the longest that a send waits. It exceeds a connection's tick, so a batch waits for none.
    public var interval: UInt64 = 24
    /// How many sends a quiet channel accepts in a row without waiting.
    public var burst: UInt64 = 8
    /// A batch of this many sends does not wait (I8).
    public var maximumCount = 64
    /// With fewer people online in the guild a send costs too little to be worth the wait.
    public var minimumOnline = 256

    public init() {}
}

/// The sends that wait for a busy channel's next batch, in order. A value without I/O; times are in milliseconds.
///
/// It is a token bucket: a batch takes a token, and one comes back in each interval.
struct SendQueue<Send> {
    enum Decision: Equatable {
        /// The channel is not busy. The send was not queued.
        case accept
        /// The send begins a batch. Call ``takeDue(_:)`` after this time.
        case wait(UInt64)
        /// The send has joined a batch.
        case joined
        /// The send has filled a batch. Call ``take()`` now.
        case full
    }

    private var waiting: [Send] = []
    /// When the bucket is full again.
    private var refilled: UInt64 = 0

    var isEmpty: Bool { waiting.isEmpty }

    mutating func add(_ send: Send, at now: UInt64, _ rule: SendBatching) -> Decision {
        guard waiting.isEmpty else {
            waiting.append(send)
            return waiting.count < rule.maximumCount ? .joined : .full
        }
        refilled = min(max(refilled, now), now + rule.burst * rule.interval)
        let allowed = now + (rule.burst - 1) * rule.interval
        guard refilled > allowed else {
            refilled += rule.interval
            return .accept
        }
        waiting.append(send)
        return .wait(refilled - allowed)
    }

    /// Takes the batch whose time has come. A single send costs no token, because its sender may be awaiting each response.
    mutating func takeDue(_ rule: SendBatching) -> [Send] {
        if waiting.count > 1 { refilled += rule.interval }
        return take()
    }

    /// Takes a full batch. That costs no token, so that a flood is not slowed down.
    mutating func take() -> [Send] { exchange(&waiting, with: []) }
}
