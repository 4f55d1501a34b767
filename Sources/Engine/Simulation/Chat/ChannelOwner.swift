import FluxCluster
import FluxCore
import FluxRealtime
import FluxStore

/// A channel at its owner: stands in for `ChannelActor`'s checks and reads, around production's `ChannelWriter`.
final class ChannelOwner {
    /// The outcome of a write.
    enum Answer {
        /// Durable: the message, and the number of the entry.
        case done(MessageID, SequenceNumber)
        /// Refused for good.
        case refused
        /// Not now; the sender may try again under the same nonce.
        case notCommitted
        /// The slot was lost in the middle: the next owner knows.
        case slotLost

        init(_ result: Result<Message, any Error>) {
            switch result {
            case .success(let message): self = .done(message.id, message.seq)
            case .failure(is SlotLoss): self = .slotLost
            case .failure(let error): self = error as? APIError == .refusedByDatabase ? .refused : .notCommitted
            }
        }

        /// Whether the write has failed, so that later ones go on without it.
        var isFailure: Bool {
            switch self {
            case .refused, .notCommitted: true
            case .done, .slotLost: false
            }
        }
    }

    typealias Respond = (Answer) -> Void

    let id: ChannelID
    let home: any ChannelHome
    let writer: ChannelWriter<SimulatedChannelHost>
    private var isActive = true
    var isFillingCache = false

    init(_ id: ChannelID, home: any ChannelHome, _ stored: MessageDatabase.Activation) {
        self.id = id
        self.home = home
        let bug = home.node.world.bug
        var nonces = NonceTable()
        if bug != .nonceForgotten {
            for nonce in stored.nonces { nonces.record(nonce.key, messageID: nonce.message) }
        }
        var state = ChannelState(
            id: id, guildID: home.guildID, epoch: home.epoch,
            lastSequence: bug == .sequenceRestarts ? 0 : stored.lastSequence, lastMessageID: stored.lastMessageID,
            tail: MessageTail(
                messages: stored.tail, reacted: stored.reacted, hasOlder: stored.tail.count >= MessageTail.capacity),
            nonces: nonces, lastPinAt: nil)
        state.enqueueInherited(
            bug == .reactionVoidsForgotten ? stored.corrections.filter(\.isOfMessage) : stored.corrections)
        writer = ChannelWriter(state, host: SimulatedChannelHost(id: id, home: home))
        writer.publishCorrections()
    }

    var node: ChatNode { home.node }
    var world: ChatWorld { home.node.world }
    var state: ChannelState { _read { yield writer.state } }
    /// The seq that the next change gets.
    var nextSequence: SequenceNumber { state.lastSequence + 1 }
    var hasUnsettled: Bool { state.hasUnsettled || !state.queuedCorrections.isEmpty }

    func deactivate() {
        isActive = false
        writer.deactivate()
    }

    // MARK: Writes

    /// Decides on a send with a nonce.
    func send(_ nonce: NonceTable.Key, _ respond: @escaping Respond) {
        home.admit(nonce.authorID) { [self] in send(nonce, isAdmitted: $0, respond) }
    }

    private func send(_ nonce: NonceTable.Key, isAdmitted: Bool?, _ respond: @escaping Respond) {
        guard !writer.isOver else { return respond(.slotLost) }
        guard let isAdmitted else { return respond(.notCommitted) }
        guard isAdmitted, home.permits(.sendMessages, to: nonce.authorID, in: self.id) else { return respond(.refused) }
        let now = world.wallClock(of: node.id)
        let answer = { respond(Answer($0)) }
        if writer.answerRepeat(of: nonce, at: now, answer) { return }
        guard writer.state.timeUntilRoomForNonce(at: now) == nil,
            let id = node.minter.mint(atMilliseconds: now, above: state.lastMessageID)
        else { return respond(.notCommitted) }
        let number = writer.host.note(.create, id, nextSequence)
        noteWrite(number, by: nonce.authorID)
        var message = Message(
            id: id, channelID: self.id, guildID: state.guildID, authorID: nonce.authorID, content: String(number),
            nonce: .string(nonce.nonce), seq: 0, epoch: state.epoch)
        world.chooseMentions(of: &message, number)
        let isEarly = world.bug == .acknowledgedBeforeCommit
        do {
            try writer.create(message, nonce: nonce, key: nil, answers: isEarly ? [] : [answer]) { _ in
                Ledger.body(number)
            }
            if isEarly { respond(.done(id, state.lastSequence)) }
        } catch {
            world.ledger.texts[number] = nil
            respond(.notCommitted)
        }
    }

