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

    /// How many lanes the node may have. Each further one makes the batches smaller, and a small batch costs more for each row.
    private var laneCounts: ClosedRange<Int> {
        database.lanes.map { $0...$0 } ?? (loopCount <= 2 ? 1...1 : 2...min(max(2, loopCount / 8), 8))
    }

    /// The pool has the largest of these sizes that Postgres has room for.
    package var poolSizes: ClosedRange<Int> { database.connections.map { $0...$0 } ?? 4...min(max(4, loopCount), 32) }

    /// The most connections that the node uses.
    package var largestConnectionCount: Int { connectionCount + poolSizes.count + laneCounts.count - 2 }

    /// The pool's size and the number of lanes. Beyond their smallest, they leave an equal share of the connections to each other
    /// member and to a new one, and three quarters in any case. Otherwise the first nodes to start could keep the last ones out.
    package func connections(allowed: Int, free: Int, members: Int) -> (pool: Int, lanes: Int) {
        let share = min(allowed / max(4, members + 1), free - ConnectionLimit.spare)
        let room = max(0, share - connectionCount)
        let moreLanes = min(room / 4, laneCounts.count - 1)
        return (min(poolSizes.lowerBound + room - moreLanes, poolSizes.upperBound), laneCounts.lowerBound + moreLanes)
    }

    /// The connections without which the node does not start. One is for heartbeats, and one for its poll.
    package var connectionCount: Int {
        2 + Database.leaseConnections + 2 * Database.searchConnections + poolSizes.lowerBound + laneCounts.lowerBound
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
