import DequeModule
import FluxRealtime
import NIOCore

/// A connection whose writes a ``FlushSchedule`` times.
protocol PacedConnection: AnyObject {
    var isBatched: Bool { get }
    /// Belongs to the schedule.
    var flushState: FlushState { get set }
}

/// What a connection waits for.
struct FlushState {
    fileprivate enum Tick {
        case quiet
        /// It was written to, and is quiet again unless an event comes before its tick.
        case written
        case hasEvents
    }

    fileprivate var respondsUntil = NIODeadline.distantPast
    fileprivate var tick = Tick.quiet
    fileprivate var waitsLow = false
    fileprivate var waitsBackground = false
}

/// Decides when the connections of one loop are written to. It does no I/O and reads no clock.
///
/// A busy connection is written to once in a tick. A tick has several steps, over which many connections are spread evenly. Few share
/// a step, and the loop sleeps through the empty ones. Ticks are
/// counted in steps, and late steps are not made up for. The loop also rests after a step for as long as its writes took, up to the
/// length of a step. So a loop with many busy connections makes fewer and larger writes, instead of filling its core with them.
///
/// A connection waits for one tick at most, and stands at most once in each of the other two queues (I8). A write takes all that it holds, so order is kept.
///
/// A step writes to at most 32 connections. Each second, a loop writes presences to at most 16,000 connections, and
/// unread events have the same limit.
struct FlushSchedule<Connection: PacedConnection> {
    private typealias Delayed = Deque<(due: NIODeadline, connection: Connection)>

    /// The least time between a round of writes and the next step. NIO reads no socket while a task is ready.
    static var rest: TimeAmount { .microseconds(200) }
    /// So many connections share a step before the next one is used. Their writes take far less than a step.
    static var groupSize: Int { 32 }

    /// Whether the processor is needed for opening sessions. Busy connections then wait for `Pace.slowTick`.
    var isSlow = false
    private let pace: Pace
    /// A ring of the busy connections, by the step of their next tick.
    private var steps: [[Connection]]
    /// The busy connections that wait for a slow tick instead.
    private var slow = Delayed()
    private var currentStep = 0
    private var lastStep: NIODeadline
    /// When the step began whose writes are not over yet.
    private var writingSince: NIODeadline?
    private var busyCount = 0
    private var low = Delayed()
    private var background = Delayed()

    init(pace: Pace, now: NIODeadline) {
        self.pace = pace
        steps = Array(repeating: [], count: max(pace.tick, pace.batchTick) + 1)
        lastStep = now
    }

    var isEmpty: Bool { busyCount == 0 && low.isEmpty && background.isEmpty }

    /// The client has sent a request.
    func expectResponse(on connection: Connection, at now: NIODeadline) {
        connection.flushState.respondsUntil = now + pace.responseTime
    }

    /// The connection has got events. - Returns: whether to write to it at the end of this turn.
    @inline(__always)
    mutating func add(_ urgency: Urgency, for connection: Connection, at now: @autoclosure () -> NIODeadline) -> Bool {
        var state = connection.flushState
        defer { connection.flushState = state }
        if state.respondsUntil != .distantPast {
            if now() < state.respondsUntil { return true }
            state.respondsUntil = .distantPast
        }
        switch urgency {
        case .immediate:
            return true
        case .normal where state.tick == .quiet:
            state.tick = .written
            busyCount += 1
            let now = now()
            skipEmptySteps(until: now)
            insert(connection, after: firstStep(within: tick(of: connection)), at: now)
            return true
        case .normal:
            state.tick = .hasEvents
        case .low:
            if !state.waitsLow { low.append((now() + pace.lowDelay, connection)) }
            state.waitsLow = true
        case .background:
            if !state.waitsBackground { background.append((now() + pace.backgroundDelay, connection)) }
            state.waitsBackground = true
        }
        return false
    }

    /// The writes of a turn are over. - Returns: when ``step(at:)`` is to be called; nil if nothing waits.
    mutating func nextStep(after now: NIODeadline) -> NIODeadline? {
        if let start = writingSince.take() { lastStep = max(lastStep, now + min(now - start, pace.step) - pace.step) }
        guard !isEmpty else { return nil }
        let earliest = max(lastStep + pace.step, now + Self.rest)
        // Each step renews `isSlow`.
        guard slow.isEmpty else { return earliest }
        let tick = emptySteps.map { lastStep + pace.step * ($0 + 1) } ?? .distantFuture
        return max(earliest, min(tick, low.first?.due ?? .distantFuture, background.first?.due ?? .distantFuture))
    }

    /// Takes one step. - Returns: the connections to write to. Some may have been written to meanwhile.
    mutating func step(at now: NIODeadline) -> [Connection] {
        skipEmptySteps(until: now - pace.step)
        // A timer is always a little late, which must not add up.
        lastStep = now < lastStep + pace.step * 2 ? lastStep + pace.step : now
        writingSince = now
        currentStep = index(after: 1)
        var due: [Connection] = []
        var ticking = exchange(&steps[currentStep], with: [])
        Self.take(.max, from: &slow, at: now) { ticking.append($0) }
        for connection in ticking {
            if connection.flushState.tick == .hasEvents {
                connection.flushState.tick = .written
                insert(connection, after: tick(of: connection), at: now)
                due.append(connection)
            } else {
                connection.flushState.tick = .quiet
                busyCount -= 1
            }
        }
        Self.take(pace.budget, from: &low, at: now) {
            $0.flushState.waitsLow = false
            due.append($0)
        }
        Self.take(pace.budget, from: &background, at: now) {
            $0.flushState.waitsBackground = false
            due.append($0)
        }
        // No step follows that could end it.
        if isEmpty { isSlow = false }
        return due
    }

    private func tick(of connection: Connection) -> Int { connection.isBatched ? pace.batchTick : pace.tick }

    private func index(after distance: Int) -> Int { (currentStep + distance) % steps.count }

    /// How many of the next steps are empty; nil if all are.
    private var emptySteps: Int? { steps.indices.first { !steps[index(after: $0 + 1)].isEmpty } }

    private mutating func skipEmptySteps(until time: NIODeadline) {
        guard time >= lastStep + pace.step else { return }
        let count = min(Int((time - lastStep).nanoseconds / pace.step.nanoseconds), emptySteps ?? .max)
        currentStep = index(after: count)
        lastStep = lastStep + pace.step * count
    }

    /// The distance of the step for a connection that has become busy. A late one saves a write, and a shared one a wake-up.
    private func firstStep(within tick: Int) -> Int {
        func count(_ distance: Int) -> Int { steps[index(after: distance)].count }
        let distances = (1...tick).reversed()
        return distances.first { $0 > tick / 2 && (1..<Self.groupSize).contains(count($0)) }
            ?? distances.first { count($0) < Self.groupSize }
            ?? distances.min { count($0) < count($1) } ?? tick
    }

    private mutating func insert(_ connection: Connection, after distance: Int, at now: @autoclosure () -> NIODeadline)
    {
        guard !isSlow else { return slow.append((now() + pace.slowTick, connection)) }
        steps[index(after: distance)].append(connection)
    }

    private static func take(
        _ budget: Int, from queue: inout Delayed, at now: NIODeadline, _ each: (Connection) -> Void
    ) {
        for _ in 0..<budget {
            guard let first = queue.first, first.due <= now else { return }
            queue.removeFirst()
            each(first.connection)
            // It may have grown to the size of a guild.
            if queue.isEmpty { queue = [] }
        }
    }
}
