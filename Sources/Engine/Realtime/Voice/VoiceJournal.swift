import FluxCore
import OrderedCollections

/// The voice states that wait to be stored and then announced: the latest of each user. A value without I/O.
///
/// A new owner announces all rows again, and so mends whatever viewers have missed. For that, a state is announced only after its
/// commit, and the row of a user who has left stays for a while.
struct VoiceJournal {
    /// How long such a row stays, in milliseconds.
    static let departureTime: UInt64 = 60_000
    /// States in one commit. The events of a large stage must not overrun the relays.
    static let batchLimit = 250

    struct Batch: Equatable {
        var states: [VoiceState]
        var expired: [UserID]
        /// The states to announce.
        var news: [VoiceState]
    }

    private var waiting: OrderedDictionary<UserID, VoiceState> = [:]
    private var quiet: Set<UserID> = []
    private var shownIn: [UserID: ChannelID] = [:]
    private var departures: [UserID: UInt64] = [:]
    private var expired: Set<UserID> = []

    var hasWork: Bool { !waiting.isEmpty || !expired.isEmpty }
    var isEmpty: Bool { !hasWork && shownIn.isEmpty && departures.isEmpty }

    func isWaiting(_ userID: UserID) -> Bool { waiting[userID] != nil }

    mutating func note(_ state: VoiceState, cause: EventCause? = nil) {
        // A plugin's change that shares its event with a person's must not hide that one.
        let followsPerson = waiting[state.userID].map { $0.cause == nil && !quiet.contains($0.userID) } ?? false
        var state = state
        state.cause = followsPerson ? nil : cause
        waiting[state.userID] = state
        quiet.remove(state.userID)
    }

    /// Has an unchanged state stored again, without an announcement.
    mutating func noteQuietly(_ state: VoiceState) {
        var state = state
        state.cause = waiting[state.userID]?.cause
        if waiting.updateValue(state, forKey: state.userID) == nil { quiet.insert(state.userID) }
    }

    /// Takes a row of an earlier owner.
    mutating func restore(_ state: VoiceState) {
        shownIn[state.userID] = state.formerChannelID ?? state.channelID
        note(state)
    }

    mutating func expire(at now: UInt64) {
        expired = Set(departures.filter { now >= $0.value + Self.departureTime }.keys)
    }

    /// The next commit. Its expired rows must be deleted before its states are stored.
    mutating func takeBatch() -> Batch {
        var states = Array(waiting.values.prefix(Self.batchLimit))
        waiting.removeFirst(states.count)
        for index in states.indices { states[index].formerChannelID = shownIn[states[index].userID] }
        let news = states.filter { quiet.remove($0.userID) == nil }
        return Batch(states: states, expired: exchange(&expired, with: []).sorted(), news: news)
    }

    mutating func committed(_ batch: Batch, at now: UInt64) {
        for userID in batch.expired { departures[userID] = nil }
        for state in batch.states {
            shownIn[state.userID] = state.channelID
            departures[state.userID] = state.channelID == nil ? now : nil
            expired.remove(state.userID)
        }
    }

    mutating func failed(_ batch: Batch) {
        for state in batch.states where !isWaiting(state.userID) || quiet.contains(state.userID) {
            note(state, cause: state.cause)
        }
    }
}
