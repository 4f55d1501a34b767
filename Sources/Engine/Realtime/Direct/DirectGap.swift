import FluxCore

/// The entries of a DM that were committed before a user's owner began, and that a relay of the former owner has not shown.
///
/// Each event carries a digest of the user's stored state, which shows what a session has seen. The new owner sends the
/// missing events first. It also reads the receipts of the last two minutes from Postgres, and after 15 s asks for
/// presences again.
package struct DirectGap: Equatable, Sendable {
    /// The last entry that the relay has shown; of sequence 0 if none.
    package let shown: ChannelHead
    /// The entry after which the new owner's stream continues.
    let inherited: ChannelHead
    /// Whether the user had closed the DM, and a missed message has opened it.
    var reopens = false

    package init(shown: ChannelHead, inherited: ChannelHead, reopens: Bool = false) {
        self.shown = shown
        self.inherited = inherited
        self.reopens = reopens
    }

    /// Builds the relay's correction from the DM's answer.
    /// - Returns: nil if the answer does not fill the gap, if the relay has shown something that was never committed,
    ///   or if a missed event is of a later epoch than the inherited entry.
    package func correction(from answer: DirectCorrection, for user: UserState) -> ChannelCorrection? {
        guard !answer.isTruncated, answer.standsUpTo ?? shown.sequence >= shown.sequence,
            answer.head.lastSequence >= inherited.sequence
        else { return nil }
        let missed = answer.missed.filter { $0.head.lastSequence <= inherited.sequence }
        // A later owner of the DM has reused the inherited number, so the stream goes on with events that do not follow these (I2).
        guard missed.allSatisfy({ $0.head.epoch <= inherited.epoch }) else { return nil }
        var events = missed.map { StreamEvent(kind: $0.kind, body: $0.body, intents: $0.kind.directIntent ?? []) }
        if reopens {
            guard let opening = missed.first(where: { $0.kind == .messageCreate })?.opening else { return nil }
            events.insert(
                StreamEvent(kind: .channelCreate, body: user.markingRequest(opening, of: shown.channelID)), at: 0)
        }
        if user.isBot { events.removeAll(where: \.kind.isForPeopleOnlyInDirect) }
        return ChannelCorrection(channelID: shown.channelID, standsUpTo: shown.sequence, missed: events)
    }
}
