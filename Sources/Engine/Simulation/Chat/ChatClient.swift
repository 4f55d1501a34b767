import FluxCluster
import FluxCommands
import FluxCore
import FluxRealtime
import FluxStore

/// A client that keeps what it is told, in each channel, and says when that cannot be right.
///
/// It behaves as the protocol asks: it sends again under the same nonce what was not answered, resumes, and when it cannot,
/// begins anew and asks each channel for what happened since.
final class ChatClient {
    let number: Int
    let userID: UserID
    /// Outlives all that stands in it.
    unowned(unsafe) let world: ChatWorld
    /// Those of its guilds, then those of its own.
    private let channels: [ChannelID]
    let directs: [ChannelID]
    /// Nil for a client that gets the events of all its channels.
    let watch: ClientWatch?
    @exclusivity(unchecked) var session: ChatSession?
    private var sessionKey: SessionKey?
    /// The node that the session was on when it was seen last.
    private var sessionNode: ChatNode?
    /// Its node has told it to go elsewhere.
    private var isSentAway = false
    @exclusivity(unchecked) private(set) var isReady = false
    @exclusivity(unchecked) private(set) var connection = 0
    @exclusivity(unchecked) private var lastArrival: Duration = .zero
    @exclusivity(unchecked) private var lastSaid: Duration = .zero
    @exclusivity(unchecked) private(set) var lastSequence: UInt64 = 0
    @exclusivity(unchecked) private var hasOpened = false
    @exclusivity(unchecked) var views = ChannelMap<View>()
    @exclusivity(unchecked) var open: [Int: Send] = [:]
    @exclusivity(unchecked) var acknowledged: [Int: MessageID] = [:]
    @exclusivity(unchecked) var nonces: [Send] = []
    @exclusivity(unchecked) var own: [(channel: ChannelID, message: MessageID)] = []
    @exclusivity(unchecked) var nextNonce = 0
    @exclusivity(unchecked) var sendOrder = SendOrder()
    /// The relationships of the client's user.
    var relationships: [UserID: Relationship.Kind] = [:]
    /// The parts of its last READY, and then those of its first.
    lazy var heldParts = [HeldParts(seed: UInt64(number), keepsContent: true)]

    init(number: Int, world: ChatWorld) {
        self.number = number
        self.world = world
        userID = Self.userID(number)
        directs = world.society.directs(of: userID).map(\.id)
        channels = world.guilds.flatMap(\.channels) + directs
        watch = number < world.configuration.watchingClients ? ClientWatch(number, guilds: world.guilds) : nil
    }

    static func userID(_ number: Int) -> UserID { UserID(UInt64(10 + number)) }

    static func number(of userID: UserID) -> Int { Int(userID.rawValue) - 10 }

    var identity: GatewayIdentity { GatewayIdentity(userID: userID, isBot: false, loginID: nil) }

    /// Whether it has heard all it asked for and is in no state between two.
    var isSettled: Bool {
        isReady && open.isEmpty && views.values.allSatisfy { $0.waiting == nil } && watch?.requests.isEmpty != false
    }

    /// A description of the work that the client is waiting for.
    var state: String {
        let behind = channels.compactMap { channel -> String? in
            guard let view = views[channel], let waiting = view.waiting else { return nil }
            return "\(channel.short) at \(view.head) with \(waiting.count) events waiting"
        }
        return "ready \(isReady), open \(open.count), catching up \(behind)"
    }

    // MARK: The connection

    /// Carries something from the node, in order.
    func hear(_ connection: Int, _ body: @escaping (ChatClient) -> Void) {
        world.queue.schedule(.told(self, connection: connection, body), at: nextArrival())
    }

    /// Carries an event of the session, in order.
    func hear(_ connection: Int, _ event: StreamEvent, sequence: UInt64) {
        world.queue.schedule(
            .event(self, connection: connection, event, sequence: sequence), at: nextArrival())
    }

    private func nextArrival() -> Duration {
        lastArrival = max(world.now + world.milliseconds(0.1...1.5), lastArrival)
        return lastArrival
    }

