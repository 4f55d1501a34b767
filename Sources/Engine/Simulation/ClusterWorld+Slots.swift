import FluxCluster
import FluxCore

/// The slots of the world: what a node's shell does for its keeper, and what Postgres answers.
extension ClusterWorld {
    /// A node's request to Postgres.
    enum Statement: Sendable {
        case poll
        /// `seeing` is what it has read before it began to wait for the disk.
        case beat(afterBreak: Bool, seeing: [NodeID: Int64])
        /// A statement that has waited for the disk.
        indirect case flushed(Statement)
        case condemn(NodeIdentity)
        case acquit(NodeID)
        case takeOver([Slot], Heartbeats.Evidence)
        case release(Slot, Epoch, to: NodeIdentity)
        case readLeases
    }

    /// The outcome of a keeper's request.
    enum Outcome: Sendable {
        case polled(leases: Int?)
        case heartbeat([NodeID: Int64]?, afterBreak: Bool)
        case condemned(NodeIdentity, Bool)
        case tookOver([Slot: Epoch]?)
        case released(Slot, Epoch, SlotKeeper.ReleaseOutcome)
        case leases([SlotKeeper.Lease]?)
        case copied(Slot, Epoch, to: NodeID)
        case flushed(Slot, Epoch)
    }

    /// How often something was done to slots.
    public struct SlotCounts: Hashable, Sendable {
        /// Slots that a node took up.
        public var takenUp = 0
        /// Slots that were lost to another node.
        public var givenUp = 0
        /// Slots that were handed over.
        public var handedOver = 0
        /// Hand-overs that were called off after the slot was paused.
        public var resumed = 0
        /// Times that a node sent its clients away.
        public var sessionsEnded = 0
        /// Nodes that had nothing left after they were drained.
        public var drained = 0
    }

    private static let statementTimeout = Duration.seconds(2)

    // MARK: Asking

    /// Whether Postgres has given every slot to a running node that should have it, as that node knows, and nobody else
    /// believes that it owns any.
    public var isSharedOut: Bool {
        let leases = database.rows
        guard leases.count == Slot.count else { return false }
        var counts: [NodeID: Int] = [:]
        for lease in leases {
            let slot = lease.slot
            guard let keeper = nodes[lease.node]?.keeper, keeper.epoch(of: slot) == lease.epoch,
                keeper.wantedOwner(of: slot) == lease.node
            else { return false }
            counts[lease.node, default: 0] += 1
        }
        return running.allSatisfy { nodes[$0]?.keeper?.ownedCount == counts[$0] ?? 0 }
    }

    // MARK: Faults

    /// Stops Postgres.
    public mutating func stopDatabase() { database.stop() }

    /// Starts Postgres.
    public mutating func startDatabase() { database.start() }

    /// Keeps the node from Postgres, or lets it through again.
    public mutating func cutFromDatabase(_ node: NodeID, _ isCut: Bool = true) {
        if isCut { cutFromDatabase.insert(node) } else { cutFromDatabase.remove(node) }
    }

    /// The node's batches get lost on their way to Postgres while its polls pass, or no more.
    public mutating func stallLanes(of node: NodeID, _ isStalled: Bool = true) {
        if isStalled { stalledLanes.insert(node) } else { stalledLanes.remove(node) }
        // Where messages are carried, the lane itself says when it is stuck.
        if !carriesMessages { stuckSince[node] = isStalled ? now : nil }
    }

    /// Begins, or ends, to move all slots away from the node.
    public mutating func drain(_ id: NodeID, _ isDraining: Bool = true) {
        guard nodes.isRunning(id) else { return }
        report(to: id) { $0.drain(isDraining, at: $1) }
    }

    // MARK: Machinery

    private mutating func report(to id: NodeID, _ event: (inout SlotKeeper, Duration) -> [SlotKeeper.Action]) {
        perform(nodes.tellKeeper(of: id) { [now] in event(&$0, now) }, of: id)
        wakeUpKeeper(id)
    }

    private mutating func note(_ event: NodeNews.Event, of id: NodeID) {
        if carriesMessages { news.append(NodeNews(node: id, event: event)) }
    }

    /// The slot's next owner has what is not stored.
    mutating func left(_ slot: Slot, _ epoch: Epoch, of id: NodeID) {
        report(to: id) { $0.copied(slot, epoch, succeeded: true, at: $1) }
    }

