import FluxCore

/// The table of nodes and the table of leases: who runs, and who owns which slot.
///
/// An acquisition is one transaction: the lease's epoch grows by one and the generation of the loser's lane grows with
/// it, so that after its commit no batch of an earlier epoch can commit (I1). Rows are locked in one order: leases that
/// are made, leases that change hands, lanes, each by its key. Two takers of one slot come one after the other, and the
/// later one fences the earlier.
public struct LeaseStore: Sendable {
    package let database: Database
    let timeouts: LeaseTimeouts

    /// The tables of `database`; the times are design's unless a test needs others.
    public init(_ database: Database, timeouts: LeaseTimeouts = LeaseTimeouts()) {
        self.database = database
        self.timeouts = timeouts
    }

    /// A started node.
    public struct Registration: Sendable, Equatable {
        public var identity: NodeRun
        /// The ten bits that the run's ids carry: the node's own number, or a spare one.
        public var workerID: UInt16
        /// The node's ids carry no earlier time than this, in milliseconds since 1970: earlier incarnations may have used
        /// everything below it.
        public var idFloorMilliseconds: Int64
        /// The node's ids carry an earlier time than this; `reserve` moves it on.
        public var idHighWaterMilliseconds: Int64

        /// Mints the ids that were reserved for this run.
        public var minter: SnowflakeMinter {
            SnowflakeMinter(
                node: workerID, floorMilliseconds: idFloorMilliseconds, highWaterMilliseconds: idHighWaterMilliseconds)
        }
    }

    /// Begins a new incarnation of `node`, with `lanes` lanes, and ends the database connections of its earlier ones. It
    /// takes part again, whether it was draining or had left. Throws `.fenced` when the node was removed, and `.schema` when the
    /// cluster's version is above the node's.
    public func register(node: UInt16, name: String, lanes: Int, version: ClusterVersion = .current, at now: Timestamp)
        async throws(StoreError) -> Registration
    {
        let nowMilliseconds = now.microseconds / 1000
        return try await database.transaction { transaction throws(StoreError) in
            let before = try transaction.run(Statement(LeaseStore.lockNode, [.int(node)])).first
            guard try before?.text("state") != NodeState.removed.rawValue else { throw .fenced }
            let reserved = try before?.int("high_water_ms") ?? 0
            let incarnation = try (before?.int("incarnation") ?? 0) + 1
            try transaction.run([
                Statement(
                    LeaseStore.upsertNode,
                    [.int(node), .text(name), .int(incarnation), .int(lanes), .int(reserved)]),
                Statement(LeaseStore.insertLanes, [.int(node), .int(incarnation), .int(lanes)]),
                Statement(
                    LeaseStore.endEarlierBackends,
                    [.int(incarnation), .text("flux/\(node)/")]),
                Statement(LeaseStore.forgetVerdicts, [.int(node)]),
            ])
            try ClusterVersions.record(version, of: NodeRun(node: node, incarnation: incarnation), in: transaction)
            // If every worker id is reserved, it takes the one that is free soonest.
            let spare =
                reserved > nowMilliseconds
                ? try LeaseStore.borrow(for: node, from: nowMilliseconds...reserved, in: transaction) : nil
            let (workerID, floor) = spare ?? (node, reserved)
            let highWater = try LeaseStore.reserve(
                upTo: max(nowMilliseconds + LeaseStore.reservation, floor + MinterSet.blockLength),
                for: NodeRun(node: node, incarnation: incarnation), in: transaction)
            return Registration(
                identity: NodeRun(node: node, incarnation: incarnation), workerID: workerID, idFloorMilliseconds: floor,
                idHighWaterMilliseconds: highWater)
        }
    }

    /// One row of the table of leases.
    public struct Lease: Sendable, Equatable {
        public var slot: Slot
        public var owner: NodeRun
        public var epoch: Epoch
    }

    /// All leases, by slot.
    public func leases() async throws(StoreError) -> [Lease] {
        try await database.run(Statement(LeaseStore.allLeases)).list { row in
            let owner = NodeRun(node: try row.integer("node"), incarnation: try row.int("incarnation"))
            return Lease(slot: try LeaseStore.slot(row), owner: owner, epoch: try row.int("epoch"))
        }
    }

    /// The present epoch of each of these slots that has a lease.
    public func epochs(of slots: [Slot]) async throws(StoreError) -> [Slot: Epoch] {
        let numbers = slots.map { Int64($0.rawValue) }
        let rows = try await database.run(Statement(LeaseStore.epochs, [.intArray(numbers)]))
        return try LeaseStore.epochs(rows)
    }

    /// The same, together with all slots that `owner` holds, from one snapshot.
    package func epochs(of slots: [Slot], andThoseOf owner: NodeRun) async throws(StoreError) -> [Slot: Epoch] {
        let numbers = SQLValue.intArray(slots.map { Int64($0.rawValue) })
        return try LeaseStore.epochs(
            try await database.run(
                Statement(LeaseStore.heldEpochs, [numbers, .int(owner.node), .int(owner.incarnation)])))
    }

    /// Marks the database as restored on purpose. Its epochs rise above all that the lost time has seen, and it supersedes every
    /// other server. Nodes that still run are fenced off, and restart.
    /// - Parameter time: that of the backup, if it is known.
    public func raiseEveryEpoch(afterRestoring time: Timestamp? = nil) async throws(StoreError) {
        let since = if let time { time } else { try await Rollback.lastChange(in: database) }
        try await Rollback.recordRestore(of: since, in: database)
    }

    // MARK: Machinery

    package static func epochs(_ rows: Rows) throws(StoreError) -> [Slot: Epoch] {
        var epochs: [Slot: Epoch] = [:]
        for row in rows { epochs[try slot(row)] = try row.int("epoch") }
        return epochs
    }

    static func slot(_ row: Row) throws(StoreError) -> Slot {
        guard let slot = Slot(rawValue: try row.integer("slot")) else { throw .corrupt("slot is out of range") }
        return slot
    }
}
