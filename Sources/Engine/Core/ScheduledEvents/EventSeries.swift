/// The occurrences of a recurring event. Each is named by its original start: the time that the rule gives it.
package struct EventSeries: Sendable, Equatable {
    /// An occurrence that was moved or canceled.
    package struct Exception: Sendable, Equatable {
        var original: Timestamp
        var start: Timestamp?
        var end: Timestamp?
        package var isCanceled = false

        /// As on Discord, the snowflake of the original start.
        package var id: Snowflake { .lowest(atMilliseconds: original.milliseconds) }

        package func write(to writer: inout JSONWriter, eventID: Snowflake) {
            writer.beginObject()
            writer.field("event_id", eventID)
            writer.field("event_exception_id", id)
            writer.field("original_scheduled_start_time", original)
            writer.field("scheduled_start_time", start)
            writer.field("scheduled_end_time", end)
            writer.field("is_canceled", isCanceled)
            writer.endObject()
        }

        mutating func read(from reader: inout BodyReader) {
            reader.eventTime("scheduled_start_time").apply(to: &start)
            reader.eventTime("scheduled_end_time").apply(to: &end)
            reader.bool("is_canceled").apply(to: &isCanceled, default: false)
        }
    }

    /// At this limit, exceptions of past occurrences make room.
    static let exceptionLimit = 50
    /// In seconds: over eight years.
    static let durationLimit: Int64 = 1 << 28

    package var rule: RecurrenceRule
    /// In seconds; nil for an event without an end.
    var duration: Int64?
    /// Earliest first.
    package var exceptions: [Exception] = []
    /// The occurrence that is running, or comes next.
    var current: Timestamp
    /// The occurrences before this time are over.
    var openFrom: Timestamp

    init(_ rule: RecurrenceRule, duration: Int64?) {
        (self.rule, self.duration, current, openFrom) = (rule, duration, rule.start, rule.start)
    }

    func exception(at original: Timestamp) -> Exception? { exceptions.first { $0.original == original } }

    func times(of original: Timestamp) -> (start: Timestamp, end: Timestamp?) {
        let exception = exception(at: original)
        let start = exception?.start ?? original
        return (start, exception?.end.flatMap { $0 > start ? $0 : nil } ?? duration.map(start.adding(seconds:)))
    }

    /// Whether an occurrence may begin at `start`: after the one before it, and before the next.
    func keepsOrder(moving original: Timestamp, to start: Timestamp, in zone: ZoneOffsets) -> Bool {
        let between = min(original, start)...max(original, start)
        // A neighbour may have been moved too.
        for other in exceptions where other.original != original {
            if let moved = other.start, other.original < original ? moved >= start : moved <= start { return false }
        }
        return rule.occurrences(from: between.lowerBound, in: zone).first { $0 != original }.map {
            !between.contains($0)
        } ?? true
    }
}
