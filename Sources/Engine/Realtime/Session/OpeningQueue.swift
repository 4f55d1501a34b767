import DequeModule
import FluxCore

/// Paces the opening of sessions when thousands come back at once: so many at a time, while the rest wait. Once there
/// is no place left, the next begin when three quarters are free again: sessions that begin together ask Postgres together.
///
/// A session's guilds are not known when it comes, so a short queue is served in order of arrival. The shell sorts a long one into
/// a line for each guild, and these take turns. A value without I/O; bounded. Times are in milliseconds.
package struct OpeningQueue<Element> {
    private typealias Line = Deque<(element: Element, since: UInt64)>

    /// A short queue is never shed, so after this wait its sessions get more places. Otherwise a loop that is busy with calls from other
    /// nodes would keep them until their clients give up.
    private static var overdue: UInt64 { 10_000 }

    /// An opening waits for its loop about twenty times. A loop that lags by more takes only a few.
    private static var longestLag: UInt64 { 500 }

    /// For how many seconds of openings there is room. The rate can fall to a tenth, and a client waits 30 s for READY.
    private static var roomSeconds: Int { 3 }

    /// Not sorted yet, and so younger than all in `lines`.
    private var arrivals: Line = []
    private var lines: [GuildID: Line] = [:]
    /// The keys of `lines`, the next one first.
    private var turns: Deque<GuildID> = []
    private var waitingCount = 0
    /// Clients that were told to identify and have not done so yet.
    private var expected = 0
    /// A moving average of the sessions that open in a second.
    private var perSecond = 0
    private var openedSinceTick = 0
    private var lastTick: UInt64 = 0
    private var lag: UInt64 = 0
    private(set) var running = 0
    /// Openings that have given up their place, and still wait for a guild.
    private var slow = 0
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
        expected = max(0, expected - 1)
        guard waitingCount < capacity else { return false }
        arrivals.append((element, now))
        waitingCount += 1
        return true
    }

    private var places: Int { yields ? max(1, concurrent / 2) : concurrent }

    /// Whether few are opening or expected, or one more would be open within `roomSeconds` at the recent rate.
    package var hasRoom: Bool {
        let ahead = running + slow + waitingCount + expected
        guard lag <= Self.longestLag else { return ahead <= concurrent / 16 }
        return ahead < max(1, concurrent / 4, min(4 * concurrent, perSecond * Self.roomSeconds))
    }

    /// Reserves room for one that is about to come.
    package mutating func expect() { expected += 1 }

    /// Counts an opening for the rate. It may have given up its place before.
    package mutating func noteOpened() { openedSinceTick += 1 }

    /// Takes a measurement of how long work waits on the loop. A high one fades by half with each later one.
    package mutating func observe(lag measured: UInt64) { lag = max(measured, lag / 2) }

    /// Acts for a few seconds as if the loop lagged. By the time that a lag is measured, hundreds have been let in.
    package mutating func expectLag() { lag = max(lag, 8 * Self.longestLag) }

    /// Updates the rate, and frees reserved room, because some clients never come: a quarter, or all on an idle loop. Called once a second.
    package mutating func tick(at now: UInt64) {
        expected = running + slow + waitingCount + openedSinceTick == 0 ? 0 : expected * 3 / 4
        perSecond = (perSecond * 2 + openedSinceTick * 1_000 / Int(max(1_000, now - lastTick))) / 3
        (openedSinceTick, lastTick) = (0, now)
    }

    /// The next one to begin now, if there is one and a place for it. Each is followed by one `finished`.
    package mutating func next(at now: UInt64) -> Element? {
        let isOverdue = !isLong && running < 4 * concurrent && wait(at: now) > Self.overdue
        if running <= places / 4 { isFilling = true }
        guard isOverdue || isFilling && running < places, let element = takeTurn() else { return nil }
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
    package func delay(at now: UInt64) -> UInt64 { isLong ? wait(at: now) : 0 }

    private func wait(at now: UInt64) -> UInt64 {
        (turns.first.flatMap { lines[$0]?.first } ?? arrivals.first).map { now - $0.since } ?? 0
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

    /// An opening frees its place, but counts for `hasRoom` until `slowFinished`. Otherwise a slow guild would get ever more of them.
    package mutating func becameSlow() {
        finished()
        slow += 1
    }

    package mutating func slowFinished() { slow -= 1 }
}
