import DequeModule

/// The dispatches of a session that its client may not have, by sequence number (protocol 7.5). Holds references to the
/// shared bytes; bounded, oldest dropped first.
///
/// It is also where dispatches wait for a client that has enough to read: its connection lets them pass, and asks for them
/// later. They are held beyond the bounds, `overflowFactor` times as much, so that such a client does not lose its session.
package struct ReplayRing {
    private typealias Entry = (first: UInt64, run: EventRun)

    /// Each run with the sequence number of its first event. The front of the oldest one may be dropped already.
    private var runs: Deque<Entry> = []
    /// About how many entries `runs` has memory for.
    private var capacity = uncountedCapacity
    /// How many dispatches are held.
    package private(set) var count = 0
    /// The sequence number of the newest dispatch; 0 before the first.
    package private(set) var lastSequence: UInt64 = 0
    /// The cost of the held events in bytes.
    package private(set) var cost = 0
    package let maximumCount: Int
    package let maximumCost: Int
    /// Whether the connection has let dispatches pass that it has not asked for yet.
    package var isOwing = false
    /// Counts `capacity` towards the node's bound. With many sessions, the references outweigh the events that they share.
    private(set) var reservation: HeldEvents.Reservation?

    /// So few entries are part of any session's memory.
    private static var uncountedCapacity: Int { 32 }
    private static let overflowFactor = 4

    /// A dispatch is dropped only when more than `maximumCount` are held or, beyond `maximumCost` bytes, the oldest.
    package init(maximumCount: Int, maximumCost: Int) {
        self.maximumCount = maximumCount
        self.maximumCost = maximumCost
    }

    /// A ring that another node has kept: `events` are the newest, the last one being number `lastSequence`.
    package init(_ events: [StreamEvent], upTo lastSequence: UInt64, maximumCount: Int, maximumCost: Int) {
        self.init(maximumCount: maximumCount, maximumCost: maximumCost)
        self.lastSequence = lastSequence - min(lastSequence, UInt64(events.count))
        for part in events.chunks(upTo: EventRun.costLimit, cost: \.cost) { _ = append(EventRun(Array(part))) }
    }

    private var oldest: UInt64 { lastSequence + 1 - UInt64(count) }

    /// The sequence numbers after which every dispatch is held.
    package var resumable: ClosedRange<UInt64> { oldest - 1...lastSequence }

    /// Takes in the next dispatch. - Returns: its sequence number.
    package mutating func append(_ event: StreamEvent) -> UInt64 { append(EventRun([event])) }

    /// Takes in the next dispatches. - Returns: the sequence number of the first.
    package mutating func append(_ run: EventRun) -> UInt64 {
        let first = lastSequence + 1
        runs.append((first, run))
        lastSequence += UInt64(run.events.count)
        count += run.events.count
        cost += run.cost
        if !isOwing, count > maximumCount { dropOldest(count - max(1, maximumCount)) }
        while isOverfull { dropOldest() }
        // A deque grows by half.
        if runs.count > capacity { reserve(runs.count * 3 / 2) }
        return first
    }

    private mutating func reserve(_ entries: Int) {
        capacity = max(entries, Self.uncountedCapacity)
        let isCounted = entries > Self.uncountedCapacity
        reservation = isCounted ? HeldEvents.Reservation(entries * MemoryLayout<Entry>.stride) : nil
    }

    /// Gives back the memory of dropped entries, which a deque would keep.
    private mutating func shrink() {
        guard runs.isEmpty || reservation != nil && runs.count * 2 <= capacity else { return }
        runs = Deque(Array(runs))
        reserve(runs.count)
    }

    private var isOverfull: Bool {
        // Dispatches in the socket's buffers are older than those that wait here, and a client that is cut off needs them too.
        let factor = isOwing ? Self.overflowFactor : 1
        return count > 1 && (count > maximumCount * factor || cost > maximumCost * factor)
    }

    /// The dispatch after `sequence`; nil if it is no longer held, or not there yet.
    package func dispatch(after sequence: UInt64) -> StreamEvent? {
        sequence < lastSequence && sequence + 1 >= oldest ? held(sequence + 1) : nil
    }

    private func held(_ sequence: UInt64) -> StreamEvent {
        var (low, high) = (0, runs.count - 1)
        while low < high {
            let middle = (low + high + 1) / 2
            if runs[middle].first <= sequence { low = middle } else { high = middle - 1 }
        }
        return runs[low].run.events[Int(sequence - runs[low].first)]
    }

    /// The client has everything up to `sequence`; numbers that were never given out count as the last one.
    package mutating func acknowledge(_ sequence: UInt64) {
        dropOldest(count - Int(clamping: lastSequence - min(sequence, lastSequence)))
        shrink()
    }

    /// Drops the older half of the dispatches, at the node's bound.
    package mutating func shed() {
        dropOldest((count + 1) / 2)
        shrink()
    }

    /// Drops the oldest dispatches. - Returns: the bytes freed, 0 if there is none.
    @discardableResult
    package mutating func dropOldest(_ number: Int = 1) -> Int {
        let (costBefore, kept) = (cost, count - max(0, number))
        while count > kept, let (first, run) = runs.first {
            let start = Int(oldest - first)
            let end = min(run.events.count, start + count - kept)
            cost -= run.cost(of: start..<end)
            count -= end - start
            if end == run.events.count { runs.removeFirst() }
        }
        return costBefore - cost
    }

    /// The dispatches after `sequence` with their numbers, oldest first; nil if one of them is no longer held or
    /// `sequence` was never given out.
    package func dispatches(after sequence: UInt64) -> [(sequence: UInt64, event: StreamEvent)]? {
        guard resumable.contains(sequence) else { return nil }
        return (sequence..<lastSequence).map { ($0 + 1, held($0 + 1)) }
    }
}
