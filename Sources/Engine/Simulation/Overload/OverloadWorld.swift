import FluxCore

/// One node that a guild floods with three times its capacity, beside a quiet guild. Production's `AdmissionQueue` and `SendThrottle`
/// decide what is shed. The node is modelled as one processor that works in order of arrival. Times are in milliseconds.
struct OverloadWorld {
    private struct Request {
        /// Nil for a send.
        let priority: ReadPriority?
        let guild: GuildID
        let since: UInt64
    }

    private enum Event {
        case offer
        case shed
        case measure
        case worked(Work)
    }

    private enum Work {
        case hiccup
        case probe(due: UInt64)
        case send(Request)
        case read(Request, AdmissionQueue<Request>.Ticket)
    }

    private static let (busy, quiet) = (GuildID(1), GuildID(2))
    /// A hiccup comes before the flood, and half of the capacity after it.
    private static let flood: Range<UInt64> = 2_000..<8_000
    /// The part of the flood in which the node has had time to react.
    private static let steady: Range<UInt64> = 6_000..<8_000
    private static let calm: Range<UInt64> = 10_000..<10_500

    private let bug: PlantedBug?
    private let floodsWithSends: Bool
    private let cost: UInt64
    private var random: SplitMix64
    private var events = EventQueue<(time: UInt64, event: Event)>()
    private var now: UInt64 = 0
    private var reads = AdmissionQueue<Request>(concurrency: 16, rule: .init())
    private var sends = SendThrottle(rule: .init())
    private var backlog: ArraySlice<Work> = []
    private var isWorking = false
    private var unanswered = 0
    private var usefulTime: UInt64 = 0
    private var violation: String?

    /// - Returns: the first violation.
    static func run(seed: UInt64, planting bug: PlantedBug?) -> String? {
        var world = OverloadWorld(seed: seed, bug: bug)
        world.run()
        return world.violation ?? QueueFloods.run(seed: seed)
    }

    private init(seed: UInt64, bug: PlantedBug?) {
        (self.bug, floodsWithSends, random) = (bug, seed.isMultiple(of: 2), SplitMix64(seed: seed))
        cost = UInt64.random(in: 3...6, using: &random)
    }

    private mutating func run() {
        for event in [Event.offer, .shed, .measure] { schedule(event, in: 1) }
        backlog.append(.hiccup)
        while violation == nil, let next = events.next(until: .milliseconds(Self.calm.upperBound + 500)) {
            now = next.time
            take(next.event)
            reads.yields = sends.needsRoom(at: now)
            while let (request, ticket) = reads.next(at: now) { backlog.append(.read(request, ticket)) }
            work()
        }
        check(unanswered == 0, "\(unanswered) requests have no answer")
        check(usefulTime * 100 >= Self.steady.count * 85, "only \(usefulTime) of \(Self.steady.count) ms were useful")
    }

    private mutating func take(_ event: Event) {
        switch event {
        case .offer:
            offer()
            if now < Self.calm.upperBound { schedule(.offer, in: cost) }
        case .shed:
            if bug != .readsNeverShed { for request in reads.shed(at: now) { refuse(request) } }
            schedule(.shed, in: AdmissionQueue<Request>.period)
        case .measure: backlog.append(.probe(due: now))
        case .worked(let work):
            isWorking = false
            if case .send(let request) = work { answer(request) }
            if case .read(let request, let ticket) = work {
                reads.finish(ticket)
                answer(request)
            }
        }
    }

    /// What arrives in the time that one request takes.
    private mutating func offer() {
        let isFlood = Self.flood.contains(now)
        for _ in 0..<(isFlood ? 3 : chance(now < Self.flood.lowerBound ? 10 : 2) ? 1 : 0) {
            arrive(floodsWithSends || chance(10) ? nil : chance(5) ? .search : .history, in: Self.busy)
        }
        if now % 250 < cost { arrive(chance(2) ? nil : .history, in: Self.quiet) }
    }

    private mutating func arrive(_ priority: ReadPriority?, in guild: GuildID) {
        let request = Request(priority: priority, guild: guild, since: now)
        unanswered += 1
        guard let priority else { return backlog.append(.send(request)) }
        if !reads.add(request, of: line(of: request), priority, at: now) { refuse(request) }
    }

    private mutating func work() {
        while !isWorking, let work = backlog.popFirst() {
            var time = cost
            switch work {
            case .probe(let due):
                sends.observe(lag: now - due, at: now)
                schedule(.measure, in: SendThrottle.period)
                continue
            case .send(let request):
                guard sends.allows(line(of: request), at: now) else {
                    refuse(request)
                    continue
                }
                sends.count(line(of: request))
            case .hiccup: time = UInt64.random(in: 100...1_000, using: &random)
            case .read: break
            }
            isWorking = true
            schedule(.worked(work), in: time)
        }
    }

    private mutating func answer(_ request: Request) {
        unanswered -= 1
        let took = now - request.since
        if Self.steady.contains(now), took <= 1_000 { usefulTime += cost }
        if Self.steady.contains(request.since) {
            check(request.guild != Self.quiet || took <= 250, "the quiet guild waited \(took) ms")
            check(request.priority != .search || now >= Self.flood.upperBound, "a search ran while history was shed")
        }
        check(!Self.calm.contains(request.since) || took <= 100, "a request took \(took) ms after the overload")
    }

    private mutating func refuse(_ request: Request) {
        unanswered -= 1
        check(now >= Self.flood.lowerBound, "a hiccup caused shedding")
        check(now < Self.calm.lowerBound, "shedding went on after the overload")
        check(request.guild != Self.quiet, "a request of the quiet guild was shed")
        check(request.priority != nil || floodsWithSends, "a send was shed because of reads")
    }

    private func line(of request: Request) -> GuildID { bug == .guildsShareQueue ? Self.busy : request.guild }

    private mutating func chance(_ oneIn: UInt64) -> Bool { random.next().isMultiple(of: oneIn) }

    private mutating func schedule(_ event: Event, in delay: UInt64) {
        events.schedule((now + delay, event), at: .milliseconds(now + delay))
    }

    private mutating func check(_ holds: Bool, _ text: String) {
        if !holds, violation == nil { violation = "I8: overload, at \(now) ms: \(text)" }
    }
}
