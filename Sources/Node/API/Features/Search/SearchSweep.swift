import FluxCore
import FluxStore
import Metrics

/// Walks all channels again and again, and indexes their changes. It rests between steps while people write.
actor SearchSweep {
    /// Steps for one page of channels before the next has its turn.
    private static let stepLimit = 50
    /// Imports and purges pass no lane, so they are looked for this often.
    private static let quietInterval = Duration.seconds(10)
    /// The longest rest, as a multiple of the work before it.
    private static let fullRest = 19.0
    /// Batches a second, of all lanes together, that earn the longest rest.
    private static let busyRate = 50.0

    private let index: SearchIndex
    private let node: UInt16
    private let lag = Gauge(label: "flux_search_lag_seconds")
    /// The start of the last sweep that left nothing behind.
    private var whole = (at: ContinuousClock.now, commits: Int64(-1))
    private var seen = (at: ContinuousClock.now, commits: Int64.max)
    /// Everything that lanes committed before this moment is indexed.
    private var indexedUntil = ContinuousClock.now
    private var purgedAt = ContinuousClock.now

    init(index: SearchIndex, node: UInt16) {
        self.index = index
        self.node = node
    }

    /// Sweeps once, if that is this node's task.
    func round() async throws {
        defer { reportLag() }
        let start = ContinuousClock.now
        guard let commits = try await index.commits(ifSweptBy: node),
            commits != whole.commits || start - whole.at > Self.quietInterval
        else {
            indexedUntil = start
            return
        }
        var isWhole = true
        var page = try await index.channels(after: ChannelID(0))
        while let last = page.last {
            if try await !catchUp(page) { isWhole = false }
            page = try await index.channels(after: last)
        }
        if isWhole { (whole, indexedUntil) = ((start, commits), start) }
        if start - purgedAt > Self.quietInterval, try await !index.purge() { purgedAt = start }
    }

    /// Returns whether nothing is left behind.
    private func catchUp(_ channels: [ChannelID]) async throws -> Bool {
        var start = ContinuousClock.now
        var waiting = try await index.behind(among: channels)
        // Looking never ends, so it takes little of a processor even on a quiet server.
        try await rest(since: start, times: Self.fullRest)
        for _ in 0..<Self.stepLimit where !waiting.isEmpty {
            start = .now
            waiting = try await index.step(waiting)
            guard let commits = try await index.commits(ifSweptBy: node) else { return false }
            let rate = Double(max(0, commits - seen.commits)) / ((.now - seen.at) / .seconds(1))
            seen = (.now, commits)
            try await rest(since: start, times: Self.fullRest * min(1, rate / Self.busyRate))
        }
        return waiting.isEmpty
    }

    private func rest(since start: ContinuousClock.Instant, times factor: Double) async throws {
        reportLag()
        try await Task.sleep(for: min((.now - start) * factor, .seconds(5)))
    }

    private func reportLag() { lag.record((.now - indexedUntil) / .seconds(1)) }

}
