/// Makes sessions that arrive from another node share their events again. Each session's events are sent separately, so without this a
/// node would hold one copy of a message for every session that has missed it.
struct MovedEventCache {
    private struct Key: Hashable {
        let event: StreamEvent

        func hash(into hasher: inout Hasher) {
            // The bytes are only read, and only during the call.
            event.body.withUnsafeBytes { hasher.combine(bytes: $0) }
        }
    }

    private var events: Set<Key> = []

    /// Returns the first event that was equal to this one.
    mutating func intern(_ event: StreamEvent) -> StreamEvent {
        events.insert(Key(event: event)).memberAfterInsert.event
    }
}
