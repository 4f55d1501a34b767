import FluxCore
import FluxFiles
import FluxSecurity
import Foundation
import Metrics
import NIOCore

/// A node's own directory of resized and outside pictures. Everything in it can be made again.
///
/// Concurrent requests for a missing copy share one making, and a failure is remembered for a while.
public actor ImageCache {
    /// The copy cannot be made, and is not tried again for so long.
    struct Failure: Error {
        let retryAfter: Duration
    }

    /// Names one copy.
    struct Key: Hashable, Sendable {
        fileprivate let source: String
        fileprivate let variant: String

        /// - Parameters:
        ///   - source: the storage key or the URL of the original.
        ///   - variant: lower-case letters, digits and `-`.
        init(_ source: String, variant: String) {
            self.source = String(Hexadecimal.encode(Digest.sha256(Array(source.utf8))).prefix(32))
            self.variant = variant
        }
    }

    private typealias Entry = ImageCacheIndex.Entry

    private let directory: DirectoryStorage
    private var index: ImageCacheIndex { didSet { gauge.record(index.bytes) } }
    private let gauge = Gauge(label: "flux_image_cache_bytes")
    private var loading: Task<Void, any Error>?
    private let making = SharedLoads<Key, Result<Entry, any Error>>()
    private var deletedWhileMade: Set<Key> = []
    private var failures = GenerationCache<Key, ContinuousClock.Instant>(generationLimit: 4_096)

    public init(_ directory: DirectoryStorage, bytes: Int) {
        self.directory = directory
        index = ImageCacheIndex(bytes: bytes)
    }

    private static var now: Int { Int(Date().timeIntervalSince1970) }

    /// Opens a copy, which `make` makes if it is missing. Throws `Failure`, a `StorageError`, or what `make` throws.
    func open(
        _ key: Key, range: RequestedRange? = nil, lifetime: Duration,
        make: @escaping @Sendable () async throws -> [UInt8]
    ) async throws -> OpenObject {
        try await load()
        // The file may go between the look and the opening.
        for _ in 0..<2 {
            let entry = try await entry(key, lifetime: lifetime, make: make)
            if let file = entry.key, let object = try await directory.open(file, range: range) { return object }
            index.remove(entry)
        }
        throw StorageError.unavailable("the image cache loses its files")
    }

    /// Removes the copies of a deleted file, also those that are being made.
    public func removeCopies(of original: ObjectKey) async throws(StorageError) {
        do { try await load() } catch { throw .unavailable("\(error)") }
        let source = Key(original.description, variant: "").source
        deletedWhileMade.formUnion(making.running.keys.filter { $0.source == source })
        try await remove(index.entries(of: source))
    }

    func removeExpired() async throws {
        try await load()
        try await remove(index.expired(at: Self.now))
    }

    private func entry(
        _ key: Key, lifetime: Duration, make: @escaping @Sendable () async throws -> [UInt8]
    ) async throws -> Entry {
        if let entry = index.find(key.source, key.variant, at: Self.now) { return entry }
        if let until = failures.find(key), until > .now { throw Failure(retryAfter: until - .now) }
        return try await making.task(for: key, on: self) { [self] in
            defer { deletedWhileMade.remove(key) }
            do {
                return .success(try await store(try await make(), as: key, lifetime: lifetime))
            } catch {
                if let failure = error as? Failure { failures.insert(.now + failure.retryAfter, for: key) }
                return .failure(error)
            }
        }.value.get()
    }

    private func store(_ bytes: [UInt8], as key: Key, lifetime: Duration) async throws -> Entry {
        let entry = Entry(
            source: key.source, variant: key.variant, expires: Self.now + Int(lifetime.components.seconds),
            size: bytes.count)
        guard let file = entry.key else { throw StorageError.refused("\(key.variant) is no name of a copy") }
        try await directory.put(UploadedContent(ByteBuffer(bytes: bytes)), at: file, contentType: MediaType.unknown)
        try await remove(deletedWhileMade.contains(key) ? [entry] : index.insert(entry))
        return entry
    }

    private func remove(_ entries: [Entry]) async throws(StorageError) {
        for entry in entries {
            if let file = entry.key { try await directory.delete(file) }
            index.remove(entry)
        }
    }

    /// Takes up what earlier runs have left, once.
    private func load() async throws {
        let task = loading ?? Task { try await directory.list { @Sendable keys in try await self.takeUp(keys) } }
        loading = task
        do { try await task.value } catch {
            loading = nil
            throw error
        }
    }

    private func takeUp(_ keys: [ObjectKey]) async throws {
        try await remove(keys.compactMap(Entry.init).flatMap { index.insert($0) })
    }
}
