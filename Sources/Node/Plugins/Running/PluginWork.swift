import FluxCore

/// What one handler is run for.
struct PluginWork {
    let event: String
    var body: [UInt8] = []
    /// How many changes by plugins have led to its event.
    private(set) var depth: UInt8 = 0
    /// Records that stored work is done. Until that is committed, the work may run again.
    private(set) var completion = PluginChanges()
    /// The member who has joined. The body is read just before the handler runs, because they may have left.
    private(set) var newMember: UserID?
    /// Its body is read just before the handler runs too. It is marked as done only when the handler has ended.
    private(set) var directMessage: DirectMessage?

    init(_ queued: EventQueue.Event) { (event, body, depth) = (queued.kind.name, queued.body, queued.depth) }

    init(_ request: IncomingRequest) { (event, body) = (IncomingRequest.event, request.eventBody) }

    init(configuration: String) {
        (event, body) = ("CONFIGURE", Array("{}".utf8))
        completion.configured = configuration
    }

    static var ready: PluginWork { PluginWork(event: PluginEvents.ready) }

    private init(event: String) { (self.event, body) = (event, Array("{}".utf8)) }

    init(_ message: DirectMessage) { (event, directMessage) = (message.event?.rawValue ?? "", message) }

    init(join id: Int64, of userID: UserID) {
        (event, newMember) = (EventKind.guildMemberAdd.name, userID)
        completion.handledJoins = [id]
    }

    init(_ timer: PluginTimer, _ key: TimerKey, at now: Timestamp) {
        let fields: JSON = ["name": .string(key.name), "key": .string(key.key), "data": timer.data.json]
        (event, body) = ("TIMER", fields.encoded())
        completion.timers[key] = .some(timer.next(after: now))
    }
}
