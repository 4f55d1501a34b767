import FluxCommands
import FluxCore

/// What has yet to be stored and pushed of a DM's calls. A value without I/O: its owner takes `next`, and reports it as `done`.
///
/// A call's row is stored before its message, and deleted after the message has ended. So no owner's death leaves a call ongoing.
///
/// If the caller may no longer write in the DM, the call goes on without a message. The row is renewed every 30 s. A
/// new owner that finds it continues the call if somebody is still in it and the row is at most two minutes old.
/// Otherwise it ends the call at the row's time.
struct CallJournal {
    struct Ring: Equatable {
        var state: RingChange.State
        var callerID: UserID
    }

    enum Step: Equatable {
        case create(MessageCall, by: UserID)
        case push([UserID: Ring], MessageID)
        case update(MessageCall, MessageID)
        case putRow(CallRow)
        case deleteRow
    }

    private struct Entry {
        /// Nil for the call of an earlier owner.
        var authorID: UserID?
        var call = MessageCall()
        /// The row as it is stored, once the message exists.
        var row: CallRow?
        /// The call as its message has it.
        var written: MessageCall?
        var pushed: [UserID: UserID] = [:]
        var unpushed: [UserID: Ring] = [:]
    }

    /// The most calls that wait for Postgres. A further one gets its message when there is room.
    private static let limit = 8

    /// Oldest first. Only the last may be going on.
    private var entries: [Entry] = []

    var isEmpty: Bool { entries.isEmpty }
    var canBegin: Bool { ongoing == nil && entries.count < Self.limit }

    private var ongoing: Int? { entries.lastIndex { $0.call.endedAt == nil } }

    mutating func begin(by authorID: UserID) { entries.append(Entry(authorID: authorID)) }

    /// Takes up the call of an earlier owner, whose rings have ended with it.
    /// - Parameter present: those whose stored states are in the call.
    mutating func restore(_ row: CallRow, present: [UserID], lastMessageID: MessageID?, at time: Timestamp) {
        var entry = Entry(row: row)
        for (userID, callerID) in row.rings {
            entry.unpushed[userID] = Ring(state: present.contains(userID) ? .stopped : .missed, callerID: callerID)
        }
        let hasMessage = lastMessageID.map { row.messageID <= $0 } ?? false
        if present.isEmpty || !hasMessage || row.seenAt.adding(seconds: CallRow.staleSeconds) < time {
            entry.call.endedAt = row.seenAt
        }
        entry.call.add(present)
        entries = [entry]
    }

    mutating func noteParticipants(_ userIDs: [UserID]) {
        if let index = ongoing { entries[index].call.add(userIDs) }
    }

    mutating func noteDecline(by userID: UserID) {
        if let index = ongoing { entries[index].call.add(declined: [userID]) }
    }

    mutating func noteRing(_ state: RingChange.State, of userID: UserID, by callerID: UserID) {
        if let index = ongoing { entries[index].unpushed[userID] = Ring(state: state, callerID: callerID) }
    }

    mutating func end(at time: Timestamp) {
        if let index = ongoing { entries[index].call.endedAt = time }
    }

    func next(at time: Timestamp) -> Step? {
        guard let entry = entries.first else { return nil }
        guard let row = entry.row else { return entry.authorID.map { .create(entry.call, by: $0) } }
        if !entry.unpushed.isEmpty { return .push(entry.unpushed, row.messageID) }
        if entry.call != entry.written { return .update(entry.call, row.messageID) }
        if entry.call.endedAt != nil { return .deleteRow }
        guard row.rings != entry.pushed || row.seenAt.adding(seconds: CallRow.renewalSeconds) <= time else {
            return nil
        }
        return .putRow(CallRow(messageID: row.messageID, seenAt: time, rings: entry.pushed))
    }

    /// - Parameter created: the row that `create` has stored. Without one, the call gets no message.
    mutating func done(_ step: Step, created: CallRow? = nil) {
        switch step {
        case .create(let call, _):
            entries[0].row = created
            entries[0].written = call
            if created == nil { entries.removeFirst() }
        case .push(let rings, _):
            for (userID, ring) in rings {
                entries[0].pushed[userID] = ring.state == .ringing ? ring.callerID : nil
                if entries[0].unpushed[userID] == ring { entries[0].unpushed[userID] = nil }
            }
        case .update(let call, _): entries[0].written = call
        case .putRow(let row): entries[0].row = row
        case .deleteRow: entries.removeFirst()
        }
    }
}
