/// What a node has seen of its database, and what it makes of a server, without I/O (I13).
///
/// Each writer of the node counts its commits in the database, in the same transactions. Nobody else changes those counts, so a server
/// with a lower one lacks a commit. Positions in Postgres's log could not show that, because a new timeline uses them again.
package struct SeenHistory: Sendable, Equatable {
    /// By writer.
    package typealias Counts = [Int: Int64]

    /// The writer whose count is the node's incarnation. Pooled connections have the numbers above it, and lanes those below.
    package static let starts = 0
    /// The writer that counts heartbeats, and nothing else.
    static let heartbeats = Int(Int32.max)
    /// A pooled connection counts its routine commits under its number plus this.
    static let routineWriters = 1 << 30
    static func writer(ofLane lane: Int) -> Int { -1 - lane }

    package enum Verdict: Sendable, Equatable {
        case intact
        /// It must not be used.
        case superseded
        /// A rollback has to be recorded in it.
        case lacksCommits
        /// It may be used, but only without the state from before. Somebody has recorded a rollback already.
        case rolledBack(lacksCommits: Bool)
    }

    /// The version that the node's state agrees with; nil before its first connection.
    package private(set) var version: HistoryVersion?
    /// The highest version that it or a peer has met.
    package private(set) var newest: HistoryVersion
    package var counts: Counts

    package init(version: HistoryVersion? = nil, counts: Counts = [:]) {
        self.version = version
        self.counts = counts
        newest = version ?? HistoryVersion()
    }

    /// From now on no commit on an older server counts. So this comes before `counts` are compared with a new server's.
    package mutating func learn(_ version: HistoryVersion) { newest = max(newest, version) }

    /// - Parameter stored: the server's counts, read after this value was copied.
    package func judge(_ server: HistoryVersion, stored: Counts) -> Verdict {
        if server < newest { return .superseded }
        guard let version else { return .intact }
        // A later run of the node removes these counts.
        let hasAll =
            stored[Self.starts, default: 0] > counts[Self.starts, default: 0]
            || counts.allSatisfy { stored[$0.key, default: 0] >= $0.value }
        if server.rollback > version.rollback { return .rolledBack(lacksCommits: !hasAll) }
        return hasAll && server.rollback == version.rollback ? .intact : .lacksCommits
    }

    /// The node uses this server. After a rollback it must have no other state.
    package mutating func accept(_ server: HistoryVersion) {
        guard server >= newest else { return }
        if server.rollback != version?.rollback { counts = [:] }
        (version, newest) = (server, server)
    }

    /// Returns whether the commit may be acknowledged.
    package mutating func committed(_ count: Int64, by writer: Int, on server: HistoryVersion) -> Bool {
        guard server >= newest else { return false }
        counts[writer] = count
        return true
    }
}
