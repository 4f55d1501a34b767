/// Whether a loop can open another session at once.
package enum OpeningRoom {
    case free
    case full
    /// There are free places, but a guild's new owner has not continued its stream yet.
    case guildIsLoading
}

/// What happens next to the oldest RESUME whose node cannot be reached. A value without I/O. Times are in milliseconds.
///
/// After a node's death nearly all of these end in an IDENTIFY, and a client gives up 30 s after that. So they wait here until the loop
/// has room, however long the recovery takes.
package enum StrandedStep {
    case wait
    /// Ask the user's actor whether the session has moved to a node that lives.
    case search
    /// INVALID_SESSION: the client opens a new session.
    case identify
    /// A resumable INVALID_SESSION: the client connects again, perhaps to a node with more room.
    case retryLater

    /// Each user may have to be read from Postgres, and this fills one batch.
    private static let concurrentSearches = 128
    /// After this wait, the session is taken to have died with its node.
    private static let searchWait: UInt64 = 5_000
    /// Openings would take the processor from a guild's loading, and then wait for it.
    private static let guildWait: UInt64 = 10_000
    /// Half of a client's timeout, because a busy node is also slow to accept the connection and to answer.
    private static let longestWait: UInt64 = 15_000

    package init(waited: UInt64, hasHolderDied: Bool, queued: Int, searches: Int, room: OpeningRoom) {
        if room == .full || room == .guildIsLoading && hasHolderDied && waited <= Self.guildWait {
            self = waited > Self.longestWait ? .retryLater : .wait
        } else if hasHolderDied, waited > Self.searchWait || queued > Self.concurrentSearches {
            self = .identify
        } else if searches < Self.concurrentSearches {
            self = .search
        } else {
            self = waited > Self.longestWait ? .retryLater : .wait
        }
    }
}
