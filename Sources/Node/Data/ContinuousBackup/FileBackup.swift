import FluxConfiguration
import FluxCore
import FluxFiles
import FluxStore
import Foundation
import NIOConcurrencyHelpers

/// Copies a node's files to the target of its continuous backup, and deletes those that no restore needs any more.
/// It is for one task at a time, and blocks.
struct FileBackup: Sendable {
    private static let concurrency = 4

    private let queue: BackupQueue
    private let source: any ListedStorage
    private let spool: UploadSpool
    /// For each deleted file that the target has, a file with the time at which that was noticed.
    private let tombstones: String
    /// The files that could not be read, with the reason. They stay in the queue, and hold up nothing else.
    let unreadable = NIOLockedValueBox<[ObjectKey: String]>([:])

    init(_ installation: Installation, queue: BackupQueue) throws {
        let folder = ContinuousBackup.folder(of: installation.configuration)
        self.queue = queue
        source = try installation.storageToRead()
        // Less than the reserve of uploads, so that the last accepted file can still be copied.
        spool = try UploadSpool(directory: folder + "/spool", reserve: DiskReserve(bytes: 64 << 20))
        tombstones = folder + "/deleted"
        for path in [queue.path, tombstones] {
            try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
        }
    }

    /// Copies what is in the queue, and returns the keys.
    @discardableResult
    func copyQueued(to target: BackupTarget) async throws -> [ObjectKey] {
        // Shuffled, so that a file that always fails does not keep the same others waiting.
        let keys = try queue.keys().shuffled()
        try await copy(keys, to: target)
        return keys
    }

    private func copy(_ keys: [ObjectKey], to target: BackupTarget) async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            for (index, key) in keys.enumerated() {
                if index >= Self.concurrency { try await group.next() }
                try Task.checkCancellation()
                group.addTask { try await copy(key, to: target) }
            }
            try await group.waitForAll()
        }
    }

    private func copy(_ key: ObjectKey, to target: BackupTarget) async throws {
        var content: UploadedContent?
        do {
            var file = try await source.open(key, range: nil)
            if file == nil { file = try await queue.heldContent(of: key) }
            if let file { content = try await target.encrypt(file, at: key, spool: spool) }
        } catch {
            try Task.checkCancellation()
            unreadable.withLockedValue { $0[key] = CommandFailure(explaining: error).message }
            return await queue.add(key)
        }
        let storedKey = try target.storedKey(of: key)
        if let content { try await target.storage.put(content, at: storedKey, contentType: "application/octet-stream") }
        unreadable.withLockedValue { $0[key] = nil }
        unlink(tombstone(of: storedKey))
        queue.remove(key)
    }

    /// Compares the whole storage with the target. New files are copied meanwhile.
    /// - Parameters:
    ///   - covered: from the first to the last time that can be restored. Files that were deleted before it go.
    ///   - queueCopied: hears of each instant up to which the queue has been copied.
    ///   - compared: hears the stored keys of the files that the database names and neither has, before anything is deleted.
    func reconcile(
        with target: BackupTarget, database: Database, covered: ClosedRange<Timestamp>?,
        queueCopied: (ContinuousClock.Instant) -> Void, compared: (Set<ObjectKey>) -> Void
    ) async throws {
        var (stored, needed) = (Set<ObjectKey>(), Set<ObjectKey>())
        func keepUp() async throws {
            let now = ContinuousClock.now
            let copied = try await copyQueued(to: target).map(target.storedKey)
            stored.formUnion(copied)
            needed.formUnion(copied)
            queueCopied(now)
        }
        // These stay even if the storage has lost them.
        needed = Set(try await FilesInUse(database).all().map { try target.storedKey(of: BackupTarget.key($0)) })
        try await target.listFiles { keys in
            stored.formUnion(keys)
            try await keepUp()
        }
        try await source.list { keys in
            var new: [ObjectKey] = []
            for key in keys where key.belongsInBackup {
                let storedKey = try target.storedKey(of: key)
                needed.insert(storedKey)
                if stored.insert(storedKey).inserted { new.append(key) }
            }
            try await copy(new, to: target)
            try await keepUp()
        }
        compared(needed.subtracting(stored))
        let unneeded = stored.subtracting(needed)
        let names = Set(unneeded.map { $0.segments[2] })
        for name in try FileManager.default.contentsOfDirectory(atPath: tombstones) where !names.contains(name) {
            unlink("\(tombstones)/\(name)")
        }
        for key in unneeded {
            try await keepUp()
            if !needed.contains(key) { try await expire(key, in: target, outside: covered) }
        }
    }

    private func expire(_ key: ObjectKey, in target: BackupTarget, outside covered: ClosedRange<Timestamp>?)
        async throws
    {
        let path = tombstone(of: key)
        // A clock that is behind must not date the deletion before a backup that has the file. What one that was ahead wrote is replaced.
        let now = max(.now(), covered?.upperBound ?? .now())
        guard let noticed = Timestamp(iso8601: (try? TextFile.read(path)) ?? ""), noticed <= now else {
            return try now.iso8601.write(toFile: path, atomically: false, encoding: .utf8)
        }
        guard let covered, noticed < covered.lowerBound else { return }
        try await target.storage.delete(key)
        unlink(path)
    }

    private func tombstone(of storedKey: ObjectKey) -> String { "\(tombstones)/\(storedKey.segments[2])" }
}
