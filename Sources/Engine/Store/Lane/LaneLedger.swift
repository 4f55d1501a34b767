/// The accounts of a lane: what it holds, and what became of the rest. Each mutation gets one outcome (I3), and then takes no room (I8).
struct LaneLedger: ~Copyable {
    /// Mutations admitted since the lane began.
    private(set) var admitted: UInt64 = 0
    /// Mutations that wait or are in flight.
    private(set) var rowCount = 0
    /// Memory that they hold.
    private(set) var byteCount = 0
    var statistics = Lane.Statistics()
    private var outcomes: [LaneOutcome] = []

    /// Whether there were as many outcomes as admissions, and nothing counts towards the limits.
    var isSettled: Bool {
        let ended = statistics.committed + statistics.refused + statistics.withdrawn + statistics.lost
        return ended == Int(admitted) && rowCount == 0 && byteCount == 0
    }

    /// An empty lane has room for a mutation of any size.
    func hasRoom(for mutation: Mutation, within limits: LaneLimits) -> Bool {
        rowCount < limits.rows && (byteCount + mutation.byteCount <= limits.bytes || rowCount == 0)
    }

    /// Counts a new mutation, and gives it its place in the order of admission.
    mutating func admit(_ mutation: Mutation, at now: Duration) -> LaneEntry {
        admitted += 1
        rowCount += 1
        byteCount += mutation.byteCount
        return LaneEntry(mutation: mutation, admittedAt: now, serial: admitted)
    }

    /// Counts and returns the void entry that takes a mutation's number, if it has one.
    mutating func admitVoid(for entry: LaneEntry) -> LaneEntry? {
        guard let void = entry.void else { return nil }
        rowCount += void.rowCount
        byteCount += void.mutation.byteCount
        statistics.voids += 1
        return void
    }

    /// A newer value has replaced a coalesced one of this size.
    mutating func release(bytes: Int) { byteCount -= bytes }

    /// Ends the entries, and the older values that they stand for.
    mutating func finish(_ entries: [LaneEntry], _ result: LaneOutcome.Result) {
        for entry in entries {
            rowCount -= entry.rowCount
            byteCount -= entry.mutation.byteCount
            guard !entry.isOrphan else { continue }
            note(LaneOutcome(id: entry.mutation.id, origin: entry.mutation.origin, result: result))
            for older in entry.superseded { note(LaneOutcome(id: older.id, origin: older.origin, result: result)) }
        }
    }

    mutating func takeOutcomes() -> [LaneOutcome] {
        defer { outcomes = [] }
        return outcomes
    }

    private mutating func note(_ outcome: LaneOutcome) {
        switch outcome.result {
        case .committed: statistics.committed += 1
        case .refused: statistics.refused += 1
        case .withdrawn: statistics.withdrawn += 1
        case .lost: statistics.lost += 1
        }
        outcomes.append(outcome)
    }
}
