/// Where Postgres is and how it is used.
public struct DatabaseConfiguration: Sendable {
    /// A libpq connection string: `postgres://user:password@host:port/database` or `host=/run/… dbname=…`. It may hold a
    /// password and is never logged.
    public var url: String
    /// Names this process in `pg_stat_activity`, so that a taker can end the backends of a dead incarnation.
    public var applicationName: String
    /// Connections, each with a thread of its own.
    public var connections: Int = 4
    /// Calls that may wait for a connection; the next is refused with `StoreError.overloaded`.
    public var waitingLimit: Int = 4096
    /// Time to make a connection.
    public var connectTimeout: Duration = .seconds(3)
    /// A call's deadline where it names none: waiting, running and repeating together.
    public var callTimeout: Duration = .seconds(10)
    /// Whether calls outside of jobs also get more time after a timeout. Not where the timeout detects a failure or limits a query's cost.
    package var extendsTimeouts = false
    /// Bytes that the peer has not acknowledged for this long mean that the connection is dead (`tcp_user_timeout`).
    public var unacknowledgedTimeout: Duration = .seconds(5)
    /// A transaction whose next statement does not come for this long is ended by the server, with its locks: as long as a
    /// heartbeat lives, so what a node that is cut off has locked is free when its slots are.
    public var idleTransactionTimeout: Duration = .seconds(3)
    /// First pause before a connection is made again; doubles up to `longestBackoff`, each with jitter.
    public var shortestBackoff: Duration = .milliseconds(50)
    public var longestBackoff: Duration = .seconds(2)
    /// It has no key at first. Copies of a configuration share it.
    package var sealer = Sealer()
    /// Copies of a configuration share it.
    package var changes = DatabaseChanges()
    /// Copies of a configuration share it.
    package var clock = NodeClock()
    /// Copies of a configuration share it.
    package var version = VersionGate()
    /// A node's, which checks each connection against what the node has seen.
    package var history: HistoryGuard?
    /// A node's. Until it ends, `connectTimeout` and `callTimeout` are longer.
    package var start: StartingPhase?
    /// Set for the connections without which a node cannot serve its slots.
    package var watch: ConnectionWatch?

    /// The database at `url`, with defaults for the rest.
    public init(url: String, applicationName: String = "flux", connections: Int = 4) {
        self.url = url
        self.applicationName = applicationName
        self.connections = connections
    }

    /// One connection for a command. Postgres reads nothing while it runs a statement, so the rest of a large pipeline
    /// may stay unacknowledged for as long.
    package static func command(url: String, applicationName: String = "flux/command") -> Self {
        var configuration = Self(url: url, applicationName: applicationName, connections: 1)
        configuration.unacknowledgedTimeout = .seconds(600)
        return configuration
    }
}
