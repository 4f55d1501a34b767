import FluxCore

/// A seat and its connection, which is a browser's or a bot's.
///
/// Rooms, participants, peers, feeds and outlets refer to each other. `disconnect` and `Room.remove` undo every such cycle.
final class Participant {
    let user: UserID
    let room: Room
    /// Bots know this participant's voice by it.
    let ssrc: UInt32
    let turn: MediaTurn
    /// It stands for the seat's encoder, and is not among the room's participants.
    let isEncoder: Bool
    private(set) var grant: MediaGrant
    var signal: @Sendable (MediaSignal) -> Void
    var browser: BrowserPeer?
    var bot: BotPeer?
    /// A bot's question for its address, and the number that it was told as its port.
    var discovery: (path: Path, port: UInt16)?
    /// When that question is due its answer.
    var discoveryDue: Microseconds?
    var line = LineQuality()
    private(set) var mark = QualityMark(connection: .connecting)
    /// The person has done something since the channel's owner last asked.
    var wasActive = false
    var wantsPriority = false { didSet { reviewPriority() } }
    private(set) var hasPriority = false
    private(set) var hasExceededBitrate = false
    private var limit: BitrateLimit
    private var nextWarning: Microseconds = 0

    init(
        _ user: UserID, in room: Room, ssrc: UInt32, grant: MediaGrant, turn: MediaTurn, isEncoder: Bool = false,
        signal: @escaping @Sendable (MediaSignal) -> Void
    ) {
        (self.user, self.room, self.ssrc, self.grant, self.turn, self.signal) = (user, room, ssrc, grant, turn, signal)
        self.isEncoder = isEncoder
        // An encoder does not pace its packets, and is stopped at the limit, so it may burst for longer.
        limit = BitrateLimit(MediaLimits.bitrate, burst: isEncoder ? 4_000_000 : 1_000_000)
    }

    var seat: MediaSeat { MediaSeat(room: room.id, user: user) }

    func tell(_ op: MediaOpcode, _ body: JSON) { turn.signals.append((signal, .message(op: op.rawValue, body))) }

    func change(to grant: MediaGrant) {
        let leavesAudience = self.grant.isSuppressed && !grant.isSuppressed
        self.grant = grant
        if leavesAudience, !isEncoder { room.announceMark(of: self) }
        reviewPriority()
    }

    /// Counts an authentic packet against the participant's bit rate.
    func admits(bytes: Int) -> Bool {
        if limit.admits(bytes: bytes, at: turn.now) { return true }
        refuse(bitrateOver: MediaLimits.bitrate)
        return false
    }

    func refuse(bitrateOver limit: Int) {
        turn.metrics.overLimit.increment()
        hasExceededBitrate = true
        guard turn.now >= nextWarning else { return }
        nextWarning = turn.now + 10_000_000
        let message = "Packets beyond \(limit / 1_000) kbit/s are dropped."
        tell(.limit, ["code": "BITRATE", "message": .string(message), "limit": JSON(limit)])
    }

    func reviewConnection() {
        let latest = browser?.connection.state ?? (bot?.hasReachedPort == true ? .connected : .connecting)
        guard latest != line.connection else { return }
        line.connection = latest
        reviewMark()
        reviewPriority()
    }

    /// Somebody who drops out with the key held must not keep the others quiet.
    private func reviewPriority() {
        let latest = wantsPriority && grant.mayTakePriority && grant.speaks && line.connection == .connected
        guard latest != hasPriority else { return }
        hasPriority = latest
        room.announcePriority(of: self)
    }

    func showPriority(of other: Participant) {
        let flags = other.hasPriority ? 5 : 0
        tell(.speaking, ["user_id": JSON(other.user), "ssrc": JSON(Int(other.ssrc)), "speaking": JSON(flags)])
    }

    func reviewMark() {
        let latest = line.mark(after: mark)
        guard latest != mark else { return }
        mark = latest
        room.announceMark(of: self)
    }

    func showMark(of other: Participant) {
        let reason = other.mark.reason.map { JSON.string($0.rawValue) } ?? .null
        tell(
            .quality,
            [
                "user_id": JSON(other.user), "quality": .string(other.mark.grade.rawValue), "reason": reason,
                "connection": .string(other.mark.connection.rawValue),
            ])
    }

    func disconnect() {
        browser?.close()
        bot?.close()
        (browser, bot, line) = (nil, nil, LineQuality())
        // Somebody who is removed for their silence stays lost for the others.
        if mark.connection == .lost { line.connection = .lost }
        reviewPriority()
        reviewMark()
    }
}
