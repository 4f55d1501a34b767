import FluxAPI
import Logging
import NIOCore

/// Finds out at the start whether files can be kept, and not with the first one that somebody sends: it stores a small file, reads it and
/// removes it again.
///
/// A storage that refuses (a wrong key, no such bucket) makes the node unready until it does not, so that a deployment stops here. One that
/// is away or full does not: it comes back, and all the rest goes on without it. Once it has worked nothing is tried any more.
struct StorageProbe: Sendable {
    /// How long the start waits for the first try.
    private static let timeout = Duration.seconds(5)
    private static let interval = Duration.seconds(30)
    private static let content = ByteBuffer(string: "flux")

    private let storage: any ObjectStorage
    private let key: ObjectKey
    private let readiness: Readiness
    private let logger: Logger

    /// - Parameter node: the number of this node: each has a file of its own.
    init?(_ storage: any ObjectStorage, node: UInt16, readiness: Readiness, logger: Logger) {
        guard let key = ObjectKey([ObjectKey.probeFolder, String(node)]) else { return nil }
        self.storage = storage
        self.key = key
        self.readiness = readiness
        self.logger = logger
    }

    /// Returns when the first try is over, or takes too long. - Returns: what goes on until the storage has worked.
    func begin() async -> Task<Void, Never> {
        let first = Task { await isDone() }
        let timer = Task { try? await Task.sleep(for: Self.timeout) }
        let trying = Task {
            var isDone = await first.value
            timer.cancel()
            while !isDone, !Task.isCancelled {
                try? await Task.sleep(for: Self.interval)
                isDone = await self.isDone()
            }
        }
        await timer.value
        return trying
    }

    /// Tries once, and says what is wrong.
    private func isDone() async -> Bool {
        do {
            try await storage.put(UploadedContent(Self.content), at: key, contentType: "text/plain")
            guard let object = try await storage.open(key, range: nil), try await object.reader.next() == Self.content
            else { throw StorageError.refused("what was stored is not there") }
        } catch StorageError.refused(let reason) {
            if readiness.set(.storage, true) {
                logger.error("files cannot be kept: the storage refuses", metadata: ["error": "\(reason)"])
            }
            return false
        } catch {
            guard !Task.isCancelled else { return false }
            logger.warning("files cannot be kept for now", metadata: ["error": "\(error)"])
            return false
        }
        if readiness.set(.storage, false) { logger.notice("files can be kept") }
        do { try await storage.delete(key) } catch {
            logger.error("files cannot be removed from the storage", metadata: ["error": "\(error)"])
        }
        return true
    }
}
