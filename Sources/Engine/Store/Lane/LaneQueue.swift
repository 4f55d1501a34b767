import DequeModule
import FluxCore

/// What waits in a lane, and which of it makes the next batch. A value without I/O. What ends here is entered in the `LaneLedger`.
///
/// Numbers of a slot are committed in the order in which they were admitted, whatever becomes of them, so that a channel's log never
/// has a hole behind which it goes on (I2). So the number of a mutation that is refused or withdrawn becomes a void entry in its place.
struct LaneQueue: ~Copyable {
    /// Parts of batches that did not get in; each goes as a batch of its own, before all that follows.
    private var retries: Deque<[LaneEntry]> = []
    /// Void entries of what was withdrawn from `pending`: older than all of it, younger than all that is tried again.
    private var voids: Deque<LaneEntry> = []
    private var pending: Deque<LaneEntry> = []
    private var counters: LaneCounters
    /// The serial of the last mutation that must not be delayed.
    private var urgentUpTo: UInt64 = 0

    init(counterInterval: Duration) { counters = LaneCounters(interval: counterInterval) }

    // MARK: Asking

    var isEmpty: Bool { voids.isEmpty && retries.isEmpty && pending.isEmpty && counters.isEmpty }

    /// Mutations that wait for their first batch, without the coalesced values.
    var pendingCount: Int { pending.count }

    /// When the first of them was admitted.
    var pendingSince: Duration? { pending.first?.admittedAt }

    /// How many new messages wait; 0 if anything among them must not be delayed.
    var delayableCount: Int { pending.first.map { $0.serial > urgentUpTo } == true ? pending.count : 0 }

    /// Whether the next batch would have nothing but new messages and coalesced values.
    var isDelayable: Bool { delayableCount > 0 && retries.isEmpty && voids.isEmpty }

    /// When the next coalesced value is to be written.
    var nextCounterDue: Duration? { counters.nextDue }

    /// When the oldest entry was admitted, without the coalesced values.
    var oldest: Duration? {
        earlier(earlier(retries.first?.first?.admittedAt, voids.first?.admittedAt), pendingSince)
    }

    /// When the oldest that may be withdrawn was admitted.
    var oldestWithdrawable: Duration? {
        let retried = retries.isEmpty ? nil : retries.lazy.joined().first { !$0.isOrphan }?.admittedAt
        return earlier(earlier(pendingSince, retried), counters.oldest)
    }

    /// Whether the batch keeps the order of admission, and is older than all that waits. Coalesced values have no order.
    func isInOrder(_ batch: [LaneEntry]) -> Bool {
        let serials = (batch + Array(retries.joined()) + [voids.first, pending.first].compactMap { $0 })
            .filter { if case .counter = $0.mutation.change { false } else { true } }.map(\.serial)
        return zip(serials, serials.dropFirst()).allSatisfy { $0 < $1 }
    }

    // MARK: Adding

    /// Adds a mutation that is no coalesced value.
    mutating func append(_ entry: LaneEntry) {
        pending.append(entry)
        if !entry.mutation.change.isNewMessage { urgentUpTo = entry.serial }
    }

    /// Adds a coalesced value. Returns whether that has changed `nextCounterDue`.
    mutating func coalesce(_ entry: LaneEntry, key: CounterKey, _ ledger: inout LaneLedger) -> Bool {
        let due = counters.nextDue
        ledger.release(bytes: counters.put(entry, key: key, at: entry.admittedAt))
        return counters.nextDue != due
    }

    /// Ends the delay of all mutations up to `serial`, and of the slot's coalesced values. Returns whether any of them waits.
    mutating func hasten(_ slot: Slot, upTo serial: UInt64, at now: Duration) -> Bool {
        urgentUpTo = serial
        return counters.hasten(slot, at: now) || !pending.isEmpty
    }

    /// Puts parts of a batch before all that waits; values that are coalesced go back among their like.
    mutating func putBack(_ entries: [LaneEntry], at now: Duration, _ ledger: inout LaneLedger) {
        var group: [LaneEntry] = []
        for entry in entries {
            if case .counter(let key, _) = entry.mutation.change {
                ledger.release(bytes: counters.putBack(entry, key: key, at: now))
            } else {
                group.append(entry)
            }
        }
        if !group.isEmpty { retries.prepend(group) }
    }

    /// Takes back a batch that Postgres has refused. It is divided until the mutation at fault is alone, which then ends.
    mutating func putBack(
        refused entries: [LaneEntry], _ error: StoreError, suspects: [Int], at now: Duration, _ ledger: inout LaneLedger
    ) {
        let known = Set(suspects).filter(entries.indices.contains).sorted()
        let suspects = known.isEmpty ? Array(entries.indices) : known
        guard suspects.count > 1 else {
            var entries = entries
            Self.replaceRefused(&entries, at: suspects[0], error, &ledger)
            return putBack(entries, at: now, &ledger)
        }
        // Cut so that both parts have fewer suspects than the whole: this comes to an end. Coalesced values stay in their part,
        // because among their like they would be joined again.
        let middle = suspects[suspects.count / 2]
        retries.prepend(Array(entries[middle...]))
        retries.prepend(Array(entries[..<middle]))
    }

