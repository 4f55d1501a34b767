import FluxCore
import NIOCore

/// The part of a run that lives on one event loop: its sessions, what they sent, what they were told. Everything here is
/// touched on that loop alone; nothing is done per session but what its own bytes ask for.
final class LoadLoop {
    /// Sockets are read between ticks. A tick that began thousands of connections would count as the server's delay.
    private static let connectionsOfATick = 16

    let eventLoop: any EventLoop
    let settings: LoadSettings
    let channels: ChannelTable
    let nonce: Nonce
    let rest: RESTClient
    private(set) var sessions: [LoadSession] = []

    /// Every send of this loop, by the number in its nonce.
    var records: [SendRecord] = []
    /// Repeats of acknowledged sends that were asked for and have no answer.
    var openRepeats = 0
    /// How many of them are open.
    var unsettled = 0
    /// When an open send last failed, in nanoseconds of the monotonic clock.
    var lastFailure: UInt64 = 0
    /// Told of each send that is acknowledged or given up.
    var onSettled: ((SendRecord) -> Void)?
    /// Requests of the ``Activity`` that are planned or in flight.
    var openRequests = 0
    var catalogue: EventCatalogue
    var bodies = KnownBodies()
    var violations = ViolationLog()
    var counters = LoadCounters()
    var random: SplitMix64
    var pacer: ConnectPacer<LoadSession>

    /// Of each channel the greatest seq that was acknowledged here, and when acknowledgements came.
    var acknowledgedSeqs: [Int]
    var acknowledgedAt: [[UInt64]]
    var measurement = StepMeasurement()
    var schedule: SendSchedule?
    /// The senders of the step, in the order of ``SendSchedule``'s own list, each with the channels it sends to in turn.
    var senders: [(session: LoadSession, channels: [Int], next: Int)] = []
    /// Sends that are to be made again, with when.
    var retries: [(at: UInt64, index: Int)] = []
    /// Sessions with bytes to flush at the end of a tick.
    var dirty: [LoadSession] = []
    /// One for each mark so far.
    var aftermaths: [Aftermath] = []
    var markCount: Int { aftermaths.count }
    /// When each person of this loop last got READY or RESUMED.
    var liveSince: [UInt64: UInt64] = [:]
    /// Nodes to which something is being done: their connections may end.
    private var troubled: Set<Target> = []
    /// Those who behave badly beside the sessions.
    var crowd: HostileCrowd?
    private var lookedAt: UInt64 = 0
    /// When to check each session's timeouts next. Checking 100,000 every time would take a tenth of a small machine from the server.
    private var quietUntil: [UInt64] = []
    private var looking: [LoadSession] = []
    private var ticking: Scheduled<Void>?

    init(
        on eventLoop: any EventLoop, number: Int, settings: LoadSettings, channels: ChannelTable, people: [Person],
        run: UInt64
    ) {
        self.eventLoop = eventLoop
        self.settings = settings
        self.channels = channels
        nonce = Nonce(run: run, loop: number)
        random = SplitMix64(seed: run &+ UInt64(number))
        catalogue = EventCatalogue(channels: channels.count)
        acknowledgedSeqs = Array(repeating: 0, count: channels.count)
        acknowledgedAt = Array(repeating: [], count: channels.count)
        rest = RESTClient(
            on: eventLoop, concurrency: settings.restWidth, limit: .seconds(Int64(settings.restSeconds)),
            settings.dialler)
        pacer = ConnectPacer(
            rate: settings.connectRate / Double(settings.loops),
            concurrency: max(1, settings.connectWidth / settings.loops))
        for person in people {
            // Person i begins at node i, modulo their number. With a loop for each node, one node's trouble stays on one loop.
            let firstTarget = sessions.count * settings.loops + number
            sessions.append(LoadSession(of: person, number: sessions.count, in: self, firstTarget: firstTarget))
        }
        quietUntil = sessions.map { _ in 0 }
        looking = sessions.filter(\.person.isLooking)
    }

    /// Begins to connect, and to look after time.
    func start() {
        for session in sessions { session.start() }
        tick()
    }

