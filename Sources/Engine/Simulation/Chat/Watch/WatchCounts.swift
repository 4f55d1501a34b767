/// How often the paths of watched channels were taken (protocol 10.7).
public struct WatchCounts: Sendable, Equatable {
    /// WATCH_ACKs.
    public var listChanges = 0
    /// Channels that had to catch up when they became watched.
    public var catchUps = 0
    /// Messages that came although their channel was not watched.
    public var notifications = 0
    /// Messages that were rightly not sent.
    public var withheld = 0
    /// CHANNEL_UNREADs.
    public var unreadEvents = 0
    /// MENTIONS_UPDATEs.
    public var recounts = 0
    /// Moves of watching sessions to another node.
    public var moves = 0
    /// Mention counts that the final audit compared with one exact number.
    public var exactCounts = 0

    public init() {}

    /// Each count with its name.
    public var named: [(name: String, count: Int)] { Self.fields.map { ($0.name, self[keyPath: $0.path]) } }

    /// Adds the counts of another run.
    public mutating func add(_ other: WatchCounts) {
        for field in Self.fields { self[keyPath: field.path] += other[keyPath: field.path] }
    }

    private static var fields: [(name: String, path: WritableKeyPath<WatchCounts, Int>)] {
        [
            ("list_changes", \.listChanges), ("catch_ups", \.catchUps), ("notifications", \.notifications),
            ("withheld", \.withheld), ("unread_events", \.unreadEvents), ("recounts", \.recounts), ("moves", \.moves),
            ("exact_counts", \.exactCounts),
        ]
    }
}
