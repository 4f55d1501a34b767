import FluxCore

/// How a user's stream goes on at a relay that asks for it. A value without I/O.
///
/// A relay that comes from an earlier owner goes on if that one has handed the user over, or if all that it has shown is what
/// stood when this owner began, but for events of DMs that it is sent first. Else, or when it has fallen too far behind, it begins anew: its sessions are few and are told
/// so (I6).
package struct UserSuccession {
    /// How the stream goes on at one relay.
    package struct Next {
        /// The answer to the relay.
        package let continuation: RelayWelcome.Continuation
        /// The events that the relay is sent first, in order.
        package let replayed: [StreamEvent]
        /// Whether the owner before this one may have told it something in vain, or not told it, that no version shows.
        package let needsResend: Bool
    }

    /// The owner's epoch.
    package let epoch: Epoch
    /// Where this owner's part of the stream begins.
    package let start: StreamPosition
    /// Where the part of the owner before this one ended, if that one has handed the user over.
    package var inherited: StreamPosition?
    /// The version at which this owner began, in the form of `UserActor.version`.
    package var inheritedVersion: UInt64 = 0
    /// Where the logs of the user's DMs stood then.
    package var inheritedHeads: [ChannelHead] = []
    /// `UserState.ackHead` as it was then.
    package var inheritedAcks: ChannelHead?
    /// The most DMs whose missed events a relay is sent; with more it begins anew.
    static let maximumGaps = 32

    /// The last event before something was passed over that nobody listened to; nil while nothing was.
    @Boxed private var gap: StreamPosition?

    package init(epoch: Epoch, start: StreamPosition) {
        self.epoch = epoch
        self.start = start
    }

    /// Marks a gap after this event. A relay that has come no further begins anew.
    ///
    /// An owner without listeners does not fetch the events of a DM that it missed. A relay that could not reach it meanwhile would
    /// otherwise go on behind that gap (I6).
    package mutating func passedOver(after position: StreamPosition) { gap = position }

    /// The events of DMs that a relay of an earlier owner has missed. Empty if there are none, or if it has missed anything else too.
    ///
    /// A version is a sum with a term for each DM's head. So the gaps are all that differs exactly if they account for the difference.
    package func gaps(after position: StreamPosition?, _ shown: RelayView) -> [DirectGap] {
        guard let position, position != .none, position.epoch < epoch, !succeeds(position, shown) else { return [] }
        var gaps: [DirectGap] = []
        var difference = inheritedVersion &- shown.version
        for head in inheritedHeads {
            let seen = shown.heads[head.channelID] ?? .start(of: head.channelID)
            guard seen.sequence < head.sequence else { continue }
            gaps.append(DirectGap(shown: seen, inherited: head))
            difference &-= ConversationLogs.digest(head) &- ConversationLogs.digest(seen)
        }
        if let index = gaps.firstIndex(where: { StableHash.of(.openConversation, $0.shown.channelID) == difference }) {
            gaps[index].reopens = true
            difference = 0
        }
        guard difference == 0, gaps.count <= Self.maximumGaps else { return [] }
        return gaps.sorted { $0.shown.channelID < $1.shown.channelID }
    }

    /// The acks that earlier owners have stored, and that a relay has not passed on (I12).
    package func missedAcks(_ shown: RelayView, in state: UserState) -> ChannelCorrection? {
        guard let seen = shown.heads[state.userID]?.sequence, seen < inheritedAcks?.sequence ?? 0 else { return nil }
        return ChannelCorrection(channelID: state.userID, standsUpTo: seen, missed: state.acks(after: seen))
    }

    /// How the stream goes on.
    /// - Parameters:
    ///   - position: the last event that the relay passed on; nil for a new relay.
    ///   - shown: what it has shown.
    ///   - corrections: one for each of its `gaps`, or none.
    ///   - acks: its `missedAcks`.
    ///   - last: the last event given out, up to which listeners have seen `view`.
    ///   - emitted: what was given out after a position; nil if that is not held.
    package func next(
        after position: StreamPosition?, _ shown: RelayView, corrections: [ChannelCorrection] = [],
        acks: ChannelCorrection? = nil, last: StreamPosition, view: @autoclosure () -> RelayView,
        emitted: (StreamPosition) -> [StreamEvent]?
    ) -> Next {
        let begins = Next(continuation: .begins(last, view()), replayed: [], needsResend: false)
        if let gap, let position, position <= gap { return begins }
        // Not from an earlier activation in this epoch, as in `StreamSuccession`.
        if let position, position.epoch == epoch, position >= start, let missed = emitted(position) {
            return Next(continuation: .goesOn, replayed: missed, needsResend: false)
        }
        if let position, succeeds(position, shown) || !corrections.isEmpty, let since = emitted(start) {
            let view = RelayView(heads: inheritedHeads + [inheritedAcks].compactMap(\.self), version: inheritedVersion)
            return Next(
                continuation: .succeeds(start, view, corrections + [acks].compactMap(\.self)), replayed: since,
                needsResend: position != inherited)
        }
        return begins
    }

    private func succeeds(_ position: StreamPosition, _ shown: RelayView) -> Bool {
        position == inherited
            || position != .none && position.epoch < epoch && shown.version == inheritedVersion
    }
}
