import DequeModule

/// Paces the opening of sessions when thousands come back at once: so many at a time, the rest in order of arrival. Once there
/// is no place left, the next begin when three quarters are free again: sessions that begin together ask Postgres together.
/// A value without I/O; bounded. Times are in milliseconds.
package struct OpeningQueue<Element> {
    private var waiting: Deque<(element: Element, since: UInt64)> = []
    private(set) var running = 0
    private var isFilling = true
    let concurrent: Int
    let capacity: Int
    /// Whether sends are late. Openings then get half of their places.
    package var yields = false

    /// - Parameters:
    ///   - concurrent: how many may be in flight; at least 1.
    ///   - waiting: how many may wait for their turn.
    package init(concurrent: Int, waiting capacity: Int) {
        precondition(concurrent >= 1, "nothing would ever open")
        self.concurrent = concurrent
        self.capacity = capacity
    }

    /// Queues one. - Returns: false if too many wait.
    package mutating func enqueue(_ element: Element, at now: UInt64) -> Bool {
        guard waiting.count < capacity else { return false }
        waiting.append((element, now))
        return true
    }

    /// The next one to begin now, if there is one and a place for it. Each is followed by one `finished`.
    package mutating func next() -> Element? {
        let concurrent = yields ? max(1, concurrent / 2) : concurrent
        if running <= concurrent / 4 { isFilling = true }
        guard isFilling, running < concurrent, let element = waiting.popFirst()?.element else { return nil }
        running += 1
        if running == concurrent { isFilling = false }
        return element
    }

    /// How long the oldest has waited. A few rounds of openings are no overload, however slow they are, and count as 0.
    package func delay(at now: UInt64) -> UInt64 {
        waiting.count > 4 * concurrent ? now - (waiting.first?.since ?? now) : 0
    }

    /// Takes out those that have waited too long.
    package mutating func shed(after limit: UInt64, at now: UInt64) -> [Element] {
        var shed: [Element] = []
        while delay(at: now) > limit { shed.append(waiting.removeFirst().element) }
        return shed
    }

    package mutating func finished() {
        precondition(running > 0, "an opening finished that was not begun")
        running -= 1
    }
}
