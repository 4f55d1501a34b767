import FluxCore
import FluxRealtime
import FluxStore

/// The simulator's host for production's `ChannelWriter`. An event's body is the number of its decision in the `Ledger`.
struct SimulatedChannelHost: ChannelHost {
    let id: ChannelID
    let home: any ChannelHome

    private var world: ChatWorld { home.node.world }

    /// Writes a decision into the ledger and returns its number.
    func note(_ kind: Ledger.Decision.Kind, _ message: MessageID, _ sequence: SequenceNumber) -> Int {
        let decision = Ledger.Decision(kind: kind, channel: id, sequence: sequence, epoch: home.epoch, message: message)
        return world.ledger.add(decision, at: world.now)
    }

    func note(_ change: ReactionChange, _ sequence: SequenceNumber) -> Int {
        let number = note(change.isAdded ? .react : .unreact, change.messageID, sequence)
        world.ledger.reactions[number] = ReactionFold.Key(change)
        return number
    }

    func commit(_ change: Change, epoch: Epoch, _ completion: @escaping (LaneOutcome.Result) -> Void) throws(StoreError)
    {
        try home.node.commit(change, slot: home.slot, epoch: epoch, completion)
    }

    func whenLaneHasRoom(_ retry: @escaping () -> Void) { schedule(in: 500, retry) }
    func schedule(in milliseconds: Int64, _ work: @escaping () -> Void) { home.node.schedule(in: milliseconds, work) }

    func publish(
        _ kind: EventKind, body: [UInt8], _ head: ChannelHead, about id: MessageID?, mentioned: Mentioned?,
        lastMessageID: MessageID?
    ) {
        home.publish(kind, body: body, head, id, mentioned: mentioned, lastMessageID: lastMessageID)
    }

    func movesMark(_ message: Message) -> Bool {
        message.guildID != nil && home.node.world.clients[ChatClient.number(of: message.authorID)].watch != nil
    }

    func settled(_ sequence: SequenceNumber, in id: ChannelID) {
        (home as? GuildOwner)?.state?.mentionChanges.settled(sequence, in: id)
    }

    func committed(_ message: Message, movesMark: Bool) {}

    func failed(_ message: Message) {}

    func read(_ message: MessageID, _ completion: @escaping (Message?) -> Void) {
        world.read(for: home.node, { $0.log(of: id).rows[message]?.message }, { completion($0 ?? nil) })
    }

    func member(_ id: UserID) -> [UInt8]? { nil }

    func deleteBody(_ id: MessageID, sequence: SequenceNumber) -> [UInt8] { Ledger.body(note(.retract, id, sequence)) }

    func reactionBody(_ change: ReactionChange, authorID: UserID?, sequence: SequenceNumber) -> [UInt8] {
        Ledger.body(note(change, sequence))
    }

    func loadUpdateBody(of message: Message, _ completion: @escaping (MakeBody?) -> Void) {
        completion { _ in Ledger.body(Int(message.content) ?? 0) }
    }
}
