/// One client's view of one channel's log, kept as protocol 10.5 prescribes. It also detects events that break the protocol.
///
/// Live events have to come by growing number without a gap; what the log tells after a lost session may leave out numbers
/// that were never committed. Whether a number that never came is lost, the log decides in the end (``Audit``).
struct ChannelView {
    /// A fault found in an event.
    enum Finding: Equatable {
        case duplicate
        case disorder
        case replacedSilently
    }

    /// The number from which on it knows the log: what came up to it is not its business.
    private(set) var base: Place
    private(set) var held = HeldRuns()
    /// Numbers below the greatest one that have not come live.
    private(set) var missing: Set<Int> = []
    /// How many events were taken back by a deletion, and by `rolled_back_to`.
    private(set) var retractions = 0
    private(set) var rolledBack = 0
    /// Whether the log has to be asked for what came while there was no session; live events wait until then.
    private(set) var isCatchingUp = false
    private(set) var waiting: [LoggedEvent] = []
    /// Whether the log was read to its end after the live events began.
    var hasReadToEnd = false
    private var isReadyKnown = true
    /// A page of messages has replaced the events up to here.
    private var skipped: Place?
    /// Numbers that the log told though they come live, too: the page was read after READY was written.
    private var toldByLog: Set<Int> = []
    /// Where READY said that the channel stood: the session's live events come after that, or are of a later owner, who may give
    /// numbers again that did not survive.
    private var ready: Place?
    /// The epoch in which the log stood when it was read last.
    private var loggedEpoch = 0
    /// Numbers below the head that were taken back.
    private(set) var taken: Set<Int> = []

    /// How many live events wait for the log at most.
    static let maximumWaiting = 200_000
    private static let maximumMissing = 10_000

    /// A view that begins where READY says that the channel stands.
    init(from base: Place) { self.base = base }

    /// The last place that it knows.
    var head: Place { held.last ?? base }

    // MARK: Live

    /// Takes in an event that came live.
    mutating func take(_ event: LoggedEvent) -> Finding? {
        guard !isCatchingUp else {
            waiting.append(event)
            return nil
        }
        guard let place = event.place else {
            if let place = event.retracted { retract(place) }
            return nil
        }
        // The log may come from a node that is ahead of the session's: a later owner has taken this back already.
        if place.epoch < loggedEpoch, held.epoch(of: place.seq) != place.epoch { return nil }
        return take(place)
    }

    /// Where its live events begin, for reports.
    var origin: String { ready.map { "live after \($0)" } ?? "never lost a session" }

    /// Whether more waits than may.
    var isOverfull: Bool { waiting.count > Self.maximumWaiting }

    private mutating func take(_ place: Place) -> Finding? {
        if let skipped, place <= skipped { return nil }
        let head = head
        if place.seq == head.seq + 1, place.epoch >= head.epoch {
            held.append(place)
            return nil
        }
        if place.seq > head.seq {
            missing.formUnion((head.seq + 1..<place.seq).prefix(max(0, Self.maximumMissing - missing.count)))
            held.append(place)
            return place.epoch < head.epoch ? .disorder : nil
        }
        if missing.remove(place.seq) != nil {
            held.insert(place)
            return .disorder
        }
        if let epoch = held.epoch(of: place.seq) {
            if epoch == place.epoch { return toldByLog.remove(place.seq) == nil ? .duplicate : nil }
            guard place.epoch > epoch else { return .disorder }
            rewind(to: place.seq - 1)
            held.append(place)
            return .replacedSilently
        }
        // An entry that READY counted but this client never saw did not survive: the new owner gives the number again.
        guard held.isEmpty, place.epoch > base.epoch, place.seq <= base.seq else { return .duplicate }
        base = Place(epoch: place.epoch, seq: place.seq - 1)
        held.append(place)
        return nil
    }

