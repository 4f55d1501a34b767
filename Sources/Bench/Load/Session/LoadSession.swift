import DequeModule
import FluxCore
import NIOCore
import NIOPosix

/// One gateway session of a run, on its loop: it connects, listens, sends, comes back, and holds a view of each channel.
final class LoadSession {
    private(set) var person: Person
    let mode: WireMode
    /// Its number in its loop.
    let number: Int
    unowned let loop: LoadLoop

    /// Nil unless it behaves like the web client.
    var browser: BrowserState?
    var machine = SessionMachine()
    private(set) var connection: GatewayConnection? { didSet { abandonRequests() } }
    /// Whether the connection's node takes op 103.
    var takesRequests = false
    /// What takes the responses that are still to come, by nonce.
    var requests: [String: (JSON) -> Void] = [:]
    var lastRequest = 0
    private var targetIndex: Int
    /// Holds a place of the pacer.
    private var isOpening = false
    private var isStopped = false

    var sessionID = ""
    /// The session's `s`; nil before READY.
    var sequence: NumberCheck?
    /// The channels of the run that this person sees, and what is believed about each.
    var slots: [Int: Int] = [:]
    var views: [ChannelView] = []
    var channelNumbers: [Int] = []
    var openChannels = OpenChannels([])
    /// When the switch began that has not caught up yet.
    var switchedAt: UInt64?
    /// By slot; empty for a session that neither watches nor marks channels as read.
    var badges: [Badge] = []
    /// Sends that wait for an answer, or for a connection.
    var open: Deque<Int> = []
    /// The unanswered sends on this connection, in order.
    var onWire: Deque<Int> = []
    /// Where READY says that channels stand whose log has still to be asked for; by slot.
    var pendingLogs: [Int] = []
    var isAsking = false
    /// Takes in a response that has overtaken its WATCH_ACK.
    var earlyAnswer: (() -> Void)?
    /// Slots of channels whose messages have never been loaded, or have to be loaded again.
    var unopened: Set<Int> = []
    /// By slot: the messages of a page that may be ahead of its view.
    var justLoaded: [Int: Set<UInt64>] = [:]
    /// Views that a newest page has replaced, for the audit.
    var formerViews: [(slot: Int, view: ChannelView)] = []
    /// Slots of guilds that READY called unavailable; their GUILD_CREATE says where they stand.
    var absent: Set<Int> = []
    /// Slots of channels of which nothing has been said yet.
    var unseen: Set<Int> = []
    /// Counts READYs, so that an answer that belongs to an earlier one is known.
    var generation = 0

    private var heartbeatSeconds: Double
    private var nextBeat: UInt64 = .max
    private var isBeatAnswered = true
    private var openedAt: UInt64 = 0

    /// When it was told a message last.
    private(set) var lastDelivery: UInt64 = 0
    /// It has had to connect again since then.
    private var isComingBack = false
    /// The mark after which it last opened, or one of its channels changed owners.
    private var disturbedAfter = 0
    /// By mark.
    private(set) var silences: [DeliverySilence] = []

    init(of person: Person, number: Int, in loop: LoadLoop, firstTarget: Int) {
        self.person = person
        self.number = number
        mode =
            loop.settings.mixesModes
            ? WireMode(number: number)
            : WireMode(
                isBatched: loop.settings.isBatched, offersDeflate: loop.settings.offersDeflate,
                isBrowser: loop.settings.isBrowser)
        browser = loop.settings.isBrowser ? BrowserState(seed: loop.random.next()) : nil
        self.loop = loop
        targetIndex = firstTarget
        heartbeatSeconds = loop.settings.heartbeat
        for channel in person.channels {
            guard let number = loop.channels.number(of: channel), slots[number] == nil else { continue }
            slots[number] = channelNumbers.count
            channelNumbers.append(number)
        }
        guard person.isLooking else { return }
        // Seeded by the person, so that two runs with one file begin alike.
        var random = SplitMix64(seed: person.id)
        openChannels = OpenChannels(
            loop.settings.activity?.channels(among: channelNumbers.count, using: &random)
                ?? Array(channelNumbers.indices))
    }

    var isLive: Bool { machine.state == .live }
    /// Where its session comes from, for reports.
    var origin: String {
        "session \(generation), resumed \(machine.resumptions) times in all, at \(targetIndex % loop.settings.targets.count)"
    }

    /// Whether it is connected, and knows all it has to know.
    var isWhole: Bool { isLive && absent.isEmpty && pendingLogs.isEmpty && openChannels.awaited == nil }

