import FluxCore

/// When a node counts as running, for operators' commands and displays. Take-overs count heartbeats instead.
public struct LeaseTimeouts: Sendable {
    /// A node that has neither committed a heartbeat nor polled for this long does not run.
    public var expiry: Duration

    public init(expiry: Duration = .seconds(3)) { self.expiry = expiry }

    var expiryMilliseconds: Int64 { expiry.wholeMilliseconds }

    /// SQL for whether the row of `nodes` belongs to a running node. Its poll counts too, because an idle lone node commits no heartbeats
    /// and a slow disk delays them. A time in the future is from a clock that has since been set back.
    /// Where Postgres does not tell the time of the poll, its open connection has to do.
    static func isLive(within milliseconds: String) -> String {
        func isRecent(_ time: String) -> String {
            "abs(extract(epoch FROM clock_timestamp() - \(time))) * 1000 <= \(milliseconds)"
        }
        return """
            (\(isRecent("nodes.heartbeat_at")) OR EXISTS (
                SELECT FROM pg_stat_activity WHERE datname = current_database() AND \(isRecent("state_change")) IS NOT FALSE
                    AND application_name = format('flux/%s/%s/status', nodes.id, nodes.incarnation)))
            """
    }
}
