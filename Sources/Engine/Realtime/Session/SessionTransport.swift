/// The connection below a session. The gateway implements it; sessions call it.
///
/// Every call happens on the event loop of the connection, which is also the session's loop.
public protocol SessionTransport: AnyObject {
    /// Whether the client connected through `flux bot run`.
    var isFromBotRun: Bool { get }
    /// Whether READY has `announcement` and `list_versions`.
    var wantsServerInfo: Bool { get }
    /// The time since HELLO or INVALID_SESSION, while IDENTIFY or RESUME has no answer.
    var openingMilliseconds: UInt64 { get }
    /// Whether the client's RESUME opens a new session if its own is gone.
    var canIdentify: Bool { get }

    /// Puts one dispatch into the connection's buffer: `{"op":0,"s":sequence,"t":event.kind,"d":event.body}`.
    /// It leaves with the connection's next write, as its `Urgency` says. Runs once per subscriber: it must not hop or wait.
    /// A connection whose client has enough to read skips the event, and asks for it later (`SessionHandle.following`).
    func deliver(_ event: StreamEvent, sequence: UInt64)

    /// The same for several dispatches, numbered from `first`. It is cheaper for events that go to many sessions.
    func deliver(_ run: EventRun, first: UInt64)

    /// Does the work, later and once, when the client has taken everything that was delivered. Takes the place of what was
    /// asked for before; forgotten when the connection ends.
    func whenTaken(_ work: @escaping () -> Void)

    /// Puts a MESSAGE_SEND_ACK (op 101) into the connection's buffer.
    /// - Parameter body: the JSON of its `d`.
    func acknowledge(_ body: [UInt8])

    /// Tells a client that its RESUME still waits (op 105). - Returns: false if it cannot wait any longer.
    func sendQueued() -> Bool

    /// Tells the client to reconnect and resume (op 7), and closes the connection a second later.
    func reconnect()

    /// Closes the connection with `code`. The session has let go of the connection before and hears nothing more of it.
    func close(_ code: GatewayCloseCode)
}

extension SessionTransport {
    public var isFromBotRun: Bool { false }
    public var wantsServerInfo: Bool { false }
    public var openingMilliseconds: UInt64 { 0 }
    public var canIdentify: Bool { false }
    public func sendQueued() -> Bool { false }

    public func deliver(_ run: EventRun, first: UInt64) {
        for (sequence, event) in zip(first..., run.events) { deliver(event, sequence: sequence) }
    }
}