    /// Ends everything.
    func stop() {
        ticking?.cancel()
        crowd?.stop()
        for session in sessions { session.stop() }
        rest.close()
    }

    /// Something is being done to the nodes; or a node is well again (`ready URL`).
    func heard(_ mark: Marks.Mark) {
        if mark.isDeed { aftermaths.append(Aftermath(start: mark.at)) }
        if mark.isDeed, settings.returnsAtOnce { pacer.removeLimits() }
        for target in settings.targets where mark.name.hasSuffix(" \(target)") {
            if mark.isDeed { troubled.insert(target) } else { troubled.remove(target) }
        }
    }

    /// Whether anything may have been done to the nodes so far.
    var mayHaveHadFaults: Bool { settings.expectsFaults && (!settings.expectsFaultsWhereMarked || markCount > 0) }

    /// Whether a connection with the node may end without anybody being to blame.
    func mayEnd(_ target: Target) -> Bool {
        settings.expectsFaults && (!settings.expectsFaultsWhereMarked || troubled.contains(target))
    }

    func received(_ byteCount: Int) {
        if markCount > 0 { counters.bytesAfterMark += byteCount }
    }

    /// Access tokens take the place of older ones.
    func renew(_ tokens: [UInt64: String]) {
        for session in sessions { session.renew(tokens) }
        crowd?.renew(tokens)
    }

    /// A random number of milliseconds.
    var jitter: Int { Int(random.next() % 1_000) }

    /// A node, another one each time.
    func nextTarget() -> Target { settings.targets[Int(random.next() % UInt64(settings.targets.count))] }

    private func tick() {
        let now = Clock.now
        sendDue(at: now)
        for _ in 0..<Self.connectionsOfATick {
            guard let session = pacer.begin(at: now) else { break }
            session.connect()
        }
        retryDue(at: now)
        // By the clock and not by counted ticks: a busy loop ticks less often, and hearts have to beat all the same.
        if Clock.elapsed(lookedAt, now) > 250_000_000 {
            let seconds = Double(Clock.elapsed(lookedAt, now)) / 1e9
            lookedAt = now
            for index in quietUntil.indices where now >= quietUntil[index] {
                sessions[index].lookAfterTime(now)
                quietUntil[index] = min(sessions[index].quietUntil, now + 5_000_000_000)
            }
            if schedule != nil, settings.activity != nil {
                for session in looking { session.maySwitch(every: seconds) }
            }
        }
        flushDirty()
        ticking = eventLoop.assumeIsolated().scheduleTask(in: pause) { self.tick() }
    }

    /// The time until the next tick. A loop with nothing due wakes less often, because the server shares its processor.
    private var pause: TimeAmount {
        let untilDue = pacer.hasWaiting ? 0 : Clock.elapsed(Clock.now, schedule?.nextDue ?? .max)
        return .nanoseconds(Int64(min(max(untilDue, 1_000_000), 5_000_000)))
    }

    func flushDirty() {
        for session in dirty { session.flush() }
        dirty.removeAll(keepingCapacity: true)
    }

    // MARK: What events say

    /// Reads a body for the first time. - Returns: nil if it is none of the run's business.
    func read(_ kind: LogKind, _ json: JSON) -> LoggedEvent? {
        guard let body = EventBody(kind, json) else {
            violations.note(.malformed, "\(kind.rawValue) without what it has to have: \(Self.short(json))")
            return nil
        }
        guard let channel = channels.number(of: body.channelID) else { return nil }
        guard let place = body.place else {
            return LoggedEvent(
                channel: channel, identity: body.identity, place: nil,
                retracted: catalogue.place(ofMessage: body.identity.message, in: channel))
        }
        if let other = catalogue.note(body.identity, at: place, in: channel) {
            violations.note(.conflict, "channel \(body.channelID) at \(place): \(other), then \(body.identity)")
        }
        return LoggedEvent(
            channel: channel, identity: body.identity, place: place, due: body.due, author: body.author,
            mentions: body.mentions)
    }

    static func short(_ json: JSON) -> String { String(decoding: json.encoded().prefix(300), as: UTF8.self) }
}