    /// Whether it is not whole, or has not heard its channels up to these seqs.
    func isBehind(_ seqs: [Int]) -> Bool {
        guard isWhole else { return true }
        func isBehind(in slot: Int) -> Bool { views[slot].head.seq < seqs[channelNumbers[slot]] }
        return person.usesWatch
            ? openChannels.confirmed.contains(where: isBehind) : views.indices.contains(where: isBehind)
    }

    /// The reason the session is not connected and caught up, if any.
    var lack: String? {
        if !isLive { return "was not connected: \(machine.state)" }
        if !absent.isEmpty { return "was not shown the guilds of \(absent.count) channels" }
        if openChannels.awaited != nil { return "had no WATCH_ACK" }
        return pendingLogs.isEmpty ? nil : "had not read the logs of \(pendingLogs.count) channels"
    }

    // MARK: Connecting

    func start() { perform(machine.start()) }

    func stop() {
        isStopped = true
        machine.end()
        requests = [:]
        browser?.http?.close()
        connection?.close(code: 1_000)
        connection = nil
    }

    func renew(_ tokens: [UInt64: String]) { person.token = tokens[person.id] ?? person.token }

    var target: Target { loop.settings.targets[targetIndex % loop.settings.targets.count] }

    /// The pacer's turn has come.
    func connect() {
        guard !isStopped, machine.state == .away else { return loop.pacer.done() }
        isOpening = true
        nextBeat = .max
        beganOpening()
        machine.connecting()
        let next = GatewayConnection(
            to: target, mode, mask: UInt32(truncatingIfNeeded: loop.random.next()), delegate: self)
        connection = next
        onWire.removeAll()
        let bound = NIOLoopBound((session: self, connection: next), eventLoop: loop.eventLoop)
        loop.settings.dialler.connect(to: target, on: loop.eventLoop) { channel in
            try channel.pipeline.syncOperations.addHandler(bound.value.connection)
        }
        .whenFailure { _ in
            let (session, connection) = bound.value
            session.connectionEnded(connection, closeCode: nil)
        }
    }

    /// READY or RESUMED has to come within a time from now on.
    func beganOpening() { openedAt = Clock.now }

    /// Completes the opening that ``connect()`` began.
    func opened() {
        guard isOpening else { return }
        isOpening = false
        loop.pacer.done()
    }

    func perform(_ action: SessionMachine.Action) {
        switch action {
        case .none:
            break
        case .connect(let pause):
            comeBack(after: pause)
        case .identify where browser != nil:
            put(op: 2, browserIdentify())
        case .identify:
            put(person.identify(watching: person.usesWatch ? watchList : nil, isLazy: loop.settings.hasLazyMembers))
            // The node keeps room for it, and a loop that reads large READYs is slow to tick.
            flush()
        case .resume:
            let body: JSON = [
                "token": .string(person.token), "session_id": .string(sessionID), "seq": JSON(sequence?.last ?? 0),
                "queue": true,
            ]
            put(op: 6, browser?.isOlder == false ? body.overlaid(with: ["identify": browserIdentify()]) : body)
        case .leave(let pause):
            drop()
            comeBack(after: pause)
        case .giveUp(let reason):
            opened()
            loop.violations.note(.sessionLost, "\(person.name): \(reason)")
        }
    }

    /// Breaks the connection off, as a network does, and comes back. - Parameter isAnew: with IDENTIFY and not with RESUME.
    func cut(isAnew: Bool) {
        guard isLive else { return }
        if isAnew { machine.forgetSession() }
        connection.take()?.breakOff()
        perform(machine.leave(jitter: loop.jitter))
    }

    private func drop() {
        opened()
        connection.take()?.close(code: 4_000)
    }

    private func comeBack(after milliseconds: Int) {
        isComingBack = true
        let count = loop.settings.targets.count
        // Another node, any of them: those who come from one that died shall not all go to the same.
        if count > 1, machine.hasTried {
            targetIndex = (targetIndex + 1 + Int(loop.random.next() % UInt64(count - 1))) % count
        }
        let session = NIOLoopBound(self, eventLoop: loop.eventLoop)
        loop.eventLoop.scheduleTask(in: .milliseconds(Int64(milliseconds))) {
            let session = session.value
            if !session.isStopped { session.loop.pacer.wait(session) }
        }
    }

    // MARK: Time

    /// HELLO says how often a heart has to beat.
    func beat(every milliseconds: Int) {
        heartbeatSeconds = min(loop.settings.heartbeat, Double(milliseconds) / 1_000)
        isBeatAnswered = true
        // Spread over the interval, so that a thousand sessions do not beat at once.
        nextBeat = Clock.now + UInt64(heartbeatSeconds * 1e9 * Double(loop.random.next() % 1_000) / 1_000)
    }

    func heartbeatAnswered() { isBeatAnswered = true }

