import FluxCluster
import FluxCore
import FluxStore

/// Writes one channel's log: numbers each change, hands it to the lane, publishes it at once, and answers when it is durable (I3).
/// What was published and fails is retracted (I5). Its caller has checked that the change is allowed.
///
/// Confined to the channel's loop. `ChannelActor` and the simulator both run it, each with its own host.
package final class ChannelWriter<Host: ChannelHost> {
    /// Gets the message when it is durable; or an `APIError`, or `SlotLoss` where the new owner has to be asked.
    package typealias Answer = (Result<Message, any Error>) -> Void

    package let host: Host
    package var state: ChannelState
    /// Messages that operations work on.
    package var active: [MessageID: ActiveMessage] = [:]
    /// Whether the slot was lost, which the lane is the first to hear, or the channel was deactivated. Its last changes may then never
    /// have been stored: the caller takes no more commands, nor answers repeats, from this state (I3).
    package private(set) var isOver = false { didSet { if isOver { resumeCorrectionWaiters() } } }
    /// Who waits for a new message's outcome: its sender, and repeats of its nonce.
    private var unsettledCreates: [MessageID: [Answer]] = [:]
    private var firstMentions = FirstMentions()
    /// Whom the new messages concerned that failed, until their retractions are published.
    var failedCreates: [MessageID: Mentioned] = [:]
    /// Whether the oldest correction waits: for what it shows to be read, or for room in the lane.
    var correctionsWait = false
    /// Who waits until no correction is queued any more.
    var correctionWaiters: [() -> Void] = []

    package init(_ state: ChannelState, host: Host) {
        self.state = state
        self.host = host
    }

    /// The owner steps down. Readers go on, and senders ask the next owner.
    package func deactivate() {
        isOver = true
        for resume in state.abandonWaiters() { resume() }
        let waiting = unsettledCreates.sorted { $0.key < $1.key }
        unsettledCreates = [:]
        for answer in waiting.flatMap(\.value) { answer(.failure(SlotLoss.inFlight)) }
    }

    // MARK: New messages

    /// Answers a repeated nonce or idempotency key with the first message, as soon as that is final (I4).
    /// - Parameter now: milliseconds since 1970.
    /// - Returns: false, without effect, if the key is new.
    package func answerRepeat(of key: NonceTable.Key, at now: Int64, _ answer: @escaping Answer) -> Bool {
        guard let earlier = state.nonces.message(of: key, at: now) else { return false }
        if unsettledCreates[earlier] != nil {
            unsettledCreates[earlier]?.append(answer)
        } else if let message = state.tail[earlier] {
            answer(.success(message))
        } else {
            // A message that was deleted since still answers for its nonce, without its content.
            host.read(earlier) { answer($0.map { .success($0) } ?? .failure(APIError.serviceUnavailable)) }
        }
        return true
    }

    /// Gives a new message its number, hands it to the lane and publishes it. The broadcast does not wait for the commit.
    /// - Parameter makeBody: encodes the MESSAGE_CREATE, once the lane has taken the message.
    package func create(
        _ unnumbered: Message, nonce: NonceTable.Key?, key: NonceTable.Key?, scheduled: ScheduledMessage.Attempt? = nil,
        answers: [Answer], makeBody: (Message) -> [UInt8]
    ) throws(CommitRefusal) {
        var numbered = unnumbered
        numbered.seq = state.takeSequence()
        let message = numbered
        var row = MessageRow(message, idempotencyKey: key?.idempotencyKey)
        row.scheduled = scheduled
        let movesMark = host.movesMark(message)
        row.movesMark = movesMark
        try commit(.createMessage(row), sequence: message.seq) { writer, result in
            writer.finishCreate(message, nonce: nonce, key: key, movesMark: movesMark, result)
        }
        unsettledCreates[message.id] = answers
        state.created(message, nonce: nonce, key: key)
        publish(.messageCreate, makeBody(message), message.seq, about: message.id, mentioned: Mentioned(message))
    }

    private func finishCreate(
        _ message: Message, nonce: NonceTable.Key?, key: NonceTable.Key?, movesMark: Bool, _ result: LaneOutcome.Result
    ) {
        let answers = unsettledCreates.removeValue(forKey: message.id) ?? []
        switch result {
        case .committed:
            if state.createSettled(message, nonce: nonce, key: key, isDurable: true) { retract() }
            host.committed(message, movesMark: movesMark)
            for answer in answers { answer(.success(message)) }
        case .refused, .withdrawn:
            failedCreates[message.id] = Mentioned(message)
            if state.createSettled(message, nonce: nonce, key: key, isDurable: false) { retract() }
            if !answers.isEmpty { host.failed(message) }
            let error: APIError = if case .refused = result { .refusedByDatabase } else { .notCommitted }
            for answer in answers { answer(.failure(error)) }
        case .lost:
            // The batch may have been committed by the time that the lease was taken: the new owner knows.
            for answer in answers { answer(.failure(SlotLoss.inFlight)) }
        }
    }

    // MARK: Other changes

    /// Numbers, commits and publishes one logged change.
    /// - Parameters:
    ///   - makeChange: what is stored, given its log entry.
    ///   - messages: the messages that are changed. If the change fails, everybody is shown what stands of them.
    ///   - reactions: the reactions that are added or removed; the same holds for them.
    ///   - shown: brings `active` up to date, once the lane has taken the change.
    ///   - finished: gets the outcome.
    package func record(
        _ kind: EventKind, about messageID: MessageID?, makeBody: Host.MakeBody, makeChange: (LogEntry) -> Change,
        messages: [MessageTransition], reactions: [ReactionChange], shown: () -> Void,
        finished: @escaping (LaneOutcome.Result) -> Void
    ) throws(CommitRefusal) {
        let entry = nextEntry(kind, about: messageID, makeBody)
        let sequence = entry.seq
        try commit(makeChange(entry), sequence: sequence) { writer, result in
            // The next owner decides the outcome of a lost change.
            if result != .lost { writer.settle(messages, reactions, by: sequence, isDurable: result == .committed) }
            finished(result)
        }
        var deleted: [Message] = []
        for transition in messages {
            // It may have waited for room, and another change have come before it.
            let former = active[transition.former.id]?.message ?? transition.former
            if let message = transition.message {
                state.edited(message, from: former, by: sequence)
                firstMentions.note(former, editedTo: message)
            } else {
                state.deleted([former], by: sequence)
                deleted.append(former)
            }
        }
        for change in reactions { state.reacted(change, by: sequence) }
        if kind != .messageUpdate {
            let member = reactions.first(where: \.isAdded).map { (id: $0.userID, body: host.member($0.userID)) }
            state.cache.published(
                CachedEvent(seq: sequence, epoch: entry.epoch, kind: kind, body: entry.payload, member: member))
        }
        shown()
        publish(
            kind, entry.payload, sequence, about: messageID,
            mentioned: deleted.isEmpty ? nil : firstMentions.union(of: deleted))
    }

    private func settle(
        _ messages: [MessageTransition], _ reactions: [ReactionChange], by sequence: SequenceNumber, isDurable: Bool
    ) {
        state.cache.forget(Set(messages.map(\.former.id)))
        for id in Set(reactions.map(\.messageID)) { state.cache.forgetReactions(of: id) }
        for change in messages {
            if state.changeSettled(change.former.id, by: sequence, as: change.message, isDurable: isDurable) {
                retract()
            }
        }
        for change in reactions {
            if state.reactionSettled(change, by: sequence, isDurable: isDurable) { retract() }
        }
    }

    /// The body of a MESSAGE_REACTION_ADD or MESSAGE_REACTION_REMOVE.
    func reactionBody(_ change: ReactionChange, sequence: SequenceNumber) -> [UInt8] {
        let message = active[change.messageID]?.message ?? state.tail[change.messageID]
        return host.reactionBody(change, authorID: message?.authorID, sequence: sequence)
    }

    // MARK: The log

    /// Takes the next number. The entry must go to `commit`.
    func nextEntry(_ kind: EventKind, about messageID: MessageID?, _ makeBody: Host.MakeBody) -> LogEntry {
        let sequence = state.takeSequence()
        let payload = makeBody(sequence)
        return LogEntry(
            channelID: state.id, seq: sequence, epoch: state.epoch, kind: kind, messageID: messageID, payload: payload)
    }

    /// Hands a change with its number to the lane. `finished` gets its outcome after `state` and before the readers that wait.
    /// - Throws: if the lane does not take it; the number is free again then and nobody saw anything.
    func commit(
        _ change: Change, sequence: SequenceNumber, finished: @escaping (ChannelWriter, LaneOutcome.Result) -> Void
    ) throws(CommitRefusal) {
        do throws(StoreError) {
            try host.commit(change, epoch: state.epoch) { [weak self] result in
                guard let self else { return }
                if result == .lost { isOver = true } else { host.settled(sequence, in: state.id) }
                let ready = state.settled(sequence, isDurable: result == .committed)
                finished(self, result)
                for resume in ready { resume() }
            }
        } catch {
            state.returnSequence(sequence)
            if case .overloaded = error { throw .laneIsFull }
            throw .laneIsClosed
        }
    }

    func publish(
        _ kind: EventKind, _ body: [UInt8], _ sequence: SequenceNumber, about messageID: MessageID?,
        mentioned: Mentioned?
    ) {
        let head = ChannelHead(channelID: state.id, sequence: sequence, epoch: state.epoch)
        host.publish(kind, body: body, head, about: messageID, mentioned: mentioned, lastMessageID: state.lastMessageID)
    }
}

/// Why the lane does not take a change.
package enum CommitRefusal: Error {
    /// It is at a bound; there will be room.
    case laneIsFull
    /// It takes nothing more.
    case laneIsClosed
}

/// A message before and after a change.
package struct MessageTransition {
    let former: Message
    /// Nil: it is deleted.
    let message: Message?

    package init(former: Message, message: Message?) {
        self.former = former
        self.message = message
    }
}
