import FluxCluster
import FluxCore
import FluxRealtime

extension ChatClient {
    /// The client's view of one channel.
    final class View {
        /// The last entry that it has seen.
        @exclusivity(unchecked) var head: (sequence: SequenceNumber, epoch: Epoch) = (0, 0)
        /// Where its knowledge begins; nil before the first session.
        var base: (sequence: SequenceNumber, epoch: Epoch)?
        /// Where what it has applied begins: with this it was taken up.
        var start: (sequence: SequenceNumber, epoch: Epoch) = (0, 0)
        /// The messages and reactions that the client shows.
        @exclusivity(unchecked) var messages = ShownMessages()
        @exclusivity(unchecked) var reactions = ShownReactions()
        /// The applied changes, kept so that the client can roll back.
        @exclusivity(unchecked) var applied: [Applied] = []
        /// How far the channel itself has told what happened: the session's stream may be behind that.
        @exclusivity(unchecked) var asked: (sequence: SequenceNumber, epoch: Epoch) = (0, 0)
        /// Events that wait until the channel has been asked what happened meanwhile.
        @exclusivity(unchecked) var waiting: [StreamEvent]?
        /// Grows when the channel enters or leaves the watched ones. An answer from before that would leave a gap.
        private(set) var generation = 0

        func abandonRequests() {
            generation += 1
            waiting = nil
        }

        /// Whether the channel itself has told what became of an event: also of one that a former owner decided and could not commit.
        func hasBeenTold(_ head: ChannelHead) -> Bool { (head.epoch, head.sequence) <= (asked.epoch, asked.sequence) }
    }

    /// One entry that was applied.
    struct Applied {
        let sequence: SequenceNumber
        let epoch: Epoch
        /// The decision that was applied.
        let decision: Int
        /// Where its message stands in the ledger.
        let place: Int
        /// The previous state of the message or reaction.
        let before: Int?
    }
}
