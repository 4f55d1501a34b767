import FluxCore
import FluxStore
import Logging
import NIOConcurrencyHelpers

/// Hides the attachments of restorable channels and threads, which stay in the storage.
///
/// A channel in use costs one query a second. While Postgres is away, its last answer stands, and an unknown channel's files are served.
package final class KeptFiles: Sendable {
    private static let capacity = 10_000
    private static let lifetime = Duration.seconds(1)

    private let items: DeletedItems
    private let logger: Logger
    private let known = NIOLockedValueBox<[ChannelID: (isKept: Bool, readAt: ContinuousClock.Instant)]>([:])

    package init(_ database: Database, logger: Logger) { (items, self.logger) = (DeletedItems(database), logger) }

    /// A file that a forward shows stays available, as it does after the purge.
    func hides(_ file: AttachmentID, in channel: ChannelID) async -> Bool {
        let last = known.withLockedValue { $0[channel] }
        if let last, !last.isKept, last.readAt + Self.lifetime > .now { return false }
        var found: (isKept: Bool, isForwarded: Bool)?
        await logger.attempt("ask whether a file's channel is deleted") {
            found = try await items.visibility(of: file, in: channel, timeout: Self.lifetime)
        }
        let isKept = found?.isKept ?? last?.isKept ?? false
        known.withLockedValue { known in
            if known.count >= Self.capacity { known.removeAll(keepingCapacity: true) }
            known[channel] = (isKept, .now)
        }
        return isKept && found?.isForwarded != true
    }
}