    /// Whether this is the connection that it has now.
    func isOn(_ connection: Int) -> Bool { self.connection == connection }

    /// Does something after a while, unless the connection has gone by then.
    func onThisConnection(after wait: Duration, _ body: @escaping (ChatClient) -> Void) {
        let connection = connection
        world.after(wait) { [self] in if self.connection == connection { body(self) } }
    }

    /// Carries something to the node that the client is connected to, in order.
    func say(_ body: @escaping (ChatSession) -> Void) {
        guard let session else { return }
        let connection = connection
        lastSaid = max(world.now + world.milliseconds(0.1...1.5), lastSaid)
        world.after(lastSaid - world.now, on: session.node) { [self] in
            if self.connection == connection, session.connection?.number == connection { body(session) }
        }
    }

    /// Asks the owner of a channel, over the node that the client is connected to. There is no answer when the connection is
    /// gone; nil if the owner cannot be had now.
    func ask<Answer>(
        of channel: ChannelID, _ perform: @escaping (ChannelOwner, @escaping (Answer?) -> Void) -> Void,
        _ completion: @escaping (ChatClient, Answer?) -> Void
    ) {
        let connection = connection
        say { session in
            session.node.askOwner(of: channel, perform) { answer in
                self.hear(connection) { completion($0, answer) }
            }
        }
    }

    /// Goes to some node and begins a session, or goes on with the one it has.
    func connect() {
        guard session == nil else { return }
        connection += 1
        let connection = connection
        // A node that does not answer is left.
        onThisConnection(after: .seconds(8)) { if !$0.isReady { $0.connectionLost() } }
        let ready = world.nodes.all.filter { $0.isRunning && world.cluster.nodes.isReady($0.id) }
        if let key = sessionKey, let node = nodeToResumeOn(ready) {
            // Now and then the RESUMEs of connections that it has given up arrive around this one.
            let abandoned =
                world.chance(0.25) ? (0..<4).map { _ in -Int.random(in: 1...Int.max, using: &world.random) } : []
            for number in [connection] + abandoned {
                let (loop, sequence) = (world.pick(node.loops), lastSequence)
                world.after(world.milliseconds(abandoned.isEmpty ? 0.2...2 : 0.2...50), on: node) { [self] in
                    loop.resume(key, after: sequence, over: ChatConnection(self, number: number))
                }
            }
            return
        }
        forgetSession()
        guard !ready.isEmpty else { return connectLater() }
        let node = world.pick(ready)
        world.after(world.milliseconds(0.2...2), on: node) { [self] in
            guard self.connection == connection, session == nil else { return }
            lastSequence = 0
            world.lastSession += 1
            let key = SessionKey(nodeID: node.id.rawValue, random: world.lastSession)
            let session = ChatSession(.opening, key: key, of: self, on: world.pick(node.loops))
            (self.session, session.connection) = (session, ChatConnection(self, number: connection))
            session.loop.sessions.add(session)
            session.loop.arrivals.admission.identified()
            session.open()
        }
    }

    /// Most clients come back to where they were; some are sent to another node, as a load balancer does.
    private func nodeToResumeOn(_ ready: [ChatNode]) -> ChatNode? {
        if let node = sessionNode, node.isRunning, ready.isEmpty || !isSentAway && world.chance(0.7) { return node }
        return ready.isEmpty ? nil : world.pick(ready)
    }

    private func connectLater() {
        onThisConnection(after: world.milliseconds(100...800)) { $0.connect() }
    }

    /// The connection broke; the session may live.
    func connectionLost() {
        if let session, session.node.isRunning {
            let connection = connection
            session.node.perform { session.lose(connection) }
        }
        disconnect()
        connectLater()
    }

    private func disconnect() {
        connection += 1
        session = nil
        isReady = false
    }

    /// The node says that it has to come back, here or elsewhere.
    func toldToReconnect(after wait: Duration) {
        onThisConnection(after: wait) { client in
            client.isSentAway = true
            client.disconnect()
            client.connectLater()
        }
    }

