import FluxCore
import FluxStore

/// The indexing that belongs to no lane, which the owner of slot 0 does: the channels of `search_queue`, the words of deleted messages,
/// and the entries of an earlier release.
///
/// From time to time it moves all marks to the queue. That keeps them few, and finds what an import or a stopped node has left.
actor SearchBacklog {
    /// The time between two such moves while the lanes commit, and while they do not.
    private static let busyMarkLifetime = Duration.seconds(20)
    private static let quietMarkLifetime = Duration.seconds(3)
    /// Steps of one kind, or for one page of channels, before the next has its turn.
    private static let stepLimit = 20

    private let index: SearchIndex
    private let node: UInt16
    private let lanes: LanePool
    private let sweep: SearchSweep
    private var marksMovedAt = ContinuousClock.now - busyMarkLifetime
    private var seenBatches: Int64?
    private var hasWork = false
    /// Since the last merge of the GIN index's pending list.
    private var unmergedSteps = 0
    /// The start of the first pass of those that left something behind. A recheck is no lag, because its entries are searchable.
    private var behindSince: ContinuousClock.Instant?

    init(index: SearchIndex, node: UInt16, lanes: LanePool, sweep: SearchSweep) {
        self.index = index
        self.node = node
        self.lanes = lanes
        self.sweep = sweep
    }

    /// Nil if only a change brings new work.
    func nextDue() -> Timestamp? { hasWork ? .now() : nil }

    func round() async throws {
        let end = ContinuousClock.now + SearchSweep.longestRound
        var (isLeft, isFirst) = (true, true)
        while isLeft, .now < end {
            behindSince = behindSince ?? .now
            await reportLag()
            isLeft = try await pass(followsPause: isFirst)
            isFirst = false
        }
        await reportLag()
    }

    /// Returns whether another pass should follow at once.
    private func pass(followsPause: Bool) async throws -> Bool {
        guard let backlog = try await index.backlog(of: node) else {
            (hasWork, behindSince) = (false, nil)
            return false
        }
        let isQuiet = followsPause && backlog.batches == seenBatches
        seenBatches = backlog.batches
        let lifetime = isQuiet ? Self.quietMarkLifetime : Self.busyMarkLifetime
        let movesMarks = backlog.hasMarks && .now - marksMovedAt >= lifetime
        if movesMarks {
            try await index.queueMarked()
            marksMovedAt = .now
        }
        var isBehind = false
        if backlog.hasQueue || movesMarks { isBehind = try await takeQueue() }
        if backlog.hasRemovals, try await work(index.forgetRemoved) { isBehind = true }
        if !isBehind { behindSince = nil }
        var isLeft = isBehind
        if backlog.hasRechecks, try await work(index.recheck) { isLeft = true }
        // A mark that a writer holds outlasts the move, so only the next pass knows that none is left.
        hasWork = isLeft || backlog.hasMarks
        return isLeft
    }

    /// Returns whether something is left behind.
    private func takeQueue() async throws -> Bool {
        var isLeft = false
        var page = try await index.queued(after: 0)
        while let last = page.last {
            let unfinished = try await catchUp(Array(Set(page.map(\.channel))))
            try await index.dequeue(page.filter { !unfinished.contains($0.channel) }.map(\.id))
            if !unfinished.isEmpty { isLeft = true }
            page = page.count < SearchIndex.pageSize ? [] : try await index.queued(after: last.id)
            // A page of short threads takes few steps, so several pages share a merge.
            if page.isEmpty || unmergedSteps >= Self.stepLimit {
                if exchange(&unmergedSteps, with: 0) > 1 { try await index.mergePendingList() }
            }
        }
        return isLeft
    }

    /// Returns the channels that are still behind afterwards.
    private func catchUp(_ channels: [ChannelID]) async throws -> Set<ChannelID> {
        var start = ContinuousClock.now
        let unpurged = try await index.purge(among: channels)
        var waiting = try await index.behind(among: channels)
        try await rest(since: start)
        for _ in 0..<Self.stepLimit where !waiting.isEmpty {
            start = .now
            // One step is enough for most passes, and is not worth a merge.
            waiting = try await (unmergedSteps == 0 ? index : index.inBulk).step(waiting)
            unmergedSteps += 1
            try await rest(since: start)
        }
        return Set(unpurged + waiting.map(\.channel))
    }

    /// Repeats a step while it says that there is more to do. Returns whether something is left behind.
    private func work(_ step: () async throws -> Bool) async throws -> Bool {
        for _ in 0..<Self.stepLimit {
            let start = ContinuousClock.now
            guard try await step() else { return false }
            try await rest(since: start)
        }
        return true
    }

    private var lag: Duration { behindSince.map { .now - $0 } ?? .zero }

    private func rest(since start: ContinuousClock.Instant) async throws {
        await reportLag()
        try await Task.sleep(for: SearchPace(lag: lag, commitWait: lanes.longestWait).rest(afterOld: .now - start))
    }

    private func reportLag() async { await sweep.report(backlogLag: lag) }
}