    /// A deletion takes back what was shown at a place and did not survive.
    private mutating func retract(_ place: Place) {
        guard held.epoch(of: place.seq) == place.epoch else { return }
        retractions += 1
        taken.insert(place.seq)
        while let last = held.last, taken.remove(last.seq) != nil { held.removeLast() }
        missing = missing.filter { $0 < head.seq }
    }

    private mutating func rewind(to seq: Int) {
        held.cut(above: seq)
        missing = missing.filter { $0 <= seq }
        taken = taken.filter { $0 <= seq }
        toldByLog = toldByLog.filter { $0 <= seq }
    }

    // MARK: From the log

    /// A new session begins, or the channel is watched again: what the log holds beyond the head comes first, live events wait.
    /// - Parameter ready: where READY or WATCH_ACK says that the channel stands. Without that, anything that the log tells may also
    ///   come live.
    mutating func beginCatchUp(at ready: Place?) {
        isCatchingUp = true
        waiting = []
        (self.ready, isReadyKnown, hasReadToEnd) = (ready ?? head, ready != nil, false)
        // A page that was asked for in the former session and came while this one opened may tell more than READY counts.
        toldByLog = []
        for run in held.runs.reversed() {
            for seq in (run.first...run.last).reversed() {
                guard comesLive(Place(epoch: run.epoch, seq: seq)), toldByLog.count < Self.maximumMissing else {
                    return
                }
                toldByLog.insert(seq)
            }
        }
    }

    /// Whether no event can lie between the head and the live ones.
    var hasReachedLive: Bool { hasReadToEnd || isReadyKnown && ready.map { head >= $0 } == true }

    /// The newest page takes the place of all that is held, and of the events up to `place`.
    mutating func skip(to place: Place) {
        rewind(to: 0)
        (base, skipped, loggedEpoch, retractions, rolledBack) = (place, place, place.epoch, 0, 0)
    }

    /// Whether what stands at a place comes live in this session.
    private func comesLive(_ place: Place) -> Bool {
        guard let ready else { return true }
        return place.seq > ready.seq || place.epoch > ready.epoch
    }

    /// CHANNEL_ROLLBACK: what came live after `seq` was never stored. - Returns: whether a catch-up begins.
    mutating func doubt(after seq: Int) -> Bool {
        waiting.removeAll { $0.place?.seq ?? 0 > seq }
        guard !isCatchingUp else { return false }
        beginCatchUp(at: Place(epoch: head.epoch, seq: seq))
        return true
    }

    /// Drops the events that the client saw after `seq`.
    mutating func rollBack(to seq: Int) {
        rolledBack += held.cut(above: seq)
        rewind(to: seq)
        if seq < base.seq { base.seq = seq }
    }

    /// Takes in an entry of the log. - Returns: false if it does not come after the head.
    mutating func takeLogged(_ place: Place) -> Bool {
        guard place.seq > head.seq, place.epoch >= (held.last?.epoch ?? 0) else { return false }
        held.append(place)
        loggedEpoch = place.epoch
        if comesLive(place) { toldByLog.insert(place.seq) }
        return true
    }

    /// The log has been read up to where it stands: what came live meanwhile follows.
    mutating func endCatchUp() -> [(event: LoggedEvent, finding: Finding)] {
        isCatchingUp = false
        let logged = head
        var findings: [(LoggedEvent, Finding)] = []
        for event in waiting {
            guard let place = event.place else {
                if let place = event.retracted { retract(place) }
                continue
            }
            // The log told it already, or told what stands there now, or goes on under a later owner, who took it back.
            if place.epoch < logged.epoch { continue }
            if place.seq <= head.seq, (held.epoch(of: place.seq) ?? Int.max) >= place.epoch,
                toldByLog.remove(place.seq) != nil || held.epoch(of: place.seq) != place.epoch
            {
                continue
            }
            if let finding = take(place) { findings.append((event, finding)) }
        }
        waiting = []
        return findings
    }
}
