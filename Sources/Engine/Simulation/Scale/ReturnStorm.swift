import DequeModule
import FluxCore
import FluxRealtime

/// A dead node's sessions on their way through the survivors, as a network of queues.
///
/// Production's `ReturnAdmission` and `OpeningQueue` admit a session. It then needs a connection of its node, a core of Postgres, and
/// its loop. Disks and locks cost nothing here, so a real cluster is slower.
struct ReturnStorm {
    /// What a test can take away from `ReturnAdmission`, to show what it is for.
    enum Omission { case everything, finishedOpenings, lag, loadingGuild }

    /// Work for a loop.
    private enum Job {
        case opening(since: Duration)
        case guildStep
        case tick(since: Duration)
    }

    private typealias Work = (loop: Int, job: Job)

    private enum Event {
        case dial
        case identify(loop: Int)
        case timer(loop: Int)
        case answered(Work)
        case done(Work)
    }

    /// Some servers with one line before them.
    private struct Station {
        var free: Int
        var line: Deque<Work> = []

        mutating func next() -> Work? {
            guard free > 0, let work = line.popFirst() else { return nil }
            free -= 1
            return work
        }
    }

    var omission: Omission?
    /// From INVALID_SESSION to the IDENTIFY, in milliseconds.
    var roundTrip = 0.0
    /// The first loop loads a guild in so many steps of 10 ms.
    var guildSteps = 0
    private(set) var refusals = 0
    /// From an IDENTIFY to its READY.
    private(set) var longestOpening = Duration.zero
    private(set) var guildLoadedAt = Duration.zero
    /// How long each loop's work waited, once a second. A delivery would wait as long.
    private(set) var lags: [Duration] = []
    private var remaining = 0
    private let limits = SessionLimits()
    private let model: ScaleModel
    private var random: SplitMix64
    private var events = EventQueue<Event>()
    private var openings: [OpeningQueue<Work>]
    private var admissions: [ReturnAdmission]
    /// By loop, the clients that are not admitted yet.
    private var waiting: [Int]
    private var loops: [Station]
    private var pools: [Station]
    private var postgres: Station
    private let loopTime: Double
    private let databaseTime: Double

    init(_ model: ScaleModel, seed: UInt64) {
        let (survivors, limits) = (model.nodes - 1, limits)
        (self.model, random) = (model, SplitMix64(seed: seed))
        loops = Array(repeating: Station(free: 1), count: survivors * model.loops)
        openings = loops.map { _ in OpeningQueue(concurrent: limits.concurrentOpenings, waiting: limits.waitingOpenings)
        }
        admissions = loops.map { _ in ReturnAdmission(places: limits.concurrentOpenings) }
        waiting = loops.map { _ in 0 }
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
        for loop in loops.indices { schedule(.timer(loop: loop), inMilliseconds: 0...1_000) }
        if guildSteps > 0 { loops[0].line.append((0, .guildStep)) }
        remaining = sessions
        while remaining + guildSteps > 0, let time = events.nextTime, let event = events.next(until: time) {
            advance(take(event))
        }
        return events.now
    }

    private var now: UInt64 { UInt64(events.now / .milliseconds(1)) }

    /// - Returns: the loop that the event concerns.
    private mutating func take(_ event: Event) -> Int {
        switch event {
        case .dial:
            let loop = Int.random(in: loops.indices, using: &random)
            if waiting[loop] < limits.waitingOpenings { waiting[loop] += 1 } else { refuse() }
            return loop
        case .identify(let loop):
            admissions[loop].identified()
            if !openings[loop].enqueue((loop, .opening(since: events.now)), at: now) { refuse() }
            return loop
        case .timer(let loop):
            loops[loop].line.append((loop, .tick(since: events.now)))
            schedule(event, inMilliseconds: 1_000...1_000)
            return loop
        case .answered(let work):
            postgres.free += 1
            pools[work.loop / model.loops].free += 1
            loops[work.loop].line.append(work)
            return work.loop
        case .done(let work):
            loops[work.loop].free += 1
            finish(work.job, on: work.loop)
            return work.loop
        }
    }

    private mutating func refuse() {
        refusals += 1
        schedule(.dial, inMilliseconds: 1_000...5_000)
    }

    private mutating func finish(_ job: Job, on loop: Int) {
        switch job {
        case .opening(let since):
            remaining -= 1
            longestOpening = max(longestOpening, events.now - since)
            openings[loop].finished()
            if omission != .finishedOpenings { admissions[loop].opened() }
        case .guildStep:
            guildSteps -= 1
            if guildSteps > 0 { loops[loop].line.append((loop, job)) } else { guildLoadedAt = events.now }
        case .tick(let since):
            let lag = events.now - since
            lags.append(lag)
            admissions[loop].tick(lag: omission == .lag ? 0 : UInt64(lag / .milliseconds(1)), at: now)
        }
    }

    private mutating func admit(on loop: Int) -> Int {
        guard omission != .everything else { return waiting[loop] }
        return admissions[loop].admit(
            of: waiting[loop], unfinished: openings[loop].waitingCount + openings[loop].running,
            isGuildLoading: guildSteps > 0 && omission != .loadingGuild)
    }

    private mutating func advance(_ loop: Int) {
        let (node, admitted) = (loop / model.loops, admit(on: loop))
        waiting[loop] -= admitted
        for _ in 0..<admitted { schedule(.identify(loop: loop), inMilliseconds: 0...2 * roundTrip) }
        while let work = openings[loop].next() { pools[node].line.append(work) }
        while let work = pools[node].next() { postgres.line.append(work) }
        while let work = postgres.next() { schedule(.answered(work), inMilliseconds: 0...2 * databaseTime) }
        while let work = loops[loop].next() {
            switch work.job {
            case .opening: schedule(.done(work), inMilliseconds: 0...2 * loopTime)
            case .guildStep: schedule(.done(work), inMilliseconds: 10...10)
            case .tick: schedule(.done(work), inMilliseconds: 0...0)
            }
        }
    }

    private mutating func schedule(_ event: Event, inMilliseconds range: ClosedRange<Double>) {
        events.schedule(event, at: events.now + .milliseconds(Double.random(in: range, using: &random)))
    }
}