    /// Its session cannot be had now, or not at all.
    func refused(resumable: Bool) {
        guard resumable else { return invalidated() }
        disconnect()
        connectLater()
    }

    /// The session cannot be continued.
    func invalidated() {
        disconnect()
        forgetSession()
        connectLater()
    }

    private func forgetSession() {
        if let node = sessionNode, let key = sessionKey, node.isRunning {
            node.perform { node.loops[0].sessions.reach(key) { $0.loop.sessions.end($0, with: .normal) } }
        }
        sessionNode = nil
        sessionKey = nil
        isSentAway = false
    }

    private func isOnSession() {
        sessionNode = session?.node
        sessionKey = session?.key
        isSentAway = false
        isReady = true
    }

    // MARK: Events

    func opened(_ snapshot: ReadySnapshot, sequence: UInt64) {
        count(sequence)
        isOnSession()
        world.auditor.trace(world.now, "client \(number) opens \(sessionName)")
        relationships = snapshot.user.relationships
        if watch != nil { compareParts(with: snapshot) }
        beginWatching(snapshot)
        let isFirst = !hasOpened
        hasOpened = true
        for guild in world.guilds {
            let seen = snapshot.guilds[guild.id]
            for channel in guild.channels {
                if let seen, seen.visibility.contains(channel) {
                    takeUp(channel, head: snapshot.head(of: channel), isFirst: isFirst)
                } else {
                    views[channel] = nil
                }
            }
        }
        for channel in directs {
            takeUp(channel, head: snapshot.head(of: channel), isFirst: isFirst)
            // READY may know more of a conversation than its user's stream has told yet.
            if isFirst, let view = views[channel] { view.asked = view.head }
        }
        sendAgain()
    }

    func resumed(sequence: UInt64) {
        count(sequence)
        isOnSession()
        world.auditor.trace(world.now, "client \(number) resumes \(sessionName)")
        // Requests that were open when the connection broke are sent again.
        for channel in channels {
            if let view = views[channel], view.waiting != nil { ask(channel, view) }
        }
        resumeWatching()
        sendAgain()
    }

    func received(_ event: StreamEvent, sequence: UInt64) {
        count(sequence)
        guard let channel = event.channel else { return heardOfGuild(event) }
        if let watch, !count(event, in: channel, watch) { return }
        received(event, in: channel)
    }

    /// An event of a channel.
    func received(_ event: StreamEvent, in channel: ChannelID) {
        guard let view = views[channel] else { return }
        if view.waiting != nil {
            view.waiting?.append(event)
        } else if event.kind == .channelRollback {
            view.waiting = []
            // During a replay, RESUMED asks.
            if isReady { ask(channel, view) }
        } else {
            apply(event, channel, view)
        }
    }

    private var sessionName: String {
        "session \(sessionKey?.description ?? "-") on node \(sessionNode?.id.description ?? "-")"
    }

    private func count(_ sequence: UInt64) {
        if sequence != lastSequence + 1 {
            violate("I6: event \(sequence) of the session follows \(lastSequence)")
        }
        lastSequence = sequence
        world.auditor.note(sequence)
    }

    func apply(_ event: StreamEvent, _ channel: ChannelID, _ view: View) {
        guard case .log(let head, let kind, _)? = event.mark else {
            if event.kind == .messageDelete { retract(event, channel) }
            return
        }
        if view.hasBeenTold(head) { return }
        guard let number = Ledger.number(in: event.body), world.ledger.decisions.indices.contains(number) else {
            return violate("an event that nobody decided")
        }
        show(head.sequence, head.epoch, kind, number, channel, view)
    }

