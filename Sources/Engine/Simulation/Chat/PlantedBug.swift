/// A mistake that a world makes on purpose, so that it can be seen that its checks find it. Nothing of it is in production code.
public enum PlantedBug: String, CaseIterable, Sendable {
    /// Postgres commits a batch whatever its generation.
    case noFencing
    /// A send is answered as soon as it is decided.
    case acknowledgedBeforeCommit
    /// A new owner begins a channel's numbers anew.
    case sequenceRestarts
    /// A send leaves though earlier ones to the same channel wait for an answer of another owner.
    case sendsOvertake
    /// A node takes sends that were meant for its former process and epoch, behind others that were lost with these.
    case sendsOutliveOwner
    /// An owner answers reads without checking its lease.
    case readWithoutLease
    /// A node serves the slots that it has taken over at once.
    case takeOverWithoutWait
    /// A read lease goes by a clock that stands still while the machine is suspended.
    case leaseOutlastsSuspension
    /// The read cache takes what was loaded before a message changed.
    case outdatedFillCached
    /// A new owner does not load the nonces.
    case nonceForgotten
    /// A new owner tells relays that all they have shown stands.
    case noRetraction
    /// A new owner does not look for reactions that were shown in vain.
    case reactionVoidsForgotten
    /// A resumed session sends what was missed as new, too.
    case deliveredTwiceAfterResume
    /// A session takes its snapshot before it is registered.
    case snapshotBeforeRegistering
    /// A request to take something from a member is answered before the relays have applied it.
    case accessTakenBeforeConfirmation
    /// A relay passes on what comes from an owner whose lease has run out.
    case deliveryWithoutLease
    /// A DM's owner caches who may write there, and is told of a loss of access only once.
    case admissionCached
    /// A user's owner takes out of the outbox what others have told, and does nothing about it.
    case outboxForgotten
    /// A user's owner looks into the outbox only when it is told that something waits there.
    case outboxUnswept
    /// A user's owner shows what follows a gap in a conversation without asking for what is missing.
    case conversationGapIgnored
    /// A user's owner does not take back what it has shown of a conversation and was never committed.
    case conversationNotRetracted
    /// A user's new owner lets every relay go on, whatever it has shown.
    case staleUserViewKept
    /// A user's new owner fills a relay's gap in a DM up to an entry that was never committed.
    case gapFilledAcrossEpochs
    /// A session is sent to another node before it has seen all that this one will not be told.
    case frozenTooEarly
    /// A RESUME is refused for good if its session has left a loop and is on its way back there.
    case returningSessionRefused
    /// A session's unsettled copy overwrites the entry in the node's directory, and removes it when it is dropped.
    case droppedCopyHidesSession
    /// A relay does not name to a new owner the sessions that are between two loops.
    case movingSessionUnlisted
    /// All guilds wait in one line and share one allowance of sends.
    case guildsShareQueue
    /// Reads wait for their turn however long it takes.
    case readsNeverShed
    /// Verdicts count whether or not their voters live.
    case votesOfTheDead
    /// A session that has moved does not get back what it watched.
    case watchListLostInMove
    /// A recount of mentions is taken although Postgres has not reached the event that caused it.
    case recountBeforeCommit
    /// A MESSAGE_ACK goes straight to the client, so its node does not announce the next message.
    case acksBypassRouter
    /// A user's new owner does not send a relay the acks that it has missed.
    case missedAcksNotSent
    /// A node takes a new server to have all of its commits.
    case lostCommitsUnnoticed
    /// A node stays on an old primary although a peer has told it of the new one.
    case oldPrimaryKept
    /// A node takes its machine's word for the time.
    case machineClockBelieved
    /// Deletions go by the node's time instead of the purge cutoff.
    case purgedByTime
    /// A guild whose ids are ahead moves those of all others.
    case futureIDsSpread
}
