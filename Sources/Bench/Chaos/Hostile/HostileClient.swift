import FluxCore
import NIOCore

/// One client that comes again and again, and each time behaves badly in another way (``HostileHabit``). What it does is drawn from its
/// seed; it keeps its session, as a well-behaved client would, and mostly resumes it.
final class HostileClient {
    private var person: Person
    private unowned let crowd: HostileCrowd
    private var random: SplitMix64
    /// Counts its connections, so that what was planned for one is not done to the next.
    private var visit = 0
    private var habit = HostileHabit.vanishes
    /// Whether it does already what it has come for.
    private var hasBegun = false
    private var connection: GatewayConnection?
    private var socket: SocketEnd?
    private var session: (id: String, sequence: Int)?

    init(of person: Person, in crowd: HostileCrowd, seed: UInt64) {
        self.person = person
        self.crowd = crowd
        random = SplitMix64(seed: seed)
    }

    func renew(_ tokens: [UInt64: String]) { person.token = tokens[person.id] ?? person.token }

    /// Comes for the first time.
    func begin() { comeAgain() }

    /// Is gone, with whatever it was doing.
    func leave() {
        visit += 1
        hasBegun = false
        let socket = socket
        // First, so that nobody takes the end for the server's doing.
        (connection, self.socket) = (nil, nil)
        socket?.reset()
    }

    private func draw(_ range: ClosedRange<Int>) -> Int { Int.random(in: range, using: &random) }

