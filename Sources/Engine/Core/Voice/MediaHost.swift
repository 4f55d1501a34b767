/// One person's place in a voice channel or a call.
public struct MediaSeat: Hashable, Sendable {
    public var room: ChannelID
    public var user: UserID

    public init(room: ChannelID, user: UserID) {
        self.room = room
        self.user = user
    }
}

/// The media that may pass to and from a seat. The channel's owner derives it from permissions and the voice state.
public struct MediaGrant: Equatable, Sendable {
    /// The microphone is forwarded.
    public var speaks = true
    /// The others' sound arrives.
    public var hears = true
    public var showsCamera = false
    public var showsScreen = false
    public var playsScreenSound = false
    /// The seat may ask to be heard above the others.
    public var mayTakePriority = false
    /// The seat only listens, as a stage's audience does.
    public var isSuppressed = false
    /// The channel's bits a second for a microphone.
    public var bitrate = 64_000

    public init() {}
}

/// A message from the media engine for a seat's connection to the voice gateway.
public enum MediaSignal: Equatable, Sendable {
    case message(op: Int, JSON)
    /// The seat's media have ended.
    case close(code: UInt16, reason: String)
}

/// A node's media engine, as the owners of channels see it. Calls return at once and take effect in their order.
public protocol MediaHost: Sendable {
    /// Opens a seat, in place of an earlier one. With `resuming`, the seat keeps its media and only gets a new `signal`.
    /// - Parameter signal: called in order, on one of the engine's threads.
    func admit(_ seat: MediaSeat, grant: MediaGrant, resuming: Bool, signal: @escaping @Sendable (MediaSignal) -> Void)
    /// Takes a client's message of the voice gateway.
    func receive(op: Int, _ body: JSON, from seat: MediaSeat)
    func change(_ seat: MediaSeat, to grant: MediaGrant)
    /// Answers, on any thread, whether the person has spoken, watched a stream or used their client since the last call.
    func takeActivity(of seat: MediaSeat, answer: @escaping @Sendable (Bool) -> Void)
    /// Ends a seat's media without a signal, and its encoder.
    func remove(_ seat: MediaSeat)
    /// Gives an admitted seat a second connection, which sends its screen and that screen's sound. It replaces an earlier encoder, and
    /// outlasts a new `admit`. Meanwhile the browser's own screen is not forwarded.
    /// The engine itself tells the seat's browser of every problem, in op 102 of the voice gateway.
    /// - Parameter report: called in order, on any thread.
    func attachEncoder(to seat: MediaSeat, offer: String, report: @escaping @Sendable (EncoderEvent) -> Void)
    /// Ends a seat's encoder, if it has one.
    func detachEncoder(from seat: MediaSeat)
}
