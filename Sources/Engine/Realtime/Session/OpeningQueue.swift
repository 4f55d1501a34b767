import DequeModule
import FluxCore

/// Paces the opening of sessions when thousands come back at once: so many at a time, while the rest wait. Once there
/// is no place left, the next begin when three quarters are free again: sessions that begin together ask Postgres together.
///
/// A session's guilds are not known when it comes, so a short queue is served in order of arrival. The shell sorts a long one into
/// a line for each guild, and these take turns. A value without I/O; bounded. Times are in milliseconds.
///
/// One guild gets at most half of the queue once more than 1,024 openings wait.
package struct OpeningQueue<Element> {
    private typealias Line = Deque<(element: Element, since: UInt64)>

    /// Not sorted yet, and so younger than all in `lines`.
    private var arrivals: Line = []
    private var lines: [GuildID: Line] = [:]
    /// The keys of `lines`, the next one first.
    private var turns: Deque<GuildID> = []
    package private(set) var waitingCount = 0
    package private(set) var running = 0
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
        guard waitingCount < capacity else { return false }
        arrivals.append((element, now))
        waitingCount += 1
        return true
    }

    /// The next one to begin now, if there is one and a place for it. Each is followed by one `finished`.
    package mutating func next() -> Element? {
        let places = yields ? max(1, concurrent / 2) : concurrent
        if running <= places / 4 { isFilling = true }
        guard isFilling, running < places, let element = takeTurn() else { return nil }
        waitingCount -= 1
        running += 1
        if running >= places { isFilling = false }
        return element
    }

    private mutating func takeTurn() -> Element? {
        guard let guild = turns.popFirst() else { return arrivals.popFirst()?.element }
        let element = lines[guild]?.popFirst()?.element
        if lines[guild]?.isEmpty == false { turns.append(guild) } else { lines[guild] = nil }
        return element
    }

    /// A few rounds of openings are no overload, however slow they are.
    package var isLong: Bool { waitingCount > 4 * concurrent }

    /// The oldest of those that have no line yet.
    package func unsorted(atMost count: Int) -> [Element] { arrivals.prefix(count).map(\.element) }

    /// Moves arrivals to their lines, up to the first one whose guild is not known.
    package mutating func sort(by guildOf: (Element) -> GuildID?) {
        while let guild = arrivals.first.flatMap({ guildOf($0.element) }) {
            if lines[guild] == nil { turns.append(guild) }
            lines[guild, default: []].append(arrivals.removeFirst())
        }
    }

    /// How long the next one has waited, or 0 in a short queue.
    package func delay(at now: UInt64) -> UInt64 {
        guard isLong, let next = turns.first.flatMap({ lines[$0]?.first }) ?? arrivals.first else { return 0 }
        return now - next.since
    }

    /// Takes out of a long queue those that have waited too long, the longest lines first. A line also keeps no more than half of the room.
    package mutating func shed(after limit: UInt64, at now: UInt64) -> [Element] {
        var shed: [Element] = []
        let excess = waitingCount - 4 * concurrent
        func trim(_ line: inout Line, to room: Int) {
            while shed.count < excess, let first = line.first, now > first.since + limit || line.count > room {
                shed.append(line.removeFirst().element)
            }
        }
        let room = capacity
        for (_, guild) in lines.map({ ($0.value.count, $0.key) }).sorted(by: >) {
            trim(&lines[guild, default: []], to: room / 2)
        }
        trim(&arrivals, to: room)
        lines = lines.filter { !$0.value.isEmpty }
        turns = turns.filter { lines[$0] != nil }
        waitingCount -= shed.count
        return shed
    }

    package mutating func finished() {
        precondition(running > 0, "an opening finished that was not begun")
        running -= 1
    }
}