    /// Does something after so many milliseconds, if it is still the same visit.
    private func after(_ milliseconds: Int, _ work: @escaping (HostileClient) -> Void) {
        let visit = visit
        crowd.eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(Int64(milliseconds))) { [weak self] in
            if let self, self.visit == visit { work(self) }
        }
    }

    private func comeAgain() {
        guard !crowd.isStopped else { return }
        after(draw(50...2_500)) { $0.come() }
    }

    private func leaveAndComeAgain() {
        leave()
        comeAgain()
    }

    // MARK: Coming

    private func come() {
        habit = HostileHabit.draw(using: &random)
        crowd.tally.visits[habit, default: 0] += 1
        let target = crowd.settings.targets[draw(0...crowd.settings.targets.count - 1)]
        // Nobody is served for ever, and who hangs comes again.
        after(40_000) { $0.leaveAndComeAgain() }
        switch habit {
        case .leavesRequests: beginRequest(to: target)
        case .turnsBack: beginHandshake(with: target)
        default: open(target)
        }
    }

    private func open(_ target: Target) {
        let connection = GatewayConnection(
            to: target, WireMode(number: draw(0...3)), mask: UInt32(truncatingIfNeeded: random.next()), delegate: self)
        let socket = SocketEnd()
        (self.connection, self.socket) = (connection, socket)
        let bound = NIOLoopBound((client: self, connection: connection, socket: socket), eventLoop: crowd.eventLoop)
        crowd.settings.dialler.connect(to: target, on: crowd.eventLoop) { channel in
            try channel.pipeline.syncOperations.addHandler(bound.value.socket, position: .first)
            try channel.pipeline.syncOperations.addHandler(bound.value.connection)
        }
        .whenFailure { _ in
            let (client, connection, _) = bound.value
            if client.connection === connection { client.leaveAndComeAgain() }
        }
    }

    /// Sends some bytes and nothing that belongs to them, and is gone.
    private func send(_ text: String, to target: Target, staying milliseconds: Int, isReading: Bool = true) {
        let socket = SocketEnd()
        self.socket = socket
        let bound = NIOLoopBound((client: self, socket: socket), eventLoop: crowd.eventLoop)
        crowd.settings.dialler.connect(to: target, on: crowd.eventLoop) { channel in
            try channel.pipeline.syncOperations.addHandler(bound.value.socket, position: .first)
        }
        .whenComplete { result in
            let (client, socket) = bound.value
            guard client.socket === socket else { return socket.reset() }
            guard case .success(let channel) = result else { return client.leaveAndComeAgain() }
            socket.reads(isReading)
            channel.writeAndFlush(ByteBuffer(string: text), promise: nil)
            client.after(milliseconds) { $0.leaveAndComeAgain() }
        }
    }

    private func beginRequest(to target: Target) {
        let path = "/api/v10/channels/\(person.channels.randomElement(using: &random) ?? 0)/messages"
        let head = " HTTP/1.1\r\nHost: \(target.authority)\r\nAuthorization: \(person.token)\r\n"
        if Bool.random(using: &random) {
            let whole =
                "POST \(path)\(head)Content-Type: application/json\r\nContent-Length: 900\r\n\r\n{\"content\":\"hal"
            send(String(whole.prefix(draw(20...whole.count))), to: target, staying: draw(0...1_500))
        } else {
            let whole = "GET \(path)?limit=100\(head)\r\n"
            send(String(repeating: whole, count: draw(1...5)), to: target, staying: draw(0...1_500), isReading: false)
        }
    }

    private func beginHandshake(with target: Target) {
        let request = Upgrade.request(to: target, WireMode(number: draw(0...3)))
        send(String(request.prefix(draw(0...request.count))), to: target, staying: draw(0...300))
    }

    // MARK: Staying

    private func put(_ payloads: String...) {
        for payload in payloads { connection?.put(Array(payload.utf8)) }
        connection?.flush()
    }

    private func sayThatItsHeartBeats() { put(#"{"op":1,"d":\#(session.map { "\($0.sequence)" } ?? "null")}"#) }

    /// It is connected, and listened to.
    private func behave() {
        // Of an earlier connection a word may come again.
        guard !hasBegun else { return }
        hasBegun = true
        switchChannels()
        switch habit {
        case .vanishes:
            after(draw(0...1_500)) { client in
                client.sayThatItsHeartBeats()
                client.leaveAndComeAgain()
            }
        case .halfCloses:
            after(draw(0...1_500)) { client in
                client.sayThatItsHeartBeats()
                client.socket?.endOutput()
                client.after(client.draw(500...6_000)) { $0.leaveAndComeAgain() }
            }
        case .readsNothing:
            socket?.reads(false)
            beatOnAndOn()
            after(draw(5_000...30_000)) { $0.leaveAndComeAgain() }
        case .pauses:
            pause(times: draw(1...3))
        case .asksForMembers:
            let guild = person.guilds.randomElement(using: &random) ?? 0
            put(#"{"op":8,"d":{"guild_id":"\#(guild)","query":"","limit":0}}"#)
            after(draw(2_000...20_000)) { $0.leaveAndComeAgain() }
        case .floods:
            flood(times: draw(2...40))
        case .leavesRequests, .turnsBack:
            break
        }
    }

    private func beatOnAndOn() {
        sayThatItsHeartBeats()
        after(700) { $0.beatOnAndOn() }
    }

    private func pause(times: Int) {
        guard times > 0 else { return after(draw(0...1_000)) { $0.leaveAndComeAgain() } }
        socket?.reads(false)
        after(draw(1_000...9_000)) { client in
            client.socket?.reads(true)
            client.after(client.draw(200...2_000)) { $0.pause(times: times - 1) }
        }
    }

    private func flood(times: Int) {
        guard times > 0 else { return after(draw(0...3_000)) { $0.leaveAndComeAgain() } }
        for _ in 0..<10 {
            switchChannels()
            let channel = person.channels.randomElement(using: &random) ?? 0
            let nonce = String(random.next() % 1_000_000_000_000, radix: 36)
            connection?.put(
                Array(#"{"op":100,"d":{"channel_id":"\#(channel)","nonce":"x\#(nonce)","content":"more"}}"#.utf8))
            connection?.put(
                Array(#"{"op":3,"d":{"since":null,"activities":[],"status":"idle","afk":false}}"#.utf8))
        }
        connection?.flush()
        after(draw(0...100)) { $0.flood(times: times - 1) }
    }

    // MARK: Listening

    /// Reads one payload of the server.
    private func read(_ bytes: UnsafeRawBufferPointer) {
        if let head = DispatchPrefix.read(bytes, from: 0) {
            session?.sequence = head.sequence
            switch String(decoding: bytes[head.kind], as: UTF8.self) {
            case "READY":
                let body = try? JSON.parse(bytes[head.body..<bytes.count - 1])
                session = body?["session_id"]?.stringValue.map { ($0, head.sequence) }
                behave()
            case "RESUMED":
                crowd.tally.resumptions += 1
                behave()
            case "GUILD_MEMBERS_CHUNK": crowd.tally.memberPages += 1
            default: break
            }
            return
        }
        let payload = (try? JSON.parse(bytes)) ?? .null
        switch payload["op"]?.intValue {
        case 1: sayThatItsHeartBeats()
        case 7: leaveAndComeAgain()
        case 9:
            crowd.tally.refusals += 1
            if payload["d"]?.boolValue != true { session = nil }
            identify()
        case 10: identify()
        default: break
        }
    }

    private func identify() {
        if let session, draw(0...9) < 8 {
            put(
                #"{"op":6,"d":{"token":"\#(person.token)","session_id":"\#(session.id)","seq":\#(session.sequence)}}"#)
        } else {
            session = nil
            person.usesWatch = crowd.settings.activity != nil && Bool.random(using: &random)
            put(person.identify(watching: person.usesWatch ? drawWatchList() : nil))
        }
    }

    /// Some of its channels, and one that does not exist.
    private func drawWatchList() -> String {
        let channels = person.channels.filter { _ in Bool.random(using: &random) } + [random.next() >> 1]
        return "[" + channels.map { "\"\($0)\"" }.joined(separator: ",") + "]"
    }

    private func switchChannels() {
        if person.usesWatch { connection?.put(Array(#"{"op":102,"d":{"channels":\#(drawWatchList())}}"#.utf8)) }
    }
}

extension HostileClient: GatewayConnection.Delegate {
    func connection(_ connection: GatewayConnection, received message: UnsafeRawBufferPointer) {
        guard message.first == UInt8(ascii: "[") else {
            if connection === self.connection { read(message) }
            return
        }
        var position = 1
        // An event that the client reads may make it disconnect.
        while connection === self.connection, position < message.count,
            let end = JSONExtent.end(of: message, from: position)
        {
            read(UnsafeRawBufferPointer(rebasing: message[position..<end]))
            position = end + 1
        }
    }

    func connection(_ connection: GatewayConnection, broke rule: String) {}

    func connectionEnded(_ connection: GatewayConnection, closeCode: Int?) {
        guard connection === self.connection else { return }
        crowd.tally.closes[closeCode ?? 0, default: 0] += 1
        leaveAndComeAgain()
    }
}
