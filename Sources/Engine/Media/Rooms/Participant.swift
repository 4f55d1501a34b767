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
    var grant: MediaGrant
    var signal: @Sendable (MediaSignal) -> Void
    var browser: BrowserPeer?
    var bot: BotPeer?
    /// A bot's question for its address, and the number that it was told as its port.
    var discovery: (path: Path, port: UInt16)?
    /// When that question is due its answer.
    var discoveryDue: Microseconds?
    var line = LineQuality()
    private(set) var mark = QualityMark()
    private var limit = BitrateLimit(MediaLimits.bitrate)
    private var nextWarning: Microseconds = 0

    init(
        _ user: UserID, in room: Room, ssrc: UInt32, grant: MediaGrant, turn: MediaTurn,
        signal: @escaping @Sendable (MediaSignal) -> Void
    ) {
        (self.user, self.room, self.ssrc, self.grant, self.turn, self.signal) = (user, room, ssrc, grant, turn, signal)
    }

    var seat: MediaSeat { MediaSeat(room: room.id, user: user) }

    func tell(_ op: MediaOpcode, _ body: JSON) { turn.signals.append((signal, .message(op: op.rawValue, body))) }

    /// Counts an authentic packet against the participant's bit rate.
    func admits(bytes: Int) -> Bool {
        if limit.admits(bytes: bytes, at: turn.now) { return true }
        refuse(bitrateOver: MediaLimits.bitrate)
        return false
    }

    func refuse(bitrateOver limit: Int) {
        turn.metrics.overLimit.increment()
        guard turn.now >= nextWarning else { return }
        nextWarning = turn.now + 10_000_000
        let message = "Packets beyond \(limit / 1_000) kbit/s are dropped."
        tell(.limit, ["code": "BITRATE", "message": .string(message), "limit": JSON(limit)])
    }

    func reviewMark() {
        let latest = line.mark(after: mark)
        guard latest != mark else { return }
        mark = latest
        room.announceMark(of: self)
    }

    func showMark(of other: Participant) {
        let reason = other.mark.reason.map { JSON.string($0.rawValue) } ?? .null
        tell(.quality, ["user_id": JSON(other.user), "quality": .string(other.mark.grade.rawValue), "reason": reason])
    }

    func disconnect() {
        browser?.close()
        bot?.close()
        (browser, bot, line) = (nil, nil, LineQuality())
        reviewMark()
    }
}
