import FluxCluster
import FluxRealtime
import NIOCore

/// The resources that the gateway's connections of one event loop share: the schedule of writes, buffers and their bound, and the deadlines.
///
/// `@unchecked Sendable`: it is handed out by ``Gateway`` to handlers of its own loop, and touched only there.
final class GatewayLoop: @unchecked Sendable {
    /// Spare buffers larger than this are given back, so that one large READY is not kept for ever.
    private static let spareBufferCapacity = 2 * Backlog.room
    /// Bytes of spare buffers that are kept.
    private static let spareBytesLimit = 16 << 20
    private static let newBufferCapacity = 2048

    let eventLoop: any EventLoop
    let executor: LoopExecutor
    private let mesh: LoopMesh
    private let metrics = GatewayMetrics()
    var counters = GatewayCounters()

    private let due = DueList<GatewayHandler>()
    private var isTurnEnding = false
    /// Unchecked, because no change of it calls other code.
    @exclusivity(unchecked) private var schedule: FlushSchedule<GatewayHandler>
    private let isOpeningMany: @Sendable () -> Bool
    private var nextStep: (deadline: NIODeadline, timer: Scheduled<Void>)?

    /// Unchecked, because no change of it calls other code.
    @exclusivity(unchecked) private var budget: SendBudget<GatewayHandler>

    let frameCache = FrameCache()
    let deflate = PerMessageDeflate()
    private var spare: [ByteBuffer] = []
    private var spareBytes = 0

    private var wheel = ConnectionWheel<GatewayHandler>()
    private var isTicking = false

    /// - Parameter sendMemory: the bytes that its connections may hold behind full sockets.
    init(
        executor: LoopExecutor, mesh: LoopMesh, pace: Pace, sendMemory: Int,
        isOpeningMany: @escaping @Sendable () -> Bool
    ) {
        budget = SendBudget(limit: sendMemory)
        self.isOpeningMany = isOpeningMany
        self.executor = executor
        eventLoop = executor.eventLoop
        self.mesh = mesh
        schedule = FlushSchedule(pace: pace, now: .now())
    }

    // MARK: Writes

    /// The handler is flushed at the end of this turn.
    func flushAtEndOfTurn(_ handler: GatewayHandler) {
        due.append(handler)
        endTurnSoon()
    }

    /// The handler has got events, and is flushed as soon as their urgency asks.
    @inline(__always)
    func flush(_ handler: GatewayHandler, for urgency: Urgency) {
        if schedule.add(urgency, for: handler, at: .now()) { handler.flushSoon() }
        endTurnSoon()
    }

    /// The handler's client has sent a request.
    func expectResponse(on handler: GatewayHandler) { schedule.expectResponse(on: handler, at: .now()) }

    private func endTurnSoon() {
        guard !isTurnEnding else { return }
        isTurnEnding = true
        mesh.atEndOfTurn { self.endTurn() }
    }

    private func endTurn() {
        isTurnEnding = false
        keepBudget()
        due.takeAll {
            $0.flush()
            keepBudget()
        }
        frameCache.forget()
        guard let deadline = schedule.nextStep(after: .now()), deadline < nextStep?.deadline ?? .distantFuture else {
            return
        }
        nextStep?.timer.cancel()
        nextStep = (deadline, eventLoop.scheduleTask(deadline: deadline) { self.step() })
    }

    private func step() {
        nextStep = nil
        schedule.isSlow = isOpeningMany()
        for handler in schedule.step(at: .now()) where handler.hasOutput { handler.flushSoon() }
        endTurnSoon()
    }

    // MARK: Buffers

    /// The handler's socket is full, and it holds this many bytes now.
    func hold(_ byteCount: Int, for handler: GatewayHandler) {
        budget.hold(byteCount, for: handler, at: .now())
        if budget.isExceeded { endTurnSoon() }
    }

    /// The handler's socket has taken its write.
    func release(_ handler: GatewayHandler) { budget.release(handler) }

    @inline(__always)
    private func keepBudget() {
        guard budget.isExceeded else { return }
        for handler in budget.takeExcess(at: .now()) { handler.cutOff() }
    }

    /// A buffer to collect frames in.
    func takeBuffer() -> ByteBuffer {
        guard let buffer = spare.popLast() else {
            return ByteBufferAllocator().buffer(capacity: Self.newBufferCapacity)
        }
        spareBytes -= buffer.capacity
        return buffer
    }

    /// A buffer whose bytes are sent, and which nobody else refers to.
    func giveBack(_ buffer: consuming ByteBuffer) {
        guard buffer.capacity <= Self.spareBufferCapacity, spareBytes + buffer.capacity <= Self.spareBytesLimit else {
            return
        }
        buffer.clear()
        spareBytes += buffer.capacity
        spare.append(buffer)
    }

    // MARK: Deadlines

    /// Looks at the handler when `deadline` has passed, at most a second late. Replaces what was asked for it before.
    func watch(_ handler: GatewayHandler, until deadline: NIODeadline) {
        wheel.insert(handler, deadline: deadline, now: .now())
        tickSoon()
    }

    private func tickSoon() {
        guard !isTicking else { return }
        isTicking = true
        eventLoop.assumeIsolated().scheduleTask(deadline: .nextSecond) {
            self.isTicking = false
            self.advance()
        }
    }

    /// The handler is gone.
    func forget(_ handler: GatewayHandler) {
        wheel.remove(handler)
        budget.release(handler)
    }

    private func advance() {
        for handler in wheel.advance(to: .now()) { handler.deadlinePassed() }
        metrics.publish(&counters)
        if !wheel.isEmpty { tickSoon() }
    }
}
