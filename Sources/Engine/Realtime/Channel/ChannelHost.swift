import FluxCore
import FluxStore

/// What a `ChannelWriter` needs of its node: `ChannelActorHost` in production, a node on virtual time in the simulator.
///
/// Everything, completions included, runs on the channel's loop.
package protocol ChannelHost {
    /// Makes an event's `d`, given its seq.
    typealias MakeBody = (SequenceNumber) -> [UInt8]

    /// Hands a change to the lane. `completion` is called later, with its outcome.
    func commit(_ change: Change, epoch: Epoch, _ completion: @escaping (LaneOutcome.Result) -> Void) throws(StoreError)
    /// Calls back when the lane may have room again, however long that takes.
    func whenLaneHasRoom(_ retry: @escaping () -> Void)
    func schedule(in milliseconds: Int64, _ work: @escaping () -> Void)

    /// Sends an entry of the log to everyone who listens.
    /// - Parameters:
    ///   - mentioned: as in `StreamEvent`.
    ///   - lastMessageID: of the newest message then.
    func publish(
        _ kind: EventKind, body: [UInt8], _ head: ChannelHead, about id: MessageID?, mentioned: Mentioned?,
        lastMessageID: MessageID?)
    /// Whether a new message moves its author's read mark. It is asked before the commit, during which the author may be removed (I12).
    func movesMark(_ message: Message) -> Bool
    /// A logged change is durable, or never will be.
    func settled(_ sequence: SequenceNumber, in id: ChannelID)
    /// A new message is durable.
    func committed(_ message: Message, movesMark: Bool)
    /// A message that somebody sent will never be durable.
    func failed(_ message: Message)

    /// Reads a stored message, deleted or not; nil if it cannot be read.
    func read(_ id: MessageID, _ completion: @escaping (Message?) -> Void)

    /// The encoded member that a reaction's event shows now; nil if it shows none.
    func member(_ id: UserID) -> [UInt8]?
    /// The body of a MESSAGE_DELETE.
    func deleteBody(_ id: MessageID, sequence: SequenceNumber) -> [UInt8]
    /// The body of a MESSAGE_REACTION_ADD or MESSAGE_REACTION_REMOVE. - Parameter authorID: of the message, if it is in memory.
    func reactionBody(_ change: ReactionChange, authorID: UserID?, sequence: SequenceNumber) -> [UInt8]
    /// Reads what else stands in the body of a MESSAGE_UPDATE; nil if that cannot be read now.
    func loadUpdateBody(of message: Message, _ completion: @escaping (MakeBody?) -> Void)
}
