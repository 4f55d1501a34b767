import FluxCore
import FluxStore

/// How the changes of one plan are made durable.
package struct UserWrites: Sendable {
    /// All or nothing, in this order; may be empty.
    package var statements: [Statement] = []
    /// An ack's marks, which come without `statements`.
    package var marks: Change?
    /// The lane may leave one out when a later one follows within a second.
    var receipts: [Change] = []
}

extension Change {
    /// As a counter, it shares one statement with all marks of its batch. Its key is new, so it does not wait for an earlier write.
    static func marks(_ statement: Statement, of userID: UserID, number: UInt64) -> Change {
        .counter(CounterKey(kind: 1, userID, Snowflake(number)), statement)
    }
}

extension UserState {
    /// The writes of the changes of one plan.
    package func writes(for changes: [UserChange], at now: Timestamp) -> UserWrites {
        var (writes, marks) = (UserWrites(), [Statement]())
        for change in changes {
            switch change {
            case .relationship(let side, _): writes.statements.append(.setRelationship(side))
            case .noticeSent(let entry): writes.statements.append(.insertOutbox(entry))
            case .noticeTaken(let id): writes.statements.append(.takeFromOutbox(id))
            case .read(let mark): marks.append(statement(for: mark, at: now))
            case .receipt(let receipt, _):
                writes.receipts.append(.counter(CounterKey(kind: 2, userID, receipt.channelID), .setReceipt(receipt)))
            case .settings(let settings, let patch):
                writes.statements.append(.setSettings(settings.json.encoded(), userID: userID))
                var reader = BodyReader(.object(patch))
                if reader.has(Keyword.key) {
                    writes.statements.append(.setKeywords(Keyword.list(&reader), of: userID, at: now))
                }
            case .receiptsWithdrawn(let channelIDs):
                writes.statements.append(.deleteReceipts(of: userID, in: channelIDs))
            case .entry(let table, let id, let value):
                writes.statements.append(table.setting(id, to: value, of: userID))
            }
        }
        writes.marks = Statement(joining: marks).map { .marks($0, of: userID, number: UInt64(markVersion)) }
        return writes
    }

    private func statement(for mark: ReadMark, at now: Timestamp) -> Statement {
        .setReadState(
            ReadState(
                userID: userID, channelID: mark.channelID, lastMessageID: mark.lastMessageID,
                mentionCount: mark.markedCount, updatedAt: now),
            version: mark.version, rewoundAt: mark.rewoundAt)
    }
}
