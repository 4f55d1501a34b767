import FluxFuzzing
import FluxRealtime
import NIOCore
import Testing

@testable import FluxGateway

/// When connections are written to, on virtual time. Times are in milliseconds.
@Suite struct FlushScheduleTests {
    final class Connection: PacedConnection {
        let isBatched: Bool
        var flushState = FlushState()
        /// The latest time at which each waiting event may leave.
        var deadlines: [Int64] = []
        var writes: [Int64] = []

        init(isBatched: Bool = false) { self.isBatched = isBatched }
    }

    /// Does what `GatewayLoop` does, with writes that take no time.
    struct Loop {
        private(set) var now: Int64 = 0
        var schedule = FlushSchedule<Connection>(pace: Pace(), now: Self.time(0))
        /// How many connections each step wrote to.
        private(set) var rounds: [Int] = []
        private(set) var lateEvents = 0
        private var timer: NIODeadline?

        static func time(_ milliseconds: Int64) -> NIODeadline { .uptimeNanoseconds(1) + .milliseconds(milliseconds) }

        mutating func deliver(_ urgency: Urgency, to connections: Connection...) { deliver(urgency, to: connections) }

        mutating func deliver(_ urgency: Urgency, to connections: [Connection]) {
            let time = Self.time(now)
            for connection in connections {
                let longest: [Urgency: Int64] = [.normal: connection.isBatched ? 48 : 16, .low: 204, .background: 1004]
                connection.deadlines.append(now + longest[urgency, default: 0])
                if schedule.add(urgency, for: connection, at: time) { write(connection) }
            }
            setTimer()
        }

        func request(from connection: Connection) { schedule.expectResponse(on: connection, at: Self.time(now)) }

        mutating func run(until end: Int64) {
            while now < end {
                now += 1
                guard let timer, timer <= Self.time(now) else { continue }
                self.timer = nil
                let due = schedule.step(at: Self.time(now)).filter { !$0.deadlines.isEmpty }
                for connection in due { write(connection) }
                rounds.append(due.count)
                setTimer()
            }
        }

        /// Time passes while the loop does something else.
        mutating func stall(for milliseconds: Int64) { now += milliseconds }

        private mutating func setTimer() {
            if let next = schedule.nextStep(after: Self.time(now)) { timer = min(next, timer ?? next) }
        }

        private mutating func write(_ connection: Connection) {
            guard !connection.deadlines.isEmpty else { return }
            lateEvents += connection.deadlines.count { $0 < now }
            connection.deadlines = []
            connection.writes.append(now)
        }
    }

    @Test(arguments: [(1 as Int64, 8 as Int64), (2, 8), (3, 10), (20, 28)])
    func theLoopRestsAsLongAsItWroteUpToAStep(writing: Int64, next: Int64) {
        var schedule = FlushSchedule<Connection>(pace: Pace(), now: Loop.time(0))
        for _ in 0..<128 { _ = schedule.add(.normal, for: Connection(), at: Loop.time(0)) }
        _ = schedule.step(at: Loop.time(4))
        let deadline = schedule.nextStep(after: Loop.time(4 + writing))
        #expect(deadline == Loop.time(next))
    }

    @Test(arguments: [(false, 17 as Int64), (true, 49)]) func eventsWithATickBetweenThemLeaveAtOnce(
        isBatched: Bool, gap: Int64
    ) {
        var loop = Loop()
        let connection = Connection(isBatched: isBatched)
        let times = (1...50).map { $0 * gap }
        for time in times {
            loop.run(until: time)
            loop.deliver(.normal, to: connection)
        }
        #expect(connection.writes == times)
    }

    @Test(arguments: [(false, 4), (true, 12)]) func busyConnectionsAreWrittenToOnceATickAndEvenly(
        isBatched: Bool, steps: Int
    ) {
        var loop = Loop()
        let connections = (0..<600).map { _ in Connection(isBatched: isBatched) }
        for time in stride(from: 0 as Int64, to: 500, by: 2) {
            loop.run(until: time)
            loop.deliver(.normal, to: connections)
        }
        #expect(Set(loop.rounds) == [600 / steps])
        for connection in connections {
            let paced = connection.writes.dropFirst()
            #expect(Set(zip(paced, paced.dropFirst()).map { $1 - $0 }) == [Int64(steps) * 4])
        }
        loop.run(until: 600)
        #expect(loop.lateEvents == 0 && connections.allSatisfy(\.deadlines.isEmpty) && loop.schedule.isEmpty)
    }

    @Test func fewBusyConnectionsShareAWakeUp() {
        var loop = Loop()
        let connections = (0..<30).map { _ in Connection(isBatched: true) }
        for time in 0..<480 {
            loop.run(until: Int64(time))
            loop.deliver(.normal, to: connections[time % 30])
        }
        // Two of the twelve steps of each tick.
        #expect(loop.rounds.count == 18 && loop.lateEvents == 0)
    }

