import FluxCore
import FluxStore
import NIOConcurrencyHelpers

/// Hides the attachments of restorable channels and threads, which stay in the storage.
///
/// A channel in use costs one query a second. It throws while Postgres is away, because any channel may have been deleted by then.
package final class KeptFiles: Sendable {
    private static let capacity = 10_000
    private static let lifetime = Duration.seconds(1)

    private let items: DeletedItems
    /// When each channel was last found not to be restorable.
    private let checked = NIOLockedValueBox<[ChannelID: ContinuousClock.Instant]>([:])

    package init(_ database: Database) { items = DeletedItems(database) }

    /// A file that a forward shows stays available, as it does after the purge.
    func hides(_ file: AttachmentID, in channel: ChannelID) async throws(StoreError) -> Bool {
        let now = ContinuousClock.now
        if let last = checked.withLockedValue({ $0[channel] }), last + Self.lifetime > now { return false }
        let found = try await items.visibility(of: file, in: channel)
        if found.isKept { return !found.isForwarded }
        checked.withLockedValue { checked in
            if checked.count >= Self.capacity { checked.removeAll(keepingCapacity: true) }
            checked[channel] = now
        }
        return false
    }
}