    func show(
        _ sequence: SequenceNumber, _ epoch: Epoch, _ kind: EventKind, _ number: Int, _ channel: ChannelID,
        _ view: View
    ) {
        let (head, world) = (view.head, world)
        world.auditor.note(UInt64(bitPattern: sequence) &* 31 &+ UInt64(number))
        if sequence <= head.sequence || epoch < head.epoch {
            // The client's head was never committed and a new owner reuses its number, so it had to be taken back. A session's starting
            // head was never shown, so there is nothing to take back.
            let isFalse = epoch > head.epoch && world.messages.epoch(of: head.sequence, in: channel) != head.epoch
            if isFalse, view.applied.isEmpty {
                view.base = (sequence - 1, world.messages.epoch(of: sequence - 1, in: channel))
                view.start = (sequence - 1, world.messages.epoch(of: sequence - 1, in: channel))
            } else {
                violate(
                    "\(isFalse ? "I5" : "I2"): channel \(channel): (\(epoch), \(sequence)) after (\(head.epoch), \(head.sequence))"
                )
            }
        }
        if sequence > head.sequence + 1 {
            for missing in head.sequence + 1..<sequence where isMissing(missing, before: epoch, in: channel) {
                violate("I6: channel \(channel): (\(epoch), \(sequence)) after \(head.sequence), \(missing) is missing")
                break
            }
        }
        let decision = world.ledger.decisions[number]
        guard decision.channel == channel else {
            return violate("channel \(channel): an event that was decided in channel \(decision.channel)")
        }
        let message = decision.message
        if kind == .messageCreate { learn(of: message, in: channel) }
        world.auditor.trace(
            world.now, "client \(self.number) channel \(channel.short) (\(epoch), \(sequence)) \(kind) \(message.short)"
        )
        let place = world.ledger.places[number]
        let before =
            if kind == .messageReactionAdd || kind == .messageReactionRemove {
                world.ledger.reactions[number].flatMap { view.reactions.show($0, as: number) }
            } else {
                view.messages.show(place, as: kind == .messageDelete ? nil : number)
            }
        view.head = (sequence, epoch)
        view.applied.append(
            Applied(sequence: sequence, epoch: epoch, decision: number, place: place, before: before))
    }

    /// Whether an owner of this epoch should have told the entry. Of one that is over, what it withdrew is nowhere, or a later owner has
    /// given its number again; what it shows now does not stand either.
    private func isMissing(_ sequence: SequenceNumber, before epoch: Epoch, in channel: ChannelID) -> Bool {
        guard !world.messages.isVoid(sequence, in: channel) else { return false }
        guard world.isOver(epoch, of: channel) else { return true }
        let stored = world.messages.epoch(of: sequence, in: channel)
        return stored > 0 && stored <= epoch
    }

    /// Something that was shown never came to be.
    private func retract(_ event: StreamEvent, _ channel: ChannelID) {
        guard let body = try? JSON.parse(event.body), let message = body["id"]?.snowflakeValue else {
            return violate("a retraction that names nothing")
        }
        guard let last = views[channel]?.applied.last else { return }
        let decision = world.ledger.decisions[last.decision]
        // Who has asked the channel meanwhile was told there, and may have shown the later deletion of the message.
        guard decision.message == message, decision.kind != .delete, decision.kind != .retract else { return }
        undo(channel)
    }

    func undo(_ channel: ChannelID) {
        guard let view = views[channel], let last = view.applied.popLast() else { return }
        world.auditor.trace(
            world.now, "client \(number) channel \(channel.short) takes back (\(last.epoch), \(last.sequence))")
        if let key = world.ledger.reactions[last.decision] {
            _ = view.reactions.show(key, as: last.before)
        } else {
            _ = view.messages.show(last.place, as: last.before)
        }
        view.head = view.applied.last.map { ($0.sequence, $0.epoch) } ?? view.start
    }

    func violate(_ text: String) { world.auditor.violate(world.now, "client \(number): \(text)") }
}

extension Snowflake {
    /// The last digits, for traces.
    var short: String { String(String(rawValue).suffix(6)) }
}

extension StreamEvent {
    /// The channel that the event belongs to.
    fileprivate var channel: ChannelID? {
        if case .viewers(let channel) = audience { channel } else { nil }
    }
}