    @Test func theBatchesOfABusyChannelSoonWaitForNoTick() {
        var loop = Loop()
        let connections = (0..<8).map { _ in Connection() }
        let times = (1...10).map { $0 * Int64(SendBatching().interval) }
        for time in Array(0..<8) + times {
            loop.run(until: time)
            loop.deliver(.normal, to: connections)
        }
        #expect(connections.allSatisfy { $0.writes.suffix(7) == times.suffix(7) })
    }

    @Test func whileManySessionsOpenOnlyBusyConnectionsWaitLonger() {
        var loop = Loop()
        let (busy, quiet) = (Connection(), Connection())
        loop.schedule.isSlow = true
        for time in stride(from: 0 as Int64, through: 600, by: 20) {
            loop.run(until: time)
            loop.deliver(.normal, to: time % 300 == 0 ? [busy, quiet] : [busy])
        }
        #expect(busy.writes == [0, 252, 504] && quiet.writes == [0, 300, 600])
        loop.schedule.isSlow = false
        loop.run(until: 900)
        loop.deliver(.normal, to: busy)
        loop.run(until: 920)
        #expect(busy.writes.dropFirst(3) == [756, 900] && loop.schedule.isEmpty)
    }

    @Test func aLateLoopDoesNotStretchTheSlowTick() {
        var loop = Loop()
        let connection = Connection()
        loop.schedule.isSlow = true
        for _ in 0..<2 { loop.deliver(.normal, to: connection) }
        loop.stall(for: 300)
        loop.run(until: 301)
        #expect(connection.writes == [0, 301])
        loop.run(until: 600)
        #expect(loop.schedule.isEmpty && !loop.schedule.isSlow)
    }

    @Test func aLateLoopDoesNotHurry() {
        var loop = Loop()
        let connections = (0..<128).map { _ in Connection() }
        for _ in 0..<2 { loop.deliver(.normal, to: connections) }
        loop.stall(for: 300)
        loop.deliver(.normal, to: connections)
        #expect(connections.allSatisfy { $0.writes == [0] })
        loop.run(until: 316)
        #expect(Set(connections.map(\.writes)) == [[0, 301], [0, 305], [0, 309], [0, 313]])
    }

    @Test(arguments: [(Urgency.low, 200 as Int64), (.background, 1000)]) func slowEventsGather(
        urgency: Urgency, delay: Int64
    ) {
        var loop = Loop()
        let connection = Connection()
        for time in [0, 50, 199] as [Int64] {
            loop.run(until: time)
            loop.deliver(urgency, to: connection)
        }
        loop.run(until: delay + 1)
        // The loop slept until then, and the write does not hold up a message.
        #expect(loop.rounds == [1])
        loop.deliver(.normal, to: connection)
        #expect(connection.writes == [delay, delay + 1])
    }

    @Test func aWholeGuildIsToldWithinTheBudgetAndHoldsUpNobody() {
        var loop = Loop()
        let idle = (0..<15_000).map { _ in Connection() }
        let (watcher, friend) = (Connection(), Connection())
        for _ in 0..<3 { loop.deliver(.background, to: idle) }
        loop.run(until: 1000)
        loop.deliver(.low, to: friend)
        for _ in 0..<2 { loop.deliver(.normal, to: watcher) }
        loop.run(until: 2000)
        #expect(watcher.writes.count == 2 && watcher.writes[1] <= 1016)
        #expect(friend.writes == [1200])
        #expect(loop.rounds.max() == 65)
        #expect(idle.allSatisfy { $0.writes.count == 1 } && loop.schedule.isEmpty)
    }

    @Test func nothingWaitsAfterARequest() {
        var loop = Loop()
        let connection = Connection(isBatched: true)
        loop.deliver(.normal, to: connection)
        loop.request(from: connection)
        for (time, urgency) in [(1, .normal), (2, .normal), (99, .low), (100, .low)] as [(Int64, Urgency)] {
            loop.run(until: time)
            loop.deliver(urgency, to: connection)
        }
        loop.run(until: 400)
        #expect(connection.writes == [0, 1, 2, 99, 300])
    }

    @Test(arguments: 1...5 as ClosedRange<UInt64>) func everyEventLeavesInTime(seed: UInt64) {
        var random = SeededGenerator(seed: seed)
        var loop = Loop()
        let connections = (0..<20).map { Connection(isBatched: $0 % 2 == 0) }
        for _ in 0..<2000 {
            loop.run(until: loop.now + .random(in: 0...[0, 2, 30].randomElement(using: &random)!, using: &random))
            let connection = connections.randomElement(using: &random)!
            if Int.random(in: 0..<50, using: &random) == 0 { loop.request(from: connection) }
            let urgencies: [Urgency] = [.immediate, .normal, .normal, .normal, .low, .background]
            loop.deliver(urgencies.randomElement(using: &random)!, to: connection)
        }
        loop.run(until: loop.now + 1100)
        #expect(loop.lateEvents == 0 && connections.allSatisfy(\.deadlines.isEmpty) && loop.schedule.isEmpty)
    }
}
