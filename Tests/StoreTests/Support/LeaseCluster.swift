import FluxCore
import FluxStore

/// Some nodes of a cluster as rows in a real Postgres, without their processes: what each would ask for is asked for here,
/// and heartbeats are as old as a test says.
struct LeaseCluster: Sendable {
    let database: Database
    /// With timeouts so long that no heartbeat stops by itself during a test.
    let leases: LeaseStore
    let nodes: [NodeRun]

    /// Registers nodes 1 to `count`, each with two lanes.
    init(_ database: Database, nodes count: UInt16) async throws {
        self.database = database
        leases = LeaseStore(database, timeouts: LeaseTimeouts(expiry: .seconds(3600)))
        var nodes: [NodeRun] = []
        for number in 1...count {
            nodes.append(
                try await leases.register(node: number, name: "node-\(number)", lanes: 2, at: .now()).identity)
        }
        self.nodes = nodes
    }

    /// A take-over by a node that has seen heartbeats of all but the `unseen`.
    func takeOver(
        _ slots: [Slot], for taker: NodeRun, absent: [UInt16: Int64] = [:], unseen: [NodeRun] = []
    ) async throws -> [Slot: LeaseStore.Taken] {
        let present = Set(nodes.map(\.node)).subtracting(unseen.map(\.node)).subtracting(absent.keys)
        return try await leases.takeOver(slots, for: taker, absent: absent, present: present)
    }

    /// The last heartbeats of these nodes, as `observer` reads them.
    func heartbeats(of nodes: [NodeRun], seenBy observer: NodeRun) async throws -> [UInt16: Int64] {
        try await leases.heartbeat(observer).filter { number, _ in
            nodes.contains { $0.node == number }
        }
    }

    /// The node's last heartbeat was two hours ago.
    func silence(_ node: NodeRun) async throws {
        try await database.run(Statement(Self.silence, [.int(node.node)]))
    }

    func owner(of slot: Slot) async throws -> NodeRun? {
        try await leases.leases().first { $0.slot == slot }?.owner
    }

    /// The fence of the lane through which the node writes to the slot.
    func generation(of node: NodeRun, _ slot: Slot) async throws -> Int64 {
        let rows = try await database.run(
            Statement(
                Self.generation, [.int(node.node), .int(node.incarnation), .int(Int64(slot.rawValue) % 2)]))
        return try rows[0].int("gen")
    }

    private static let silence = PreparedQuery(
        "test.silence", "UPDATE nodes SET heartbeat_at = clock_timestamp() - interval '2 hours' WHERE id = $1", [.int2])
    private static let generation = PreparedQuery(
        "test.generation", "SELECT gen FROM lanes WHERE node = $1 AND incarnation = $2 AND lane = $3",
        [.int2, .int8, .int2])
}

func slots(_ numbers: ClosedRange<UInt16>) -> [Slot] { numbers.compactMap(Slot.init(rawValue:)) }