    /// There is nothing to be told of the slot.
    mutating func leaveNothing(_ slot: Slot, _ epoch: Epoch, of id: NodeID, to successor: NodeID) {
        answer(.copied(slot, epoch, to: successor), to: id, within: 10)
    }

    /// All that a paused slot has decided is committed; or could not be.
    mutating func flushed(_ slot: Slot, _ epoch: Epoch, succeeded: Bool, of id: NodeID) {
        report(to: id) { $0.flushed(slot, epoch, succeeded: succeeded, at: $1) }
    }

    /// A lane has found that leases are gone.
    mutating func lost(_ slots: [Slot: Epoch], of id: NodeID) {
        report(to: id) { $0.lost(slots, at: $1) }
    }

    mutating func startKeeper(of id: NodeID) {
        guard let machine = nodes[id]?.machine else { return }
        var keeper = SlotKeeper(
            identity: machine.identity, view: machine.view, configuration: keeperConfiguration, at: now)
        let actions = keeper.open(at: now)
        nodes[id]?.keeper = keeper
        heartbeats[id] = Heartbeats()
        if carriesMessages { stuckSince[id] = nil }
        nodes[id]?.keeperDue = keeper.nextWakeUp
        perform(actions, of: id)
        schedule(after: .zero, on: id) { .heartbeat(id, process: $0) }
        wakeUpKeeper(id)
    }

    mutating func tellKeeper(of id: NodeID) {
        guard nodes.isRunning(id), let view = nodes[id]?.machine.view else { return }
        report(to: id) { $0.changed(view, at: $1) }
    }

    mutating func happenToKeeper(_ event: Event, of id: NodeID) {
        let now = now
        switch event {
        case .keeperWakeUp:
            perform(nodes.tellKeeper(of: id) { $0.advance(to: now) }, of: id)
        case .slotMessage(let message, let sender, _, _):
            perform(nodes.tellKeeper(of: id) { $0.received(message, from: sender, at: now) }, of: id)
        case .heartbeat:
            polledAt[id] = now
            ask(.poll, for: id)
        case .outcome(let outcome, _, _):
            perform(report(outcome, to: id), of: id)
        default:
            break
        }
        wakeUpKeeper(id)
    }

    private mutating func report(_ outcome: Outcome, to id: NodeID) -> [SlotKeeper.Action] {
        let now = now
        switch outcome {
        case .polled(let leases):
            let isStuck = stuckSince[id].map { now - $0 >= Heartbeats.interval } == true
            heartbeats[id]?.polled(isWorking: leases != nil && !isStuck)
            let wait = max(.zero, (polledAt[id] ?? now) + Heartbeats.interval - now)
            schedule(after: wait, on: id) { .heartbeat(id, process: $0) }
            beat(id)
            guard let leases, heartbeats[id]?.isHealthy == true else { return [] }
            return nodes.tellKeeper(of: id) { $0.polled(leases: leases, at: now) }
        case .heartbeat(nil, _):
            heartbeats[id]?.failed()
            return []
        case .heartbeat(let seen?, let afterBreak):
            heartbeats[id]?.committed(seeing: seen)
            let living = heartbeats[id]?.living ?? []
            beat(id)
            return nodes.tellKeeper(of: id) { $0.heartbeatAnswered(living: living, afterBreak: afterBreak, at: now) }
        case .condemned(let subject, let succeeded):
            return nodes.tellKeeper(of: id) { $0.condemned(subject, succeeded: succeeded, at: now) }
        case .tookOver(let epochs):
            return nodes.tellKeeper(of: id) { $0.tookOver(epochs, at: now) }
        case .released(let slot, let epoch, let outcome):
            return nodes.tellKeeper(of: id) { $0.released(slot, epoch, outcome, at: now) }
        case .leases(let leases):
            return nodes.tellKeeper(of: id) { $0.read(leases, at: now) }
        case .copied(let slot, let epoch, let target):
            let arrives = nodes.isRunning(target) && !network.isCut(from: id, to: target)
            return nodes.tellKeeper(of: id) { $0.copied(slot, epoch, succeeded: arrives, at: now) }
        case .flushed(let slot, let epoch):
            let isCommitted = reachesDatabase(id)
            return nodes.tellKeeper(of: id) { $0.flushed(slot, epoch, succeeded: isCommitted, at: now) }
        }
    }

    private mutating func beat(_ id: NodeID) {
        let now = now
        guard let afterBreak = heartbeats[id]?.begin(at: now) else { return }
        ask(.beat(afterBreak: afterBreak, seeing: database.heartbeats), for: id)
    }

