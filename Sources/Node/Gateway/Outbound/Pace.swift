import NIOCore

/// How long connections hold events, to send them with others (protocol 10.4).
public struct Pace: Sendable {
    /// A loop writes to a share of its waiting connections in each step, and reads its sockets in between.
    public var step = TimeAmount.milliseconds(4)
    /// Steps between two writes to a busy connection.
    public var tick = 4
    /// The same in batch mode.
    public var batchTick = 12
    /// The time between two writes to a busy connection while many sessions open. It is not counted in steps, which are late then.
    public var slowTick = TimeAmount.milliseconds(250)
    /// How long an event of low urgency waits.
    public var lowDelay = TimeAmount.milliseconds(200)
    /// How long a background event waits.
    public var backgroundDelay = TimeAmount.seconds(1)
    /// How many connections a step writes to for each of these two. The others wait longer.
    public var budget = 64
    /// For so long after a client's request nothing waits on its connection, because the answer may be any event.
    public var responseTime = TimeAmount.milliseconds(100)

    public init() {}
}