    /// Ends the mutation at fault; its void entry, if it has a number, takes its place.
    private static func replaceRefused(
        _ entries: inout [LaneEntry], at index: Int, _ error: StoreError, _ ledger: inout LaneLedger
    ) {
        let entry = entries.remove(at: index)
        ledger.finish([entry], .refused(error))
        // A void entry that is refused itself is given up: trying again would block the lane for ever.
        if case .void = entry.mutation.change { return }
        if let void = ledger.admitVoid(for: entry) { entries.insert(void, at: index) }
    }

    // MARK: Taking

    /// Takes what the next batch is made of, within the bounds of a batch. Stops before what needs a resolution.
    /// - Parameter early: takes coalesced values before they are due.
    mutating func takeBatch(
        _ limits: LaneLimits, _ ownership: LaneOwnership, at now: Duration, early: Bool, _ ledger: inout LaneLedger
    ) -> (entries: [LaneEntry], needsResolution: Bool) {
        // Retries were found to be owned when they were last taken, and a resolution since then would have dropped them.
        if let retry = retries.popFirst() { return (retry, false) }
        // Values that are coalesced have a part of each batch to themselves, so that no load of the rest keeps them out.
        let room = limits.batchRows - min(counters.count, limits.batchRows / 4)
        var entries: [LaneEntry] = []
        var bytes = 0
        while entries.count < room, bytes < limits.batchBytes, let standing = standingOfNext(in: ownership) {
            if standing == .unknown { return (entries, true) }
            guard let entry = voids.popFirst() ?? pending.popFirst() else { break }
            if standing == .lost {
                ledger.finish([entry], .lost)
            } else {
                bytes += entry.mutation.byteCount
                entries.append(entry)
            }
        }
        // Again as long as what was taken leaves room, because it was lost; never what was put back just now.
        var needsResolution = false
        while !needsResolution {
            let values = counters.take(limit: limits.batchRows - entries.count, at: now, early: early)
            if values.isEmpty { break }
            for entry in values {
                switch ownership.standing(of: entry.mutation) {
                case .owned: entries.append(entry)
                case .lost: ledger.finish([entry], .lost)
                case .unknown:
                    needsResolution = true
                    putBack([entry], at: now, &ledger)
                }
            }
        }
        return (entries, needsResolution)
    }

    /// How the mutation that is next stands to the leases.
    private func standingOfNext(in ownership: LaneOwnership) -> LaneOwnership.Standing? {
        if !voids.isEmpty { return ownership.standing(of: voids[0].mutation.slot, voids[0].mutation.epoch) }
        guard !pending.isEmpty else { return nil }
        return ownership.standing(of: pending[0].mutation.slot, pending[0].mutation.epoch)
    }

    // MARK: Giving up

    /// Withdraws what was admitted at `cutoff` or before.
    mutating func withdraw(upTo cutoff: Duration, _ ledger: inout LaneLedger) {
        func isOver(_ entry: LaneEntry) -> Bool { !entry.isOrphan && entry.admittedAt <= cutoff }
        guard let oldestWithdrawable, oldestWithdrawable <= cutoff else { return }
        var withdrawn: [LaneEntry] = []
        for index in retries.indices where retries[index].contains(where: isOver) {
            withdrawn += retries[index].filter(isOver)
            retries[index] = retries[index].compactMap { isOver($0) ? ledger.admitVoid(for: $0) : $0 }
        }
        retries.removeAll(where: \.isEmpty)
        while let first = pending.first, isOver(first) {
            withdrawn.append(first)
            pending.removeFirst()
            if let void = ledger.admitVoid(for: first) { voids.append(void) }
        }
        ledger.finish(withdrawn, .withdrawn)
        ledger.finish(counters.remove(where: isOver), .withdrawn)
    }

    /// Ends as lost what is not of a lease that the resolution which has just been read saw, or could have seen.
    /// - Parameter serial: of the last mutation that was admitted before the resolution began.
    mutating func dropUnowned(_ ownership: inout LaneOwnership, resolvedUpTo serial: UInt64, _ ledger: inout LaneLedger)
    {
        for entry in Array(retries.joined()) + voids + pending where entry.serial <= serial {
            ownership.settle(entry.mutation)
        }
        // swift-format-ignore: ReplaceForEachWithForLoop
        counters.forEach { if $0.serial <= serial { ownership.settle($0.mutation) } }

        func isLost(_ entry: LaneEntry) -> Bool { ownership.standing(of: entry.mutation) == .lost }
        for index in retries.indices {
            ledger.finish(retries[index].filter(isLost), .lost)
            retries[index].removeAll(where: isLost)
        }
        retries.removeAll(where: \.isEmpty)
        ledger.finish(voids.filter(isLost), .lost)
        voids.removeAll(where: isLost)
        ledger.finish(pending.filter(isLost), .lost)
        pending.removeAll(where: isLost)
        ledger.finish(counters.remove(where: isLost), .lost)
    }

    /// Void entries that nobody will commit any more: the next owner of their channels gives their numbers again.
    mutating func giveUpVoids(_ ledger: inout LaneLedger) {
        for group in retries { ledger.finish(group, .lost) }
        ledger.finish(Array(voids), .lost)
        retries = []
        voids = []
    }
}

/// The earlier of two times, of which either may be missing.
func earlier(_ first: Duration?, _ second: Duration?) -> Duration? {
    guard let first, let second else { return first ?? second }
    return min(first, second)
}
