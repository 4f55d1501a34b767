import DequeModule
import FluxCore

/// The newest events of a stream, for those that come back after a short absence. Bounded by count, bytes and age, oldest dropped first.
package struct EventRing {
    package private(set) var events: Deque<StreamEvent> = []
    package private(set) var cost = 0
    /// The position just before the oldest event that is held: from there on nothing is missing.
    package private(set) var start: StreamPosition
    package let maximumCount: Int
    package let maximumCost: Int
    /// How many of the events were already held at the last `expire`.
    private var oldCount = 0

    /// - Parameter start: where the stream stands; events are expected from there on.
    package init(start: StreamPosition, maximumCount: Int = 1024, maximumCost: Int = 1 << 20) {
        self.start = start
        self.maximumCount = maximumCount
        self.maximumCost = maximumCost
    }

    package mutating func append(_ event: StreamEvent) {
        events.append(event)
        cost += event.cost
        while events.count > maximumCount || cost > maximumCost { dropOldest() }
    }

    /// Drops the older half to free memory.
    package mutating func halve() {
        for _ in 0..<(events.count + 1) / 2 { dropOldest() }
    }

    /// Drops the events that were already held at the last call.
    package mutating func expire() {
        while oldCount > 0 { dropOldest() }
        oldCount = events.count
        // An empty deque would keep its capacity.
        if events.isEmpty { events = [] }
    }

    private mutating func dropOldest() {
        guard let oldest = events.popFirst() else { return }
        oldCount = max(0, oldCount - 1)
        cost -= oldest.cost
        start = oldest.position
    }

    /// The events after `position` in order, or nil if some of them are no longer held.
    package func events(after position: StreamPosition) -> ArraySlice<StreamEvent>? {
        guard position >= start else { return nil }
        return ArraySlice(events[events.partitionPoint { $0.position > position }...])
    }
}
