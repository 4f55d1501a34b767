import FluxAPI
import FluxCore
import FluxStore

/// The values, timers and joins of one plugin in one guild. It reads through a cache and writes through a buffer.
@PluginActor
final class PluginStorage {
    private struct CacheKey: Hashable {
        let namespace: UInt64
        let key: ValueKey
    }

    private static var cache = GenerationCache<CacheKey, StoredValue>(generationLimit: PluginLimits.cachedBytes / 2) {
        $0.bytes.count + PluginLimits.keyBytes
    }

    private static let uncommitted = QueuedBytes.Total(0)

    let run: PluginRun
    var buffer = WriteBuffer() {
        didSet { if held.count != buffer.heldBytes { held.count = buffer.heldBytes } }
    }
    /// Whether a later run has replaced this one.
    var isFenced = false
    /// Joins and timers that were read and wait for their handlers.
    var dueWork: [PluginWork] = []
    private let held = QueuedBytes(total: PluginStorage.uncommitted)
    private let store: PluginStore
    private let committer: PluginCommitter
    private var namespace = UInt64.random(in: 0 ... .max)
    /// An upper bound. Timers that fire and accounts that are deleted do not lower it.
    private var usage: PluginUsage?
    private var countedAt = ContinuousClock.now

    init(run: PluginRun, store: PluginStore, committer: PluginCommitter) {
        (self.run, self.store, self.committer) = (run, store, committer)
    }

    func invalidateCache() { namespace = .random(in: 0 ... .max) }

    /// Takes back what the running handler has changed.
    func discard() {
        if !buffer.draft.isEmpty {
            invalidateCache()
            usage = nil
        }
        buffer.discard()
        dueWork = []
    }

    func commit() async throws {
        if !buffer.isCommitted, !isFenced { try await committer.commit([self]) }
        if isFenced { throw StoreError.fenced }
    }

    func commitAndCheckFence() async throws {
        if buffer.isCommitted, try await !store.isLatest(run) { isFenced = true }
        try await commit()
    }

    /// Gives members the data of the imported authors whom they have claimed. No handler may be running.
    func applyClaims() async throws {
        try await commitAndForget()
        dueWork = []
        try await store.applyClaims(in: run)
    }

    /// Stores the oldest import of numbers, and returns whether more wait. No handler may be running.
    func applyImport() async throws -> Bool {
        try await commitAndForget()
        return try await store.applyImport(in: run)
    }

    private func commitAndForget() async throws {
        try await commit()
        invalidateCache()
        usage = nil
    }

    func loadDueWork(cutoff: Timestamp) async throws {
        try await commit()
        dueWork = try await store.dueWork(of: run, cutoff: cutoff)
    }

    func value(of key: ValueKey) async throws -> StoredValue {
        let cacheKey = CacheKey(namespace: namespace, key: key)
        if let value = buffer[key] ?? Self.cache.find(cacheKey) { return value }
        // A write that commits during the query leaves the buffer, yet may be missing from the result.
        let unwritten = buffer
        let (values, isCacheable) = try await store.values(near: key, in: run)
        for (key, value) in values where isCacheable {
            Self.cache.insert(unwritten[key] ?? value, for: CacheKey(namespace: cacheKey.namespace, key: key))
        }
        return values[key] ?? StoredValue(column: nil)
    }

    func list(of userID: UserID, prefix: String, after: String?, limit: Int) async throws -> JSON {
        buffer.acceptIfChanged()
        try await commit()
        return try await store.list(of: userID, prefix: prefix, after: after, limit: limit, in: run)
    }

    func top(_ key: String, limit: Int, skipsBanned: Bool) async throws -> JSON {
        buffer.acceptIfChanged()
        try await commit()
        return try await store.top(key, limit: limit, skipsBanned: skipsBanned, in: run)
    }

    func set(_ key: ValueKey, to value: StoredValue) async throws {
        let former = try await self.value(of: key)
        guard value != former else { return }
        try await reserve(PluginUsage(bytes: key.size(with: value) - key.size(with: former), timers: 0))
        try await makeRoom(for: max(key.size(with: value), PluginLimits.keyBytes))
        buffer.draft.values[key] = value
        let cacheKey = CacheKey(namespace: namespace, key: key)
        if Self.cache.find(cacheKey) != nil { Self.cache.insert(value, for: cacheKey) }
    }

    func set(_ key: TimerKey, to timer: PluginTimer?) async throws {
        let bytes = timer?.data.bytes.count ?? 0
        if timer != nil { try await reserve(PluginUsage(bytes: bytes, timers: 1)) }
        try await makeRoom(for: bytes + PluginLimits.keyBytes)
        buffer.draft.timers[key] = .some(timer)
        dueWork.removeAll { $0.completion.timers.keys.contains(key) }
    }

    /// While the node's buffers are full, a handler waits for its own changes to be committed (I8).
    private func makeRoom(for bytes: Int) async throws {
        if !held.hasRoom(for: bytes) {
            buffer.acceptIfChanged()
            try await commit()
        }
        try buffer.count(bytes: bytes)
    }

    private func reserve(_ growth: PluginUsage) async throws {
        // Counting reads every row, so a plugin at its limit is recounted only once a second.
        if usage == nil || usage?.refusal(of: growth) != nil && .now - countedAt > .seconds(1) {
            buffer.acceptIfChanged()
            try await commit()
            usage = try await store.usage(of: run)
            countedAt = .now
        }
        if let refusal = usage?.refusal(of: growth) { throw refusal }
        usage?.bytes += growth.bytes
        usage?.timers += growth.timers
    }
}

struct PluginUsage {
    var bytes: Int
    var timers: Int

    func refusal(of growth: PluginUsage) -> CallFailure? {
        if growth.bytes > 0, bytes + growth.bytes > PluginLimits.storedBytes {
            return CallFailure("the plugin's storage of \(PluginLimits.storedBytes >> 20) MiB is full")
        }
        guard growth.timers > 0, timers + growth.timers > PluginLimits.timers else { return nil }
        return CallFailure("a plugin may have at most \(PluginLimits.timers) timers")
    }
}
