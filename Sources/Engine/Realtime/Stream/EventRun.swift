/// Events that follow each other and go to the same sessions. A session takes all of them in one step and holds one reference.
public final class EventRun: Sendable {
    /// The cost in bytes at which a run is full. A ring keeps a run until it has dropped the last of its events.
    static let costLimit = 64 << 10

    /// At least one.
    public let events: [StreamEvent]
    /// Bytes that holding on to all of them costs.
    public let cost: Int
    /// For each event, the cost of those before it.
    private let offsets: [Int]

    public init(_ events: [StreamEvent]) {
        self.events = events
        var sum = 0
        offsets = events.map { event in
            defer { sum += event.cost }
            return sum
        }
        cost = sum
    }

    /// The cost of some of its events.
    func cost(of range: Range<Int>) -> Int {
        (range.upperBound < offsets.count ? offsets[range.upperBound] : cost) - offsets[range.lowerBound]
    }
}