    private mutating func perform(_ actions: [SlotKeeper.Action], of id: NodeID) {
        for action in actions {
            switch action {
            case .condemn(let subject): ask(.condemn(subject), for: id)
            case .acquit(let subject): ask(.acquit(subject), for: id)
            case .takeOver(let slots, _): ask(.takeOver(slots, (heartbeats[id] ?? Heartbeats()).evidence), for: id)
            case .release(let slot, let epoch, let successor): ask(.release(slot, epoch, to: successor), for: id)
            case .readLeases: ask(.readLeases, for: id)
            case .takeUp(let slots):
                slotCounts.takenUp += slots.count
                note(.takenUp(slots), of: id)
            case .giveUp(let slots):
                slotCounts.givenUp += slots.count
                note(.givenUp(slots), of: id)
            case .copy: break
            case .pauseAndFlush(let slot, let epoch):
                if carriesMessages {
                    note(.paused(slot, epoch), of: id)
                } else {
                    answer(.flushed(slot, epoch), to: id, within: 15)
                }
            case .sendDifference(let slot, let epoch, let target):
                if carriesMessages {
                    note(.leaving(slot, epoch, to: target), of: id)
                } else {
                    leaveNothing(slot, epoch, of: id, to: target)
                }
            case .resume(let slot, let epoch):
                slotCounts.resumed += 1
                note(.resumed(slot, epoch), of: id)
            case .sendOn(let slot, let successor, let epoch):
                slotCounts.handedOver += 1
                note(.sentOn(slot, to: successor, epoch), of: id)
            case .send(let message, let target):
                guard let process = nodes.process(of: target),
                    let arrival = network.arrival(from: id, to: target, at: now, using: &random)
                else { continue }
                queue.schedule(.slotMessage(message, from: id, to: target, process: process), at: arrival)
            case .report(let isReady, let isDraining, let hasDatabase):
                let now = now
                let actions = nodes[id]?.machine.report(
                    isReady: isReady, isDraining: isDraining, hasDatabase: hasDatabase, at: now)
                perform(actions ?? [], of: id)
                wakeUp(id)
            case .endSessions:
                slotCounts.sessionsEnded += 1
                note(.sessionsEnded, of: id)
            case .drained(true):
                slotCounts.drained += 1
                note(.drained, of: id)
            case .drained(false): break
            case .learn(let routes): note(.learned(routes), of: id)
            case .unready(let reason, let isSo): if carriesMessages { note(.unready(reason, isSo), of: id) }
            case .dropCopy(let slot, _): note(.copyDropped(slot), of: id)
            }
        }
    }

    private mutating func answer(_ outcome: Outcome, to id: NodeID, within milliseconds: Int) {
        let wait = Duration.milliseconds(Int.random(in: 1...milliseconds, using: &random))
        schedule(after: wait, on: id) { .outcome(outcome, of: id, process: $0) }
    }

    // MARK: Postgres

    func reachesDatabase(_ id: NodeID) -> Bool { database.isUp && !cutFromDatabase.contains(id) }

    /// The statement travels; it is executed when it arrives, even if its sender is paused or gone by then.
    private mutating func ask(_ statement: Statement, for id: NodeID) {
        let wait = Duration.microseconds(Int.random(in: 300...3_000, using: &random))
        schedule(after: wait, on: id) { .statement(statement, of: id, process: $0) }
    }

    mutating func execute(_ statement: Statement, of id: NodeID, process: Int) {
        guard let identity = nodes.identity(of: id) else { return }
        let reaches = reachesDatabase(id)
        var statement = statement
        if case .flushed(let inner) = statement {
            statement = inner
        } else if reaches, flushTime > .zero, statement.writes {
            return queue.schedule(.statement(.flushed(statement), of: id, process: process), at: now + flushWait)
        }
        if reaches, case .release(let slot, _, _) = statement, isHeldUp(slot, of: identity) {
            queue.schedule(.statement(.flushed(statement), of: id, process: process), at: now + .milliseconds(1))
            return
        }
        if !reaches { mayStandStill(in: statement, of: identity) }
        let answer = reaches ? carryOut(statement, for: identity) : nil
        let isHeard = reaches && !losesAnswer()
        guard let outcome = isHeard ? answer : Self.silence(about: statement) else { return }
        let wait = isHeard ? Duration.milliseconds(Int.random(in: 1...4, using: &random)) : Self.statementTimeout
        queue.schedule(.outcome(outcome, of: id, process: process), at: now + wait)
    }

