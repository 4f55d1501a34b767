import FluxAPI
import FluxFiles
import FluxStore

/// Removes for good what people have deleted: the rows of guilds and channels, and the files that nothing shows any more.
///
/// It begins within a second, because whoever deletes something wants it gone. Every node does it; two at once do no harm. What a round has
/// begun and not ended, for whatever reason, is done by a later one.
struct DeletionJob: Sendable {
    /// Files that are removed at a time.
    private static let concurrency = 8

    private let database: Database
    private let maintenance: Maintenance
    private let files: StoredFiles
    private let storage: any ObjectStorage
    private let node: UInt16
    private let delay: Duration

    /// - Parameter node: the number of this node, which is the one to reach `storage`.
    /// - Parameter delay: how long deleted files stay in the storage.
    init(_ database: Database, storage: any ObjectStorage, node: UInt16, delay: Duration = .zero) {
        self.database = database
        maintenance = Maintenance(database)
        files = StoredFiles(database)
        self.storage = storage
        self.node = node
        self.delay = delay
    }

    var job: Job {
        Job("deleted.remove", every: .seconds(1)) { try await round() }.deferrable
            .onChange(in: database, orAtCutoff: .deletedFiles, .int(node))
    }

    /// Removes what there is. Rows go in pieces, with a pause as long as each took, so that this uses half of a connection at most.
    func round() async throws {
        while !Task.isCancelled {
            let begun = ContinuousClock.now
            let doomed = try await files.takeDoomed(for: node, after: delay)
            try await remove(doomed)
            // Messages take their files along, for the next time.
            let rows = try await maintenance.purgeDeleted()
            if rows == 0, doomed.isEmpty { break }
            try await Task.sleep(for: .now - begun)
        }
        try await files.forgetRemoved()
    }

    private func remove(_ doomed: [StoredFiles.Doomed]) async throws {
        guard !doomed.isEmpty else { return }
        // Well before they are given to somebody else, who might be overtaken by a new upload of the same picture.
        let end = ContinuousClock.now + .seconds(30)
        var removed: [String] = []
        var failure: (any Error)?
        for start in stride(from: 0, to: doomed.count, by: Self.concurrency) where ContinuousClock.now < end {
            let storage = storage
            await withTaskGroup(of: Result<String, any Error>.self) { group in
                for file in doomed[start..<min(start + Self.concurrency, doomed.count)] {
                    group.addTask {
                        do {
                            guard let key = ObjectKey(path: file.key) else {
                                throw StorageError.refused("\(file.key) is no key")
                            }
                            try await storage.delete(key)
                            return .success(file.name)
                        } catch {
                            return .failure(error)
                        }
                    }
                }
                for await result in group {
                    switch result {
                    case .success(let name): removed.append(name)
                    case .failure(let error): failure = error
                    }
                }
            }
        }
        try await files.removed(removed, by: node, isShared: storage.isShared)
        if let failure { throw failure }
    }
}
