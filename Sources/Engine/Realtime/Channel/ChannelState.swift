import DequeModule
import FluxCore
import FluxStore

/// The state that a channel's owner decides from: its numbers, its newest messages, its nonces, and what is not final yet.
///
/// A value without I/O. Guarantees I2 within its epoch: seqs are dense, ids grow with them.
package struct ChannelState {
    package let id: ChannelID
    package let guildID: GuildID?
    /// The epoch of the slot's lease under which every change is decided.
    package let epoch: Epoch
    package private(set) var lastSequence: SequenceNumber
    package private(set) var lastMessageID: MessageID?
    package private(set) var tail: MessageTail
    package private(set) var nonces: NonceTable
    package private(set) var settlement: SettlementQueue
    /// Message changes that were shown and are not final.
    private var pending = PendingChanges()
    private var pendingReactions = PendingReactions()
    /// Corrections for changes that will not be durable, oldest first, until a lane takes them. They are bounded by the changes the lane
    /// held plus those an earlier owner left: the subjects of the voids among `Channels.voidHorizon` numbers.
    package private(set) var queuedCorrections: Deque<PendingChanges.Correction> = []
    package var lastPinAt: Timestamp?
    package var cache: ReadCache

    /// - Parameters:
    ///   - lastSequence: the last seq that is committed.
    ///   - lastMessageID: the greatest id ever given out, deleted messages included.
    package init(
        id: ChannelID, guildID: GuildID?, epoch: Epoch, lastSequence: SequenceNumber, lastMessageID: MessageID?,
        tail: MessageTail, nonces: NonceTable, lastPinAt: Timestamp?
    ) {
        self.id = id
        self.guildID = guildID
        self.epoch = epoch
        self.lastSequence = lastSequence
        self.lastMessageID = lastMessageID
        self.tail = tail
        self.nonces = nonces
        self.lastPinAt = lastPinAt
        settlement = SettlementQueue(finalSequence: lastSequence)
        cache = ReadCache(head: lastSequence)
    }

    /// Whether anything decided here may still fail.
    package var hasUnsettled: Bool { !settlement.isEmpty }

    /// The tail without the changes that may still fail (I5).
    package var finalTail: MessageTail {
        var final = tail
        let durable = pending.durable
        for (id, message) in durable where message == nil { final.remove(id) }
        for case (_, let message?) in durable { final.restore(message) }
        return final
    }

    /// Of these entries of the log, the new messages that the tail holds, and the seqs of all others.
    package func creates(among sequences: [SequenceNumber]) -> (events: [ChannelEvent], others: Set<SequenceNumber>) {
        var others = Set(sequences)
        let events = finalTail.messages.filter { others.remove($0.seq) != nil }.map {
            ChannelEvent(seq: $0.seq, epoch: $0.epoch, body: .created($0))
        }
        return (events, others)
    }

    /// Takes the number of the next change. Its fate must be told to `settled`.
    mutating func takeSequence() -> SequenceNumber {
        lastSequence += 1
        settlement.began(lastSequence)
        return lastSequence
    }

    /// Gives back the number that was taken last: the change could not be handed to its lane and nobody saw it.
    mutating func returnSequence(_ sequence: SequenceNumber) {
        precondition(sequence == lastSequence, "only the last number can be given back")
        settlement.abandonLast(sequence)
        lastSequence -= 1
    }

    /// A new message was decided and shown.
    mutating func created(_ message: Message, nonce: NonceTable.Key?, key: NonceTable.Key? = nil) {
        precondition(lastMessageID.map { $0 < message.id } ?? true, "ids of a channel grow with its seqs")
        lastMessageID = message.id
        tail.append(message)
        settlement.markNewMessage(message.id, message.seq)
        if let nonce { nonces.record(nonce, messageID: message.id, sentBy: message.createdAt.milliseconds) }
        if let key { nonces.record(key, messageID: message.id, sentBy: message.createdAt.milliseconds) }
        pending.decided(message.id, message.seq, from: nil)
    }

    /// A message was changed by the change of this number, and shown so.
    mutating func edited(_ message: Message, from former: Message, by sequence: SequenceNumber) {
        tail.replace(message)
        decided(former, sequence)
    }

    /// Messages were deleted by the change of this number, and are shown no more.
    mutating func deleted(_ messages: [Message], by sequence: SequenceNumber) {
        for message in messages {
            tail.remove(message.id)
            decided(message, sequence)
        }
    }

    private mutating func decided(_ former: Message, _ sequence: SequenceNumber) {
        pending.decided(former.id, sequence, from: former)
        // The state that was to be shown again is no longer the newest.
        queuedCorrections.removeAll { if case .state(let message) = $0 { message.id == former.id } else { false } }
    }

    /// A reaction was given or taken back by the change of this number, and shown so.
    mutating func reacted(_ change: ReactionChange, by sequence: SequenceNumber) {
        if change.isAdded { tail.markReacted(change.messageID) }
        pendingReactions.decided(change, sequence, from: !change.isAdded)
        let key = ReactionFold.Key(change)
        queuedCorrections.removeAll {
            if case .reaction(let queued) = $0 { ReactionFold.Key(queued) == key } else { false }
        }
    }

    /// The fate of a reaction, or of its being taken back, is known. - Returns: whether something else has to be shown now.
    mutating func reactionSettled(
        _ change: ReactionChange, by sequence: SequenceNumber, isDurable: Bool
    ) -> Bool {
        guard let standing = pendingReactions.settled(change, sequence, isDurable: isDurable) else { return false }
        queuedCorrections.append(.reaction(standing))
        return true
    }

    /// Nil when a message with a nonce or a key may be sent; else the milliseconds until the table of nonces has room for it.
    package mutating func timeUntilRoomForNonce(at now: Int64) -> Int64? { nonces.timeUntilRoom(at: now) }

    /// The fate of a new message is known. - Returns: whether it has to be taken back now.
    mutating func createSettled(
        _ message: Message, nonce: NonceTable.Key?, key: NonceTable.Key? = nil, isDurable: Bool
    ) -> Bool {
        if !isDurable {
            if let nonce { nonces.forget(nonce, messageID: message.id) }
            if let key { nonces.forget(key, messageID: message.id) }
        }
        return enqueue(
            pending.settled(message.id, message.seq, as: message, isDurable: isDurable, makesMessage: true))
    }

    /// The fate of another change of a message is known. - Parameter state: what it makes of the message; nil if it deletes it.
    /// - Returns: whether something else has to be shown now.
    mutating func changeSettled(
        _ id: MessageID, by sequence: SequenceNumber, as state: Message?, isDurable: Bool
    ) -> Bool {
        enqueue(pending.settled(id, sequence, as: state, isDurable: isDurable, makesMessage: false))
    }

    /// An earlier owner showed what never came to be, and could not say so any more.
    package mutating func enqueueInherited(_ corrections: [PendingChanges.Correction]) {
        queuedCorrections.append(contentsOf: corrections)
    }

    /// The fate of a correction is known. What did not become durable either is shown again, unless something newer was since.
    mutating func correctionSettled(
        _ correction: PendingChanges.Correction, by sequence: SequenceNumber, isDurable: Bool
    ) {
        if case .reaction(let change) = correction {
            _ = reactionSettled(change, by: sequence, isDurable: isDurable)
            return
        }
        let id = correction.messageID
        if isDurable || pending.contains(id) { return }
        if case .state(let message) = correction, tail[id].map({ $0 != message }) ?? false { return }
        queuedCorrections.append(correction)
    }

    private mutating func enqueue(_ correction: PendingChanges.Correction?) -> Bool {
        guard let correction else { return false }
        switch correction {
        case .deletion(let id): tail.remove(id)
        case .state(let message): tail.restore(message)
        case .reaction: break
        }
        queuedCorrections.append(correction)
        return true
    }

    /// The oldest correction that was queued is in the lane, under this number. Its fate must be told to `correctionSettled`.
    mutating func correctionPublished(by sequence: SequenceNumber) {
        settlement.markCorrection(sequence)
        guard case .reaction(let change) = queuedCorrections.removeFirst() else { return }
        pendingReactions.decided(change, sequence, from: change.isAdded)
    }

    /// A change's fate is known. - Returns: what waited for it.
    mutating func settled(_ sequence: SequenceNumber, isDurable: Bool = true) -> [() -> Void] {
        let ready = settlement.settled(sequence)
        cache.settled(sequence, isDurable: isDurable, head: settlement.finalSequence)
        return ready
    }

    package mutating func whenSettled(_ resume: @escaping () -> Void) { settlement.whenSettled(resume) }

    mutating func abandonWaiters() -> [() -> Void] { settlement.abandon() }
}

extension ChannelState {
    /// Messages up to this id are written past the actor. They are read from Postgres, and new ones get greater ids.
    mutating func yieldHistory(upTo id: MessageID) {
        tail.forget(upTo: id)
        cache.clear()
        lastMessageID = max(lastMessageID ?? id, id)
    }
}
