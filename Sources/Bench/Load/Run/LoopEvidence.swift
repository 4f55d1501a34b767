/// A client's view of a channel at the end of a run.
struct ViewEvidence: Sendable {
    /// The channel's number in the run's table.
    let channel: Int
    /// The number up to which the log is not its business.
    let base: Int
    let head: Place
    let held: HeldRuns
    /// Numbers of it that were taken back and are not at its end.
    let taken: Set<Int>
    /// How many events it was told to take back, by a deletion and by `rolled_back_to`.
    let retractions: Int
    let rolledBack: Int
    /// False for a channel that the client has stopped watching: its view ends early, and missed later retractions.
    var isFollowed = true
}

/// A session at the end of a run.
struct SessionEvidence: Sendable {
    let name: String
    /// The reason the client was not connected and caught up, if any.
    let lack: String?
    let views: [ViewEvidence]
    /// By mark.
    let silences: [DeliverySilence]
}

/// A send at the end of a run.
struct SendEvidence: Sendable {
    let channel: Int
    let author: UInt64
    let nonce: String
    let state: SendRecord.State
    /// Whether it has to stand behind those of its author in the channel that come before it here.
    var keepsOrder = false
    var mayBeLate = false
    var mayBeDeleted = false
}

/// Everything that an event loop knows at the end of a run.
struct LoopEvidence: Sendable {
    var sessions: [SessionEvidence]
    /// Those of one session in the order in which they were made.
    var sends: [SendEvidence]
    var catalogue: EventCatalogue
    var violations: ViolationLog
    /// By channel, growing.
    var acknowledgedAt: [[UInt64]]
    var aftermaths: [Aftermath] = []
}

extension LoadLoop {
    func evidence() -> LoopEvidence {
        for session in sessions { session.closeSequence() }
        return LoopEvidence(
            sessions: sessions.map { session in
                SessionEvidence(
                    name: session.person.name, lack: session.lack,
                    views: session.viewEvidence,
                    silences: session.silences)
            },
            sends: records.enumerated().map { index, record in
                SendEvidence(
                    channel: record.channel, author: sessions[record.sender].person.id, nonce: nonce.text(index),
                    state: record.state, keepsOrder: record.keepsOrder, mayBeLate: record.mayBeLate,
                    mayBeDeleted: record.mayBeDeleted)
            },
            catalogue: catalogue, violations: violations, acknowledgedAt: acknowledgedAt, aftermaths: aftermaths)
    }
}

extension LoadSession {
    fileprivate var viewEvidence: [ViewEvidence] {
        func evidence(_ slot: Int, _ view: ChannelView, isFollowed: Bool) -> ViewEvidence? {
            guard isFollowed || !view.held.isEmpty else { return nil }
            return ViewEvidence(
                channel: channelNumbers[slot], base: view.base.seq, head: view.head, held: view.held, taken: view.taken,
                retractions: view.retractions, rolledBack: view.rolledBack, isFollowed: isFollowed)
        }
        return views.indices.compactMap { evidence($0, views[$0], isFollowed: follows($0)) }
            + formerViews.compactMap { evidence($0.slot, $0.view, isFollowed: false) }
    }
}
