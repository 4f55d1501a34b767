import FluxCore
import OrderedCollections

/// A batch as statements: as few as possible, with rows as arrays, in an order that has the effect of the mutations one
/// after the other.
///
/// Only the order within a slot matters. Set-based changes (messages, reactions, log) and control statements alternate in
/// stages; a mutation joins the earliest stage of its sort that is not before the last one of its slot. A batch without
/// control statements is one stage, however many slots it has. Coalesced values come last: they depend on nothing.
struct BatchPlan {
    /// One statement and the positions in the batch of the mutations it was made of.
    struct Step {
        var statement: Statement
        var mutations: [Int]
    }

    private(set) var steps: [Step] = []

    init(_ mutations: [Mutation]) {
        var stages: [Stage] = []
        var stageOfSlot: [Slot: Int] = [:]
        var counters: OrderedDictionary<String, [Step]> = [:]
        var sent: [(id: MessageID, channelID: ChannelID, userID: UserID)] = []
        var sending: [Int] = []
        for (position, mutation) in mutations.enumerated() {
            if case .counter(_, let statement) = mutation.change {
                counters[statement.query.name, default: []].append(Step(statement: statement, mutations: [position]))
                continue
            }
            if case .createMessage(let row) = mutation.change, row.movesMark {
                sent.append((row.message.id, row.message.channelID, row.message.authorID))
                sending.append(position)
            }
            let reached = stageOfSlot[mutation.slot] ?? 0
            // Even stages are of sets, odd ones of control statements.
            let stage = mutation.change.isControl == (reached % 2 == 1) ? reached : reached + 1
            stageOfSlot[mutation.slot] = stage
            while stages.count <= stage { stages.append(Stage()) }
            stages[stage].add(mutation.change, at: position)
        }
        if !sent.isEmpty {
            let marks = Statement.setReadStates(sent: sent)
            counters[marks.query.name, default: []].append(Step(statement: marks, mutations: sending))
        }
        for stage in stages { steps += stage.steps }
        for singles in counters.values {
            let joined = Statement(joining: singles.map(\.statement))
            steps += joined.map { [Step(statement: $0, mutations: singles.flatMap(\.mutations))] } ?? singles
        }
    }
}

extension BatchPlan {
    /// Changes whose order among each other is kept by the order of their sorts (`LaneStatements`), or control statements.
    private struct Stage {
        private var created: [MessageRow] = []
        private var updated: [MessageRow] = []
        private var deleted: [MessageDeletion] = []
        private var reactions = ReactionFold()
        private var log: [LoggedEntry] = []
        private var control: [Step] = []
        private var keeping: [Step] = []
        private var creating: [Int] = []
        private var updating: [Int] = []
        private var deleting: [Int] = []
        private var reacting: [Int] = []
        private var logging: [Int] = []

        mutating func add(_ change: Change, at position: Int) {
            switch change {
            case .createMessage(let row):
                created.append(row)
                creating.append(position)
                if let attempt = row.scheduled {
                    control.append(Step(statement: .finish(attempt), mutations: [position]))
                }
            case .updateMessage(let row, let entry):
                updated.append(row)
                updating.append(position)
                append(LoggedEntry(entry), at: position)
            case .deleteMessages(let ids, let channelID, let entry):
                for id in ids {
                    deleted.append(MessageDeletion(channelID: channelID, messageID: id, seq: entry.seq))
                    if entry.kept?.contains(id) != true {
                        reactions.clear(channelID: channelID, messageID: id, emoji: nil)
                    }
                }
                keeping += entry.kept?.statements.map { Step(statement: $0, mutations: [position]) } ?? []
                deleting.append(position)
                control += entry.arrival.map { Step(statement: $0, mutations: [position]) }
                if let audit = entry.audit {
                    control.append(Step(statement: .insertAuditEntry(audit), mutations: [position]))
                }
                reacting.append(position)
                append(LoggedEntry(entry), at: position)
            case .reaction(let reaction, let entry):
                reactions.apply(reaction, seq: entry.seq)
                reacting.append(position)
                append(LoggedEntry(entry), at: position)
            case .clearReactions(let channelID, let messageID, let emoji, let entry):
                reactions.clear(channelID: channelID, messageID: messageID, emoji: emoji)
                reacting.append(position)
                append(LoggedEntry(entry), at: position)
            case .logOnly(let entry, _):
                append(LoggedEntry(entry), at: position)
            case .void(let channelID, let seq, let epoch, let subject):
                append(LoggedEntry(voidIn: channelID, seq: seq, epoch: epoch, about: subject), at: position)
            case .statements(let statements):
                control += statements.map { Step(statement: $0, mutations: [position]) }
            case .counter(_, let statement):
                control.append(Step(statement: statement, mutations: [position]))
            }
        }

        private mutating func append(_ entry: LoggedEntry, at position: Int) {
            log.append(entry)
            logging.append(position)
        }

        var steps: [Step] {
            var steps: [Step] = []
            func add(_ statement: @autoclosure () -> Statement, unless isEmpty: Bool, _ mutations: [Int]) {
                if !isEmpty { steps.append(Step(statement: statement(), mutations: mutations)) }
            }
            // A statement that spans many partitions would be planned as a scan of them all.
            func add<Item>(
                _ statement: ([Item]) -> Statement, _ items: [Item], by id: (Item) -> MessageID, _ mutations: [Int]
            ) {
                guard !items.isEmpty else { return }
                for (_, group) in Dictionary(grouping: items, by: { MessageSpans.period(of: id($0)) }).sorted(by: {
                    $0.key < $1.key
                }) {
                    steps.append(Step(statement: statement(group), mutations: mutations))
                }
            }
            add(LaneStatements.insertNewMessages(created), unless: created.isEmpty, creating)
            add(LaneStatements.updateMessages, updated, by: \.message.id, updating)
            steps += keeping
            add(LaneStatements.deleteMessages, deleted, by: \.messageID, deleting)
            add(LaneStatements.clearReactions, reactions.clears, by: \.messageID, reacting)
            add(LaneStatements.removeReactions, reactions.removals, by: \.messageID, reacting)
            let additions = reactions.additions
            add(LaneStatements.addReactions(additions), unless: additions.isEmpty, reacting)
            add(LaneStatements.appendLog(log), unless: log.isEmpty, logging)
            return steps + control
        }
    }
}

extension Change {
    /// Whether the change is control statements, which cannot be merged with others.
    fileprivate var isControl: Bool {
        if case .statements = self { true } else { false }
    }
}
