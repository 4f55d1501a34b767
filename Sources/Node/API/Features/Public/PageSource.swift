import FluxCore
import FluxStore
import Metrics

/// Gives visitors their pages, at a cost to the chat that does not grow with their number.
///
/// Every request waits for a reading of the change log that began after it came. So no node serves what a committed change has outdated,
/// and nodes need not tell each other. Requests share readings, of which there are at most 50 a second. Pages that are not cached are
/// made one at a time, off the event loops, in at most a quarter of the time. Without Postgres there are no pages.
actor PageSource {
    private static let readingInterval = Duration.milliseconds(20)
    /// Requests that may wait for one reading. Further ones get 503.
    private static let waitingLimit = 4_096

    private let changes: PublicChanges
    private let loader: PageLoader
    /// By client address, so that a crawler delays other visitors little.
    private let queue = FairQueue<[UInt8]>(
        running: 1, runningPerOwner: 1, waiting: 512, waitingPerOwner: 64, wait: .seconds(10))
    private var cache = PageCache()
    private var snapshot: String?
    /// The reading that has not begun yet, and the channels that its requests ask about.
    private var nextReading: Task<[ChannelID: MessageID], any Error>?
    private var waiting: [ChannelID?] = []
    private var lastReading: Task<[ChannelID: MessageID], any Error>?
    private var nextReadingAt = ContinuousClock.now
    private var nextLoadAt = ContinuousClock.now

    init(changes: PublicChanges, loader: PageLoader) {
        self.changes = changes
        self.loader = loader
    }

    /// Throws 503 if too many wait.
    func page(at path: PagePath, for client: [UInt8]) async throws -> Page {
        let newest = try await catchUp(with: path.growsWith)
        if let page = cached(path, newest) { return page }
        return try await queue.run(for: client) { @Sendable in try await self.load(path, newest) }
    }

    private func cached(_ path: PagePath, _ newest: MessageID) -> Page? {
        let page = cache.page(at: path, newestMessage: newest, now: .now)
        if page != nil { Self.hits.increment() }
        return page
    }

    private func load(_ path: PagePath, _ newest: MessageID) async throws -> Page {
        // A request before this one may have loaded it.
        if let page = cached(path, newest) { return page }
        if nextLoadAt > .now { try await Task.sleep(until: nextLoadAt) }
        let (start, reading) = (ContinuousClock.now, cache.reading)
        defer { nextLoadAt = .now + min((.now - start) * 3, .milliseconds(500)) }
        Self.misses.increment()
        // Detached, because a request's task runs on an event loop.
        let (page, subjects) = try await Task.detached { [loader] in try await loader.load(path) }.value
        // An announcement's event goes out before its commit, so a bot may ask for the page too early.
        let lifetime: Duration = if case .missing = page { .seconds(1) } else { path.lifetime }
        cache.insert(
            .init(
                page: page, subjects: subjects, reading: reading, newestMessage: newest, expiry: start + lifetime),
            at: path)
        return page
    }

    /// Returns the channel's newest message, once the cache knows of every change that was committed before this call.
    private func catchUp(with channel: ChannelID?) async throws -> MessageID {
        guard waiting.count < Self.waitingLimit else { throw APIError.serviceUnavailable }
        waiting.append(channel)
        let reading = nextReading ?? Task { [former = lastReading] in try await read(after: former) }
        (nextReading, lastReading) = (reading, reading)
        let newest = try await reading.value
        return channel.flatMap { newest[$0] } ?? MessageID(0)
    }

    private func read(after former: Task<[ChannelID: MessageID], any Error>?) async throws -> [ChannelID: MessageID] {
        _ = await former?.result
        if nextReadingAt > .now { try? await Task.sleep(until: nextReadingAt) }
        let channels = Set(waiting.compactMap(\.self))
        (nextReading, waiting, nextReadingAt) = (nil, [], .now + Self.readingInterval)
        let reading = try await changes.read(since: snapshot, channels: Array(channels))
        snapshot = reading.snapshot
        cache.note(changed: reading.subjects)
        return reading.newestMessages
    }

    private static let hits = Counter(label: "flux_public_pages_total", dimensions: [("cache", "hit")])
    private static let misses = Counter(label: "flux_public_pages_total", dimensions: [("cache", "miss")])
}
