import FluxCore
import FluxStore
import Metrics
import NIOCore

/// Indexes the channels that this node's lanes have written to. Whatever it misses is left to `SearchBacklog`.
///
/// Every search reads the GIN index's pending list, so a step merges it at 256 kB. A backlog is merged only after
/// several steps, which writes far less WAL.
actor SearchSweep {
    /// The pause between two rounds, in which messages gather. A step costs far less for each of many messages.
    static let interval = Duration.seconds(2)
    /// A round ends after this time even if work is left, so that its job is seen to succeed.
    static let longestRound = Duration.seconds(60)
    /// After a pass this long, the next begins without a pause.
    private static let longPass = Duration.seconds(1)
    /// Steps for one page of channels before the next has its turn.
    private static let stepLimit = 10

    private let index: SearchIndex
    private let lanes: LanePool
    private let gauge = Gauge(label: "flux_search_lag_seconds")
    private var changed: Set<ChannelID> = []
    /// The start of the last pass that left nothing behind.
    private var indexedUntil = ContinuousClock.now
    private var backlogLag = Duration.zero

    init(index: SearchIndex, lanes: LanePool) {
        self.index = index
        self.lanes = lanes
    }

    /// Nil if only a change brings new work.
    func nextDue() -> Timestamp? { changed.isEmpty ? nil : .now() }

    func round() async throws {
        let end = ContinuousClock.now + Self.longestRound
        // A sleep is no lag.
        if changed.isEmpty { indexedUntil = max(indexedUntil, .now - Self.interval) }
        var start: ContinuousClock.Instant
        repeat {
            defer { reportLag() }
            start = .now
            changed.formUnion(lanes.takeChangedChannels())
            try await pass()
            if changed.isEmpty { indexedUntil = start }
        } while (!changed.isEmpty || .now - start > Self.longPass) && .now < end
    }

    /// The node's gauge shows the greater of the two lags.
    func report(backlogLag: Duration) {
        self.backlogLag = backlogLag
        reportLag()
    }

    private var pace: SearchPace { SearchPace(lag: .now - indexedUntil, commitWait: lanes.longestWait) }

    private func pass() async throws {
        let (channels, width) = (Array(changed), pace.concurrency(processors: System.coreCount))
        let size = min(SearchIndex.pageSize, channels.count / width + 1)
        try await withThrowingTaskGroup(of: Void.self) { tasks in
            for (number, first) in stride(from: 0, to: channels.count, by: size).enumerated() {
                if number >= width { try await tasks.next() }
                let page = Array(channels[first...].prefix(size))
                tasks.addTask { try await self.catchUp(page) }
            }
            try await tasks.waitForAll()
        }
    }

    private func catchUp(_ channels: [ChannelID]) async throws {
        var waiting = try await index.behind(among: channels)
        for _ in 0..<Self.stepLimit where !waiting.isEmpty {
            let start = ContinuousClock.now
            waiting = try await index.step(waiting)
            reportLag()
            try await Task.sleep(for: pace.rest(afterNew: .now - start))
        }
        changed.subtract(Set(channels).subtracting(waiting.map(\.channel)))
    }

    private func reportLag() {
        gauge.record(max(changed.isEmpty ? .zero : .now - indexedUntil, backlogLag) / .seconds(1))
    }
}
