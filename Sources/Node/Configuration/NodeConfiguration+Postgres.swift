import FluxStore

extension NodeConfiguration {
    /// The private Postgres of this node. Commands archive its WAL too, or the continuous backup would have a gap.
    package func privatePostgres(in directory: DataDirectory) -> PrivatePostgres.Configuration {
        var server = PrivatePostgres.Configuration(dataDirectory: directory.path, adoptsOrphans: true)
        server.maximumConnections = serverConnections
        if backup.target != nil, WALArchiving.isInstalled {
            server.archiving = WALArchiving(queueBytes: backup.queueBytes)
            server.segmentMegabytes = WALArchiving.segmentMegabytes
        }
        return server
    }

    /// The lanes that the node writes through. Each further one makes the batches smaller, and a small batch costs more for each row.
    package var laneCount: Int { database.lanes ?? (loopCount <= 2 ? 1 : min(max(2, loopCount / 8), 8)) }

    /// The pool has the largest of these sizes that Postgres has room for.
    package var poolSizes: ClosedRange<Int> { database.connections.map { $0...$0 } ?? 4...min(max(4, loopCount), 32) }

    /// The most connections that the node uses.
    package var largestConnectionCount: Int { connectionCount + poolSizes.count - 1 }

    /// The size of the pool. Beyond its smallest, it leaves an equal share of the connections to each other member and to a new one,
    /// and three quarters in any case. Otherwise the first nodes to start could keep the last ones out.
    package func poolSize(allowed: Int, free: Int, members: Int) -> Int {
        let share = min(allowed / max(4, members + 1), free - ConnectionLimit.spare)
        return min(poolSizes.lowerBound + max(0, share - connectionCount), poolSizes.upperBound)
    }

    /// The connections without which the node does not start. One is for heartbeats, and one for its poll.
    package var connectionCount: Int {
        2 + Database.leaseConnections + 2 * Database.searchConnections + poolSizes.lowerBound + laneCount
    }

    /// `max_connections` of a private server for this node, with room for backups, commands and further nodes.
    package var serverConnections: Int { max(200, largestConnectionCount + 100) }

    /// A node with the largest pool and the most lanes.
    package static var largest: Self {
        var configuration = Self()
        configuration.database.connections = Database.maximumConnections
        configuration.database.lanes = Database.maximumLanes
        return configuration
    }
}

extension NodeConfiguration.Database {
    static let maximumConnections = 256
    static let maximumLanes = 64
    /// Several slots are handed over at once, and a take-over may wait for locks meanwhile.
    package static let leaseConnections = 3
    /// For search, and as many again for public pages.
    package static let searchConnections = 2
}
