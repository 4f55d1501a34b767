/// One loop's sessions after a mark. All times are nanoseconds.
struct Aftermath: Sendable {
    /// Deliveries count for this long after the mark, so that the quiet time behind it does not hide them.
    private static let window: UInt64 = 5_000_000_000

    let start: UInt64
    /// From the mark to each READY or RESUMED, and to each guild that was unavailable in it.
    private(set) var reopenings: [UInt64] = []
    /// The delays of messages whose sender, receiver and channel have all stayed where they were.
    private(set) var bystanders: [UInt64] = []
    /// When the first message of a new owner came.
    var takeOver: UInt64?
    /// The delays of messages that a connected person has sent since then.
    private(set) var afterTakeOver = Latency()

    init(start: UInt64) { self.start = start }

    mutating func reopened(at now: UInt64) { reopenings.append(Clock.elapsed(start, now)) }

    mutating func delivered(due: UInt64, at now: UInt64) {
        if let takeOver, due >= takeOver { afterTakeOver.record(Clock.elapsed(due, now)) }
    }

    mutating func deliveredToBystander(due: UInt64, at now: UInt64) {
        if (start..<start + Self.window).contains(due) { bystanders.append(Clock.elapsed(due, now)) }
    }
}
