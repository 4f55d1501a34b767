import DequeModule
import FluxCore
import FluxRealtime

/// A dead node's sessions on their way through the survivors, as a network of queues.
///
/// Production's `OpeningQueue` admits a session. It then needs a connection of its node, a core of Postgres, and its loop. Networks,
/// disks and locks cost nothing here, so a real cluster is slower.
struct ReturnStorm {
    /// A session is known by the number of the loop that it has dialled.
    private enum Event {
        case dial
        case answered(Int)
        case opened(Int)
    }

    /// Some servers with one line before them.
    private struct Station {
        var free: Int
        var line: Deque<Int> = []

        mutating func next() -> Int? {
            guard free > 0, let session = line.popFirst() else { return nil }
            free -= 1
            return session
        }
    }

    private(set) var refusals = 0
    private let model: ScaleModel
    private var random: SplitMix64
    private var events = EventQueue<Event>()
    private var openings: [OpeningQueue<Int>]
    private var loops: [Station]
    private var pools: [Station]
    private var postgres: Station
    private let loopTime: Double
    private let databaseTime: Double

    init(_ model: ScaleModel, seed: UInt64) {
        let (survivors, limits) = (model.nodes - 1, SessionLimits())
        (self.model, random) = (model, SplitMix64(seed: seed))
        loops = Array(repeating: Station(free: 1), count: survivors * model.loops)
        openings = loops.map { _ in OpeningQueue(concurrent: limits.concurrentOpenings, waiting: limits.waitingOpenings)
        }
        pools = Array(repeating: Station(free: model.connections), count: survivors)
        postgres = Station(free: model.databaseCores)
        loopTime = model.nodeCost / (1 - model.survivorLoad)
        databaseTime = model.databaseCost / (1 - model.load)
    }

    var limit: ScaleRun.Limit {
        let connections = pools.count * model.connections
        let databaseRate = Double(min(connections, model.databaseCores)) / databaseTime
        if Double(loops.count) / loopTime < databaseRate { return .loops }
        return connections < model.databaseCores ? .connections : .postgres
    }

    /// - Returns: the time until all are open.
    mutating func run(sessions: Int) -> Duration {
        for _ in 0..<sessions { schedule(.dial, inMilliseconds: 0...1_000) }
        while let time = events.nextTime, let event = events.next(until: time) { advance(take(event)) }
        return events.now
    }

    /// - Returns: the loop that the event concerns.
    private mutating func take(_ event: Event) -> Int {
        switch event {
        case .dial:
            let loop = Int.random(in: loops.indices, using: &random)
            if !openings[loop].enqueue(loop, at: UInt64(events.now / .milliseconds(1))) {
                refusals += 1
                schedule(.dial, inMilliseconds: 1_000...5_000)
            }
            return loop
        case .answered(let loop):
            postgres.free += 1
            pools[loop / model.loops].free += 1
            loops[loop].line.append(loop)
            return loop
        case .opened(let loop):
            loops[loop].free += 1
            openings[loop].finished()
            return loop
        }
    }

    private mutating func advance(_ loop: Int) {
        let (node, now) = (loop / model.loops, UInt64(events.now / .milliseconds(1)))
        while let session = openings[loop].next(at: now) { pools[node].line.append(session) }
        while let session = pools[node].next() { postgres.line.append(session) }
        while let session = postgres.next() { schedule(.answered(session), inMilliseconds: 0...2 * databaseTime) }
        while let session = loops[loop].next() { schedule(.opened(session), inMilliseconds: 0...2 * loopTime) }
    }

    private mutating func schedule(_ event: Event, inMilliseconds range: ClosedRange<Double>) {
        events.schedule(event, at: events.now + .milliseconds(Double.random(in: range, using: &random)))
    }
}
