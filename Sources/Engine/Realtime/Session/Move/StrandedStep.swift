/// Whether a loop can open another session soon.
package enum OpeningRoom {
    case free
    case full
    /// There are free places, but a guild's new owner has not continued its stream yet.
    case guildIsLoading
}

/// What happens next to the oldest RESUME whose node cannot be reached. A value without I/O. Times are in milliseconds since HELLO.
package enum StrandedStep {
    case wait
    /// Ask the user's actor whether the session has moved to a node that lives.
    case search
    /// Take the session to have died with its node.
    case giveUp
    /// Tell the client to connect again, perhaps to a node that is less busy.
    case retryLater

    /// Each user may have to be read from Postgres, and this fills one batch.
    package static let concurrentSearches = 128
    private static let searchWait: UInt64 = 5_000
    /// Openings would take the processor from a guild's loading, and then wait for it.
    private static let guildWait: UInt64 = 10_000
    /// Half of a client's timeout, because a busy node is also slow to accept the connection and to answer.
    static let longestWait: UInt64 = 15_000

    /// - Parameter lost: how many clients have lost their session and wait for room. If many do, further searches would find little.
    /// - Parameter room: on a busy loop, a late search would outlast the client's timeout.
    package init(waited: UInt64, hasHolderDied: Bool, searches: Int, lost: Int, room: OpeningRoom) {
        let isCalm = searches == 0 && lost == 0 && room == .free
        if hasHolderDied, waited > Self.searchWait && !isCalm || lost >= Self.concurrentSearches {
            self = .giveUp
        } else if searches < Self.concurrentSearches {
            self = .search
        } else {
            self = waited > Self.longestWait ? .retryLater : .wait
        }
    }

    /// Whether a client whose session is gone is told to identify now. A client gives up 30 s after its IDENTIFY, so it is told
    /// only when there is room, however long the recovery takes.
    /// - Parameter isFavoured: whether it is the first in this second, which needs no room. Otherwise new clients could keep these out for ever.
    package static func admits(waited: UInt64, room: OpeningRoom, isFavoured: Bool = false) -> Bool {
        room == .free || (room == .guildIsLoading || isFavoured) && waited > guildWait
    }
}
