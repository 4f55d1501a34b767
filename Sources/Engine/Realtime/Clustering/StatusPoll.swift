import FluxCluster
import FluxCore
import FluxStore

/// The one read that a node makes each second. It has a connection of its own and commits nothing, so a slow disk does not delay it.
struct StatusPoll: Sendable {
    struct Answer: Sendable {
        var members: [ClusterMember]
        /// How many leases this node has.
        var leases: Int
        /// What keeps the node from its work although Postgres answers, in words for the log.
        var problem: String?
        /// If this node is the only member, a newcomer cannot have found it absent before this moment.
        var aloneUntil: ContinuousClock.Instant
    }

    let node: NodeRun
    let database: Database
    let watch: ConnectionWatch

    /// - Parameter isHeartbeatLate: it may be waiting for a standby that is missing.
    func once(isHeartbeatLate: Bool = false) async -> Result<Answer, StoreError> {
        let sent = ContinuousClock.now
        do throws(StoreError) {
            let status = try await LeaseStore(database).status(of: node)
            database.clock.observe(postgres: status.observation.time, sent: sent, received: .now)
            database.changes.observe(status.observation, sent: sent)
            var problem = try await watch.problem(after: Heartbeats.interval, asking: database)
            if problem == nil, isHeartbeatLate {
                // A standby whose disk is only slow is not missing.
                problem = try await ServerCheck(database).missingStandby(after: LeaseStore.heartbeatTimeout / 2)
            }
            let absence = Heartbeats.interval * Heartbeats.absentAfter
            return .success(
                Answer(
                    members: status.nodes.compactMap(ClusterMember.init), leases: status.leases, problem: problem,
                    aloneUntil: status.nodes.count == 1 ? sent + absence / 2 : sent))
        } catch {
            database.changes.observe(nil)
            watch.forgetRefusals()
            return .failure(error)
        }
    }
}

extension ClusterMember {
    /// A row as Postgres has it; nil for one of a removed node, or with a number that no node can have.
    init?(_ row: NodeRow) {
        guard let id = NodeID(rawValue: row.identity.node) else { return nil }
        let standing: Standing
        switch row.state {
        case .active: standing = .active
        case .draining: standing = .draining
        case .left: standing = .left
        case .removed: return nil
        }
        self.init(
            identity: NodeIdentity(name: row.name, id: id, incarnation: row.identity.incarnation),
            address: row.address, weight: row.weight, standing: standing)
    }
}
