import FluxCore
import NIOCore
import NIOPosix

/// The event loops of a node, and the ways between them.
///
/// Guarantees:
/// - **One hop per turn.** All that a loop posts to another loop in one turn crosses in one `execute`, however much it is.
///   Threads that are no loops of the mesh are batched likewise, behind a lock.
/// - **Order.** What one loop (or one foreign thread) posts to one loop runs there in the order it was posted.
/// - **No re-entrance.** Posted work never runs inside `post`, also when the target is the own loop.
///
/// Bounds (I8): `offer` is for work that begins something, such as a call; it is refused when more than `bound` pieces wait
/// for that loop, and the caller says "overloaded". `post` is for work that ends or continues what was admitted (replies,
/// events to sessions); it is never refused, and what it can pile up is bounded by what was admitted. Of what other
/// nodes sent the bytes are counted, too (`carrying`): while more than `byteBound` wait for some loop the mesh is
/// congested, and the links give no credit. What peers had credit for by then, a window a connection, comes on top.
///
/// A loop belongs to one mesh.
public final class LoopMesh: Sendable {
    /// One per loop, in the order of their indices.
    public let executors: [LoopExecutor]
    private let counters = LoopCounters()
    private let bound: Int
    private let byteBound: Int

    static let current = ThreadSpecificVariable<LoopExecutor>()
    private static let intake = ThreadSpecificVariable<Intake>()

    /// What a thread is taking in from other nodes.
    ///
    /// `@unchecked Sendable` is safe: an instance is reached only through `intake`, which gives each thread its own, and only
    /// in synchronous functions that pass no reference on, so no other thread ever sees it.
    private final class Intake: @unchecked Sendable {
        /// The size of the frame; 0 between frames.
        var byteCount = 0
        /// The inboxes to wake at the end of `batchingPosts`; nil outside of it.
        var filled: [LoopInbox]?

        static var current: Intake {
            if let existing = LoopMesh.intake.currentValue { return existing }
            let new = Intake()
            LoopMesh.intake.currentValue = new
            return new
        }
    }

    /// A mesh over all loops of the group. `bound`: how much may wait for one loop before `offer` refuses. `byteBound`:
    /// how many bytes of other nodes' frames may wait for one loop before the mesh is congested.
    public init(group: any EventLoopGroup, bound: Int = 65_536, byteBound: Int = 64 << 20) {
        let loops = Array(group.makeIterator())
        let counters = self.counters
        self.bound = bound
        self.byteBound = byteBound
        executors = loops.enumerated().map { index, loop in
            LoopExecutor(index: index, count: loops.count, eventLoop: loop, counters: counters)
        }
        let inboxes = executors.map(\.inbox)
        for executor in executors {
            executor.turn.inboxes = inboxes
            executor.eventLoop.execute { Self.current.currentValue = executor }
        }
    }

    /// How many loops there are.
    public var count: Int { executors.count }

    /// The loop that all actors of the slot run on.
    public func index(of slot: Slot) -> Int {
        Int(slot.rawValue) % executors.count
    }

    /// The executor that all actors of the slot run on.
    public func executor(of slot: Slot) -> LoopExecutor {
        executors[index(of: slot)]
    }

    /// The loop that the caller runs on; nil on a thread that is no loop of this mesh.
    public var currentIndex: Int? {
        currentExecutor?.index
    }

    /// Runs the work on a loop, after all that the caller posted to it before. Never refused.
    public func post(to index: Int, _ work: @escaping LoopWork) {
        let source = currentExecutor
        if let source, source.index == index { return source.turn.run(work) }
        let intake = Self.intake.currentValue
        let byteCount = intake?.byteCount ?? 0
        if let source { return source.turn.post(work, to: index, byteCount: byteCount) }
        let inbox = executors[index].inbox
        guard inbox.append(work, byteCount: byteCount) else { return }
        if intake?.filled != nil { intake?.filled?.append(inbox) } else { inbox.wake() }
    }

    /// Like `post`, but a loop that gets much such work takes it every 8 ms, or before the next other work (`WakeUpPacer`).
    /// Two loops keep each other awake anyway, so there it would only add latency.
    package func postDeferrable(to index: Int, _ work: @escaping LoopWork) {
        guard count > 2, let source = currentExecutor, source.index != index else { return post(to: index, work) }
        source.turn.post(work, to: index, isDeferrable: true)
    }

    /// Wakes the loops only when `work` has posted everything, because a woken loop would take the first piece alone.
    static func batchingPosts(_ work: () -> Void) {
        let intake = Intake.current
        let outer = exchange(&intake.filled, with: [])
        work()
        for inbox in exchange(&intake.filled, with: outer) ?? [] { inbox.wake() }
    }

    /// Wakes a thread outside the mesh when the current loop's turn has made all its work for it; at once if the caller is on no loop.
    static func wakeAfterTurn(_ wakeUp: @escaping () -> Void) {
        if let executor = current.currentValue { executor.turn.atHandOver(wakeUp) } else { wakeUp() }
    }

    /// Like `post`, but false, without effect, when too much waits for that loop already.
    public func offer(to index: Int, _ work: @escaping LoopWork) -> Bool {
        let source = currentExecutor
        var waiting = executors[index].inbox.backlog
        if let source {
            waiting += source.index == index ? source.turn.localCount : source.turn.outboxCount(to: index)
        }
        guard waiting < bound else {
            counters.refused()
            return false
        }
        post(to: index, work)
        return true
    }

    /// Whether half as much waits for some loop as makes `offer` refuse, or more bytes than their bound: time to ask the
    /// senders to wait.
    public var isCongested: Bool {
        executors.contains { $0.inbox.backlog > bound / 2 || $0.inbox.byteBacklog > byteBound }
    }

    /// Takes in a frame of that size: what `work` posts to other loops counts with it until it has run, as it keeps the
    /// frame, or what was read from it, in memory. A frame that is spread over several loops counts in full for each of
    /// them. What the own loop has to do is not counted, as that loop reads little more before it has done it.
    func carrying<Failure: Error>(_ byteCount: Int, _ work: () throws(Failure) -> Void) throws(Failure) {
        let intake = Intake.current
        let outer = exchange(&intake.byteCount, with: byteCount)
        defer { intake.byteCount = outer }
        try work()
    }

    /// Runs the work once when the current loop's turn ends. Must be called on a loop of the mesh.
    public func atEndOfTurn(_ phase: TurnPhase = .flush, _ work: @escaping () -> Void) {
        guard let source = currentExecutor else {
            preconditionFailure("atEndOfTurn is for work on the loops of the mesh")
        }
        source.turn.atEnd(phase, work)
    }

    /// How many times work crossed to a loop from elsewhere; a batch counts once.
    public var hops: Int { counters.hops }

    /// How many offers were refused at the bound.
    public var refusals: Int { counters.refusals }

    /// How much has been handed over to a loop and has not run yet.
    public func backlog(of index: Int) -> Int {
        executors[index].inbox.backlog
    }

    /// How many bytes of other nodes' frames have been handed over to a loop with work that has not run yet.
    public func byteBacklog(of index: Int) -> Int {
        executors[index].inbox.byteBacklog
    }

    private var currentExecutor: LoopExecutor? {
        guard let executor = Self.current.currentValue, executor.index < executors.count,
            executors[executor.index] === executor
        else { return nil }
        return executor
    }
}