    /// Until when `lookAfterTime` has nothing to do, unless the session sends or loses its connection.
    var quietUntil: UInt64 { machine.state == .live && open.isEmpty ? nextBeat : 0 }

    func lookAfterTime(_ now: UInt64) {
        switch machine.state {
        case .away, .ended:
            return
        case .connecting, .opening:
            if Clock.elapsed(openedAt, now) > UInt64(loop.settings.openingSeconds * 1e9) {
                lost("no READY came, while \(machine.state)")
            }
        case .live:
            if let first = open.first, !onWire.isEmpty,
                Clock.elapsed(loop.records[first].sentAt, now) > UInt64(LoadSettings.repeatSeconds * 1e9)
            {
                onWire.removeAll { $0 == first }
                write(first)
            }
        }
        guard now >= nextBeat else { return }
        guard isBeatAnswered else { return lost("a heartbeat was not answered") }
        sendHeartbeat()
        isBeatAnswered = false
        nextBeat = now + UInt64(heartbeatSeconds * 1e9)
    }

    func sendHeartbeat() {
        put(#"{"op":1,"d":\#(sequence.map { String($0.last) } ?? "null")}"#)
    }

    private func lost(_ reason: String) {
        loop.counters.lostConnections += 1
        noteEnd(reason)
        perform(machine.leave(jitter: loop.jitter))
    }

    /// Its connection ended, or is to end, though it has done nothing wrong.
    private func noteEnd(_ reason: @autoclosure () -> String) {
        guard !isStopped, !loop.mayEnd(target) else { return }
        loop.violations.note(.connectionLost, "\(person.name) at \(target): \(reason())")
    }

    /// Op 7.
    func toldToReconnect() {
        if loop.settings.expectsFaultsWhereMarked { noteEnd("was told to reconnect") }
        perform(machine.leave(jitter: loop.jitter))
    }

    // MARK: Writing

    func put(_ text: String) {
        connection?.put(Array(text.utf8))
        markDirty()
    }

    func markDirty() { loop.dirty.append(self) }

    func flush() { connection?.flush() }

    // MARK: Silence

    /// READY or RESUMED came.
    func becameLive() {
        opened()
        disturbedAfter = loop.markCount
        loop.liveSince[person.id] = Clock.now
        noteReopening()
    }

    func noteReopening() {
        if loop.markCount > 0 { loop.aftermaths[loop.markCount - 1].reopened(at: Clock.now) }
    }

    /// A message came after a mark.
    func noteAftermath(of event: LoggedEvent, behind head: Place, at now: UInt64) {
        let last = loop.markCount - 1
        if loop.aftermaths[last].takeOver == nil, head.seq > 0, event.place?.epoch ?? 0 > head.epoch {
            loop.aftermaths[last].takeOver = now
        }
        if let due = event.due, let since = event.author.flatMap({ loop.liveSince[$0] }), since <= due {
            loop.aftermaths[last].delivered(due: due, at: now)
        }
        // A bystander counts only its own messages.
        if event.place?.epoch != head.epoch { disturbedAfter = loop.markCount }
        guard disturbedAfter < loop.markCount, event.author == person.id, let due = event.due else { return }
        loop.aftermaths[last].deliveredToBystander(due: due, at: now)
    }

    /// It was told a message. A silence counts for the mark behind which it ends.
    @inline(__always)
    func delivered(at now: UInt64) {
        defer {
            lastDelivery = now
            isComingBack = false
        }
        guard loop.markCount > 0 else { return }
        while silences.count < loop.markCount { silences.append(DeliverySilence()) }
        guard lastDelivery > 0 else { return }
        silences[loop.markCount - 1].ended(after: Clock.elapsed(lastDelivery, now), comingBack: isComingBack)
    }
}

extension LoadSession: GatewayConnection.Delegate {
    func connection(_ connection: GatewayConnection, broke rule: String) {
        guard connection === self.connection else { return }
        loop.violations.note(.malformed, "\(person.name): \(rule)")
    }

    func connectionRead(bytes count: Int) { loop.received(count) }

    func connectionEnded(_ connection: GatewayConnection, closeCode: Int?) {
        guard connection === self.connection else { return }
        self.connection = nil
        let wasLive = isLive
        opened()
        if wasLive {
            loop.counters.lostConnections += 1
            noteEnd("the connection ended with \(closeCode.map(String.init) ?? "no code")")
        }
        perform(machine.disconnected(closeCode: closeCode, jitter: loop.jitter))
    }

    func connection(_ connection: GatewayConnection, received message: UnsafeRawBufferPointer) {
        guard connection === self.connection else { return }
        if !person.isLooking { loop.counters.hiddenBytes += message.count }
        read(message, at: Clock.now)
        loop.flushDirty()
    }
}
