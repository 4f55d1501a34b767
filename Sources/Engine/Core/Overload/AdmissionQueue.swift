/// The kinds of reads, the more important one first.
package enum ReadPriority: Int, CaseIterable, Sendable {
    case history
    case search
}

/// Decides which reads of a node run, wait or are shed. Few run at a time, so that the queues behind this one, of the loops and
/// the pool, stay short for sends. Guilds take turns. A value without I/O; times are in milliseconds.
///
/// A node runs 16 reads at a time for each loop, and at least 32, or fewer while more important work is late. One guild
/// gets at most three quarters of them. Reads over the WebSocket are not slowed, because most cost less to answer than
/// to refuse.
package struct AdmissionQueue<Work> {
    /// The place of a running read. Give it back with `finish`.
    package struct Ticket: Hashable, Sendable {
        fileprivate let number: UInt64
        fileprivate let guild: GuildID
        fileprivate let priority: ReadPriority
    }

    fileprivate struct Level {
        var waiting: [GuildID: ArraySlice<(work: Work, since: UInt64)>] = [:]
        /// The guilds that wait, the next one first.
        var turns: ArraySlice<GuildID> = []
        var running: [GuildID: Int] = [:]
    }

    /// How often `shed` is to be called while reads wait.
    package static var period: UInt64 { 25 }
    /// So many waiting reads are no overload, however slow the node is.
    package static var few: Int { 64 }
    /// A guild with so few waiting reads is not the cause of an overload.
    private static var shortLine: Int { 2 }
    /// A read that runs for longer waits for something else, such as a new owner. It then counts only against its guild.
    private static var placeTime: UInt64 { 1_000 }
    private static var longestWait: UInt64 { 30_000 }
    private static var capacity: Int { 20_000 }

    package private(set) var waitingCount = 0
    /// Whether sends or openings are late. Reads then get an eighth of their places.
    package var yields = false
    private let concurrency: Int
    private var delay: StandingDelay
    private var levels = ReadPriority.allCases.map { _ in Level() }
    private var places: [Ticket: UInt64] = [:]
    private var lastNumber: UInt64 = 0

    package init(concurrency: Int, rule: StandingDelay.Rule) {
        self.concurrency = concurrency
        delay = StandingDelay(rule)
    }

    package func isShedding(at now: UInt64) -> Bool { delay.isStanding(at: now) }

    /// Whether a guild's new read is refused at once, which costs less than shedding it later. That is so while the queue stands,
    /// enough wait to keep the places busy, and the guild has at least an average line.
    package mutating func refuses(_ guild: GuildID, at now: UInt64) -> Bool {
        guard isShedding(at: now), waitingCount > max(Self.few, 2 * concurrency) else { return false }
        let own = levels[ReadPriority.history.rawValue].waiting[guild]?.count ?? 0
        guard own > Self.shortLine, own * levels.reduce(0, { $0 + $1.waiting.count }) >= waitingCount else {
            return false
        }
        delay.renew(at: now)
        return true
    }

    /// - Returns: false if too many wait. Half of the room is kept for guilds with nothing waiting.
    package mutating func add(_ work: Work, of guild: GuildID, _ priority: ReadPriority, at now: UInt64) -> Bool {
        let isFirst = levels[priority.rawValue].waiting[guild] == nil
        guard waitingCount < Self.capacity / (isFirst ? 1 : 2), !refuses(guild, at: now) else { return false }
        if isFirst { levels[priority.rawValue].turns.append(guild) }
        levels[priority.rawValue].waiting[guild, default: []].append((work, now))
        waitingCount += 1
        return true
    }

    /// The next read to start, if there is a place for it. Searches get a quarter of the places at most.
    package mutating func next(at now: UInt64) -> (work: Work, ticket: Ticket)? {
        guard waitingCount > 0, places.count < max(1, yields ? concurrency / 8 : concurrency) else { return nil }
        for priority in ReadPriority.allCases {
            let level = priority.rawValue
            guard let turn = levels[level].turns.firstIndex(where: { hasRoom($0, for: priority) }),
                priority != .search || places.keys.count(where: { $0.priority == .search }) < max(1, concurrency / 4)
            else { continue }
            let isNext = turn == levels[level].turns.startIndex
            let guild = isNext ? levels[level].turns.removeFirst() : levels[level].turns.remove(at: turn)
            guard let work = takeOldest(of: guild, in: level) else { continue }
            if levels[level].waiting[guild] != nil { levels[level].turns.append(guild) }
            lastNumber += 1
            let ticket = Ticket(number: lastNumber, guild: guild, priority: priority)
            places[ticket] = now
            levels[level].running[guild, default: 0] += 1
            return (work, ticket)
        }
        return nil
    }

    /// A guild gets three quarters of all places at most, and half of those for searches.
    private func hasRoom(_ guild: GuildID, for priority: ReadPriority) -> Bool {
        levels.reduce(0) { $0 + $1.running[guild, default: 0] } < max(1, concurrency * 3 / 4)
            && (priority != .search || levels[priority.rawValue].running[guild, default: 0] < max(1, concurrency / 8))
    }

    package mutating func finish(_ ticket: Ticket) {
        places[ticket] = nil
        let level = ticket.priority.rawValue
        levels[level].running[ticket.guild] = levels[level].running[ticket.guild].flatMap { $0 > 1 ? $0 - 1 : nil }
    }

    /// Takes out the reads that have waited too long in a standing queue: searches first, and the longest lines first.
    package mutating func shed(at now: UInt64) -> [Work] {
        places = places.filter { now < $0.value + Self.placeTime }
        let oldest = levels.compactMap { $0.waiting.values.lazy.compactMap { $0.first?.since }.min() }.min()
        delay.observe(waitingCount > Self.few ? now - (oldest ?? now) : 0, at: now)
        var shed: [Work] = []
        for level in levels.indices.reversed() {
            let lines = levels[level].waiting.map { (count: $0.value.count, guild: $0.key) }.sorted { $0 > $1 }
            for (count, guild) in lines {
                while let since = levels[level].waiting[guild]?.first?.since,
                    now > since + allowedWait(inLineOf: count, at: now), let work = takeOldest(of: guild, in: level)
                {
                    shed.append(work)
                }
            }
            levels[level].turns = levels[level].turns.filter { levels[level].waiting[$0] != nil }[...]
        }
        return shed
    }

    /// The reads of a short line get the time to reach their turn.
    private func allowedWait(inLineOf count: Int, at now: UInt64) -> UInt64 {
        guard waitingCount > Self.few, isShedding(at: now) else { return Self.longestWait }
        return count > Self.shortLine ? delay.rule.target : delay.rule.interval
    }

    private mutating func takeOldest(of guild: GuildID, in level: Int) -> Work? {
        guard let oldest = levels[level].waiting[guild]?.popFirst() else { return nil }
        if levels[level].waiting[guild]?.isEmpty == true { levels[level].waiting[guild] = nil }
        waitingCount -= 1
        return oldest.work
    }
}

extension AdmissionQueue: Sendable where Work: Sendable {}
extension AdmissionQueue.Level: Sendable where Work: Sendable {}