    /// Changes or deletes a message, which is the user's own.
    func change(_ message: MessageID, _ kind: Ledger.Decision.Kind, by userID: UserID, _ respond: @escaping Respond) {
        guard !writer.isOver else { return respond(.slotLost) }
        guard home.permits([], to: userID, in: id), let stored = state.tail[message] else { return respond(.refused) }
        let number = writer.host.note(kind, message, nextSequence)
        noteWrite(number, by: userID)
        var edited = stored
        edited.content = String(number)
        edited.editedAt = node.timestamp
        if kind == .update { world.chooseMentions(of: &edited, number) }
        let changed = kind == .update ? edited : nil
        record(
            kind == .update ? .messageUpdate : .messageDelete, about: message, number,
            makeChange: {
                kind == .update ? .updateMessage(MessageRow(edited), $0) : .deleteMessages([message], id, $0)
            },
            messages: [MessageTransition(former: stored, message: changed)],
            shown: {
                if let changed {
                    writer.active[message]?.message = changed
                } else {
                    writer.active[message]?.markDeleted()
                }
            }, respond)
    }

    /// Carries out the decision with this number. The answer is lost if the channel is deactivated first.
    func record(
        _ kind: EventKind, about message: MessageID, _ number: Int, makeChange: (LogEntry) -> Change,
        messages: [MessageTransition] = [], reactions: [ReactionChange] = [], shown: () -> Void,
        _ respond: @escaping Respond
    ) {
        let sequence = nextSequence
        do {
            try writer.record(
                kind, about: message, makeBody: { _ in Ledger.body(number) }, makeChange: makeChange,
                messages: messages,
                reactions: reactions, shown: shown,
                finished: { [self] result in
                    if isActive { respond(result == .committed ? .done(message, sequence) : .notCommitted) }
                })
        } catch {
            respond(.notCommitted)
        }
    }

    // MARK: Reads

    private func whenSettled(_ resume: @escaping () -> Void) {
        writer.whenCorrected { [unowned writer] in writer.state.whenSettled(resume) }
    }

    /// Returns the events after an entry that a client holds; read when all that is live is final.
    func events(
        after sequence: SequenceNumber, epoch: Epoch?, limit: Int, for userID: UserID,
        _ respond: @escaping (ChannelEventPage?) -> Void
    ) {
        read(for: userID, { [id] in $0.events(of: id, after: sequence, epoch: epoch, limit: limit) }, respond)
    }

    /// The same, whoever asks.
    func events(
        after sequence: SequenceNumber, epoch: Epoch?, limit: Int, _ respond: @escaping (ChannelEventPage?) -> Void
    ) {
        whenSettled { [unowned self] in
            world.read(for: node, { [id] in $0.events(of: id, after: sequence, epoch: epoch, limit: limit) }, respond)
        }
    }

    /// Reads what somebody may read when all that is live is final; nil if they may not, or it cannot be had now: the slot is
    /// another owner's.
    func read<Value>(
        for userID: UserID, _ question: @escaping (MessageDatabase) -> Value, _ respond: @escaping (Value?) -> Void
    ) {
        guard home.permits(.readMessageHistory, to: userID, in: id) else { return respond(nil) }
        fillCache()
        let isLeased = node.readsUnderLease(home.slot, state.epoch)
        let hadSuccessor = !isLeased && world.isOver(state.epoch, of: id)
        whenSettled { [unowned self] in
            world.read(for: node) { [self] in
                let lease =
                    isLeased || world.bug == .readWithoutLease ? nil : world.cluster.database.lease(of: home.slot)
                return (value: question($0), epoch: max($0.log(of: id).head.epoch, lease?.epoch ?? 0))
            } _: { [self] stored in
                guard let stored, stored.epoch <= state.epoch, home.permits(.readMessageHistory, to: userID, in: id)
                else { return respond(nil) }
                // A client notices only if the successor's first commit is in flight just now, which few seeds bring about.
                if hadSuccessor {
                    world.auditor.violate(world.now, "I6: a former owner of channel \(id) serves a read")
                }
                respond(stored.value)
            }
        }
    }

    /// A member's change was decided.
    func noteWrite(_ number: Int, by userID: UserID) {
        if world.access.taken(id, from: userID) != nil { world.ledger.afterTaking.insert(number) }
    }
}

extension PendingChanges.Correction {
    /// Whether it is about a message itself.
    fileprivate var isOfMessage: Bool { if case .reaction = self { false } else { true } }
}
