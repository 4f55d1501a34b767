import FluxAPI
import FluxFiles
import Logging
import NIOCore

/// Finds out at the start whether files can be kept, and not with the first one that somebody sends: it stores a small file, reads it and
/// removes it again.
///
/// A storage that refuses (a wrong key, no such bucket) makes the node unready until it does not, so that a deployment stops here. One that
/// is away or full does not: it comes back, and all the rest goes on without it. Once it has worked nothing is tried any more.
actor StorageProbe {
    private static let content = ByteBuffer(string: "flux")

    private let storage: any ObjectStorage
    private let node: UInt16
    private let readiness: Readiness
    private let logger: Logger
    private var hasWorked = false

    /// - Parameter node: the number of this node: each has a file of its own.
    init(_ storage: any ObjectStorage, node: UInt16, readiness: Readiness, logger: Logger) {
        self.storage = storage
        self.node = node
        self.readiness = readiness
        self.logger = logger
    }

    nonisolated var job: Job {
        Job("files.probe", every: .seconds(30), startupWait: .seconds(5)) { try await self.probe() }
    }

    private func probe() async throws {
        guard !hasWorked, let key = ObjectKey([ObjectKey.probeFolder, String(node)]) else { return }
        do {
            try await storage.put(UploadedContent(Self.content), at: key, contentType: "text/plain")
            guard let object = try await storage.open(key, range: nil), try await object.reader.next() == Self.content
            else { throw StorageError.refused("what was stored is not there") }
        } catch StorageError.refused(let reason) {
            if readiness.set(.storage, true) {
                logger.error("files cannot be kept: the storage refuses", metadata: ["error": "\(reason)"])
            }
            throw StorageError.refused(reason)
        }
        hasWorked = true
        if readiness.set(.storage, false) { logger.notice("files can be kept") }
        do { try await storage.delete(key) } catch {
            logger.error("files cannot be removed from the storage", metadata: ["error": "\(error)"])
        }
    }
}
