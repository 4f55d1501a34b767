import FluxCore

/// Decides when a node commits a heartbeat, and which other nodes have stopped committing theirs. It does no I/O.
///
/// Absence is counted in the node's own heartbeats, not in seconds. So no clock matters, and a slow disk slows everybody's count alike.
///
/// An idle node without peers commits no heartbeats, because nobody watches them. A shared Postgres may fail over, so
/// there it commits a few. They show when lost commits were made, and whether the standby is missing.
package struct Heartbeats: Sendable {
    /// How often a node polls Postgres. Each good poll allows one heartbeat.
    package static let interval = Duration.seconds(1)
    /// A node is absent when its heartbeat has not changed during this many of ours.
    package static let absentAfter = 3

    /// What a node has seen of the others. Postgres judges its take-overs by this.
    package struct Evidence: Sendable, Equatable {
        /// The absent nodes, each with its last heartbeat. Postgres checks that it is still the last.
        package var absent: [NodeID: Int64] = [:]
        /// The nodes that were seen to commit a heartbeat. Only their votes count.
        package var present: Set<NodeID> = []
    }

    private struct Seen {
        var heartbeat: Int64
        var missed = 0
        var hasChanged = false
    }

    private var seen: [NodeID: Seen] = [:]
    private var isWorking = true
    private var hasFailed = false
    /// The node has been without Postgres since it last began a heartbeat.
    private var hasBreak = false
    private var lastStart: Duration?
    private var isInFlight = false

    package init() {}

    /// Whether the node can do its work in Postgres.
    package var isHealthy: Bool { isWorking && !hasFailed }

    /// The nodes that are not absent.
    package var living: Set<NodeID> { Set(seen.filter { $0.value.missed < Self.absentAfter }.keys) }

    package var evidence: Evidence {
        Evidence(
            absent: seen.filter { $0.value.missed >= Self.absentAfter }.mapValues(\.heartbeat),
            present: living.filter { seen[$0]?.hasChanged == true })
    }

    /// Whether a heartbeat has been waiting for its commit since before the last poll.
    package func isLate(at now: Duration) -> Bool {
        isInFlight && lastStart.map { now - $0 >= Self.interval / 2 } == true
    }

    /// - Parameter isWorking: Postgres answered, and none of the node's connections is stuck. Otherwise heartbeats are withheld.
    package mutating func polled(isWorking: Bool) {
        self.isWorking = isWorking
        if !isWorking { noteBreak() }
    }

    /// Call it after each poll and each committed heartbeat.
    /// - Returns: nil if no heartbeat is due. Otherwise whether this one follows a break, which voids the node's votes.
    package mutating func begin(at now: Duration) -> Bool? {
        guard isWorking, !isInFlight, lastStart.map({ now - $0 >= Self.interval / 2 }) ?? true else { return nil }
        (isInFlight, lastStart) = (true, now)
        defer { hasBreak = false }
        return hasBreak
    }

    /// - Parameter heartbeats: of each member that has not left, as the heartbeat's transaction read them.
    package mutating func committed(seeing heartbeats: [NodeID: Int64]) {
        (isInFlight, hasFailed) = (false, false)
        seen = seen.filter { heartbeats[$0.key] != nil }
        for (node, heartbeat) in heartbeats {
            if seen[node]?.heartbeat == heartbeat {
                seen[node]?.missed += 1
            } else {
                seen[node] = Seen(heartbeat: heartbeat, hasChanged: seen[node] != nil)
            }
        }
    }

    package mutating func failed() {
        (isInFlight, hasFailed) = (false, true)
        noteBreak()
    }

    /// The others may have been without Postgres too, so their count begins again.
    private mutating func noteBreak() {
        hasBreak = true
        seen = [:]
    }
}
