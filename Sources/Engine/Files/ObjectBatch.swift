/// Collects objects, and stores them when they are enough for a batch. Those that are left wait for `flush`.
///
/// It holds little more than one batch, because `add` waits while one is being stored. After a failure, every call throws.
///
/// On ext4, XFS and Btrfs a batch takes two calls of `syncfs`. Other file systems get an `fsync` for each file.
package actor ObjectBatch {
    /// Each object may hold an open file, or its bytes in memory.
    private static let limit = (count: 256, bytes: 64 << 20)

    private let store: @Sendable ([NewObject]) async throws -> Void
    private var waiting: [NewObject] = []
    private var bytes = 0
    private var storing: Task<Void, any Error>?

    package init(store: @escaping @Sendable ([NewObject]) async throws -> Void) { self.store = store }

    package func add(_ object: NewObject) async throws {
        try await storing?.value
        waiting.append(object)
        bytes += object.content.size
        if waiting.count >= Self.limit.count || bytes >= Self.limit.bytes { try await flush() }
    }

    /// Returns when everything that was added is stored.
    package func flush() async throws {
        if !waiting.isEmpty {
            storing = Task { [store, waiting, storing] in
                try await storing?.value
                try await store(waiting)
            }
            (waiting, bytes) = ([], 0)
        }
        try await storing?.value
    }
}
