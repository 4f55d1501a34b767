/// Events that follow each other and go to the same sessions. A session takes all of them in one step and holds one reference.
public final class EventRun: Sendable {
    /// The cost in bytes at which a run is full. A ring keeps a run until it has dropped the last of its events.
    static let costLimit = 64 << 10

    /// At least one.
    public let events: [StreamEvent]
    /// Bytes that holding on to all of them costs.
    public let cost: Int
    /// That of the most urgent one.
    public let urgency: Urgency
    /// Whether one of them is a CHANNEL_ROLLBACK.
    let hasRollback: Bool
    /// For each event, the cost of those before it. Empty for a single event.
    private let offsets: [Int]

    public init(_ events: [StreamEvent]) {
        self.events = events
        urgency = events.reduce(.background) { min($0, Urgency(of: $1.kind)) }
        hasRollback = events.contains { $0.kind == .channelRollback }
        guard events.count > 1 else {
            (offsets, cost) = ([], events.first?.cost ?? 0)
            return
        }
        var sum = 0
        offsets = events.map { event in
            defer { sum += event.cost }
            return sum
        }
        cost = sum
    }

    /// The cost of some of its events.
    func cost(of range: Range<Int>) -> Int {
        guard !offsets.isEmpty else { return range.isEmpty ? 0 : cost }
        return (range.upperBound < offsets.count ? offsets[range.upperBound] : cost) - offsets[range.lowerBound]
    }
}