    /// How long a commit that begins now waits: for the flush that is under way, and then for its own.
    var flushWait: Duration {
        flushTime > .zero ? flushTime * (Int(now / flushTime) + 2) - now : .zero
    }

    private mutating func losesAnswer() -> Bool {
        answerLoss > 0 && Double.random(in: 0..<1, using: &random) < answerLoss
    }

    private mutating func carryOut(_ statement: Statement, for identity: NodeIdentity) -> Outcome? {
        let now = now
        switch statement {
        case .poll:
            return .polled(leases: database.poll(identity, at: now))
        case .beat(let afterBreak, let seen):
            database.beat(identity, afterBreak: afterBreak, at: now)
            return .heartbeat(seen, afterBreak: afterBreak)
        case .flushed(let statement):
            return carryOut(statement, for: identity)
        case .condemn(let subject):
            database.condemn(subject, by: identity)
            return .condemned(subject, true)
        case .acquit(let subject):
            database.acquit(subject, by: identity)
            return nil
        case .takeOver(let slots, let evidence):
            return .tookOver(database.takeOver(slots, for: identity, evidence, at: now))
        case .release(let slot, let epoch, let successor):
            let given = database.release(slot, epoch, of: identity, to: successor, at: now)
            return .released(slot, epoch, given.map { .released($0) } ?? .refused)
        case .readLeases:
            return .leases(database.rows)
        }
    }

    /// Returns the outcome that a node assumes when Postgres does not answer.
    private static func silence(about statement: Statement) -> Outcome? {
        switch statement {
        case .poll: .polled(leases: nil)
        case .beat(let afterBreak, _): .heartbeat(nil, afterBreak: afterBreak)
        case .flushed(let statement): silence(about: statement)
        case .acquit: nil
        case .condemn(let subject): .condemned(subject, false)
        case .takeOver: .tookOver(nil)
        case .release(let slot, let epoch, _): .released(slot, epoch, .unknown)
        case .readLeases: .leases(nil)
        }
    }

    // MARK: Transactions that stand still

    /// Whether the release has to wait: for the row that the lane's transaction holds, or for an earlier one that stands still.
    private func isHeldUp(_ slot: Slot, of owner: NodeIdentity) -> Bool {
        database.isLocked(LeaseDatabase.Process(node: owner.id, incarnation: owner.incarnation))
            || database.isLocked(slot, at: now)
    }

    /// The node has been cut off. The beginning of its transaction may have arrived, and its end may be on its way.
    private mutating func mayStandStill(in statement: Statement, of identity: NodeIdentity) {
        guard database.isUp, let slots = statement.lockedSlots, Bool.random(using: &random) else { return }
        database.standStill(with: slots, of: identity, at: now)
        let wait = Duration.milliseconds(Int.random(in: 1...3_000, using: &random))
        queue.schedule(.lateStatement(statement, of: identity), at: now + wait)
    }

    /// Delivers a statement that was in flight, if the node can reach Postgres again. The node no longer waits for an answer.
    mutating func goOn(with statement: Statement, of identity: NodeIdentity) {
        guard reachesDatabase(identity.id), nodes.isRunning(identity.id), nodes.identity(of: identity.id) == identity,
            let slots = statement.lockedSlots, database.goOn(with: slots, of: identity, at: now)
        else { return }
        _ = carryOut(statement, for: identity)
    }

    mutating func wakeUpKeeper(_ id: NodeID) {
        let (due, planned) = nodes.keeperWakeUp(of: id)
        guard let time = due, let process = nodes.process(of: id), !nodes.isPaused(id) else { return }
        if let planned, planned <= time, planned > now { return }
        nodes.change(id) { $0.keeperWakeUpAt = time }
        queue.schedule(.keeperWakeUp(id, process: process), at: time)
    }
}

extension ClusterWorld.Statement {
    /// The slots whose leases are locked while it is carried out; nil where it is no transaction of several steps.
    fileprivate var lockedSlots: [Slot]? {
        switch self {
        case .takeOver(let slots, _): slots
        case .release(let slot, _, _): [slot]
        case .poll, .beat, .flushed, .condemn, .acquit, .readLeases: nil
        }
    }

    fileprivate var writes: Bool {
        switch self {
        case .poll, .readLeases: false
        case .beat, .flushed, .condemn, .acquit, .takeOver, .release: true
        }
    }
}
