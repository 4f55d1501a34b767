import FluxCommands
import FluxCore
import FluxStore
import Metrics

/// Begins the sessions of one loop, a limited number at a time: the shell around `OpeningQueue`. Confined to its loop.
final class LoopOpenings {
    private unowned let loop: RealtimeLoop
    private let services: RealtimeServices
    private var openings: OpeningQueue<SessionKey>
    /// The sessions that have a place among the openings, and since when.
    private var places: [SessionKey: UInt64] = [:]
    /// Openings that have begun and not finished, with or without a place.
    private var begun = 0
    private var isSortingOpenings = false
    private let shedOpenings = Counter(label: "flux_shed_total", dimensions: [("kind", "opening")])

    init(loop: RealtimeLoop) {
        self.loop = loop
        services = loop.services
        openings = OpeningQueue(
            concurrent: services.limits.concurrentOpenings, waiting: services.limits.waitingOpenings)
    }

    var unfinishedCount: Int { openings.waitingCount + begun }

    func identify(
        _ request: IdentifyRequest, as identity: GatewayIdentity, over transport: any SessionTransport,
        completion: ArrivingClient.Completion
    ) {
        if let shard = request.shard, shard.count < 1 || shard.index < 0 || shard.index >= shard.count {
            return completion(.failure(.close(.invalidShard)))
        }
        let key = SessionKey(nodeID: services.nodeID, random: UInt64.random(in: 0...UInt64.max))
        guard !services.isDraining else { return completion(.failure(.invalidSession(resumable: false))) }
        loop.arrivals.admission.identified()
        guard openings.enqueue(key, at: loop.now) else {
            shedOpenings.increment()
            // After INVALID_SESSION a client would identify again at once.
            return completion(.failure(.close(.unknownError)))
        }
        let session = Session(.opening, key: key, identity: identity, request: request, loop: loop)
        loop.sessions.add(session)
        completion(.success(session.attach(transport)))
        beginOpenings()
    }

    private func beginOpenings() {
        openings.yields = loop.load.sendsNeedRoom
        if openings.delay(at: loop.now) > services.limits.overload.target { services.askForRoom() }
        while let key = openings.next() {
            guard let session = loop.sessions[key] else {
                openings.finished()
                continue
            }
            loop.activate(session)
            guard let actor = session.actor else {
                loop.sessions.end(session, with: .unknownError)
                openings.finished()
                continue
            }
            places[key] = loop.now
            begun += 1
            actor.assumeIsolated { $0.beginOpening() }
        }
        if places.count > openings.concurrent / 8 { services.noteManyOpenings() }
        sortOpenings()
        loop.arrivals.beginStranded()
    }

    /// Asks Postgres for the guilds of a long queue's new sessions, at most five times a second. If that fails, they keep their order.
    private func sortOpenings() {
        guard openings.isLong, !isSortingOpenings else { return }
        let waiting = openings.unsorted(atMost: 4_096).map { (key: $0, user: loop.sessions[$0]?.userID) }
        guard !waiting.isEmpty else { return }
        isSortingOpenings = true
        Task { [services, index = loop.index] in
            let users = Array(Set(waiting.compactMap(\.user)))
            if let guilds = try? await Memberships(services.database).commonestGuilds(of: users) {
                // People without a guild share a line.
                let lines = waiting.reduce(into: [SessionKey: GuildID]()) { lines, session in
                    lines[session.key] = session.user.flatMap { guilds[$0] } ?? GuildID(0)
                }
                services.run(on: index) { loop in loop.openings.openings.sort { lines[$0] } }
            }
            try? await Task.sleep(for: .milliseconds(200))
            services.run(on: index) { loop in
                loop.openings.isSortingOpenings = false
                loop.openings.sortOpenings()
            }
        }
    }

    /// READY has left, or the session could not be opened.
    func finished(_ key: SessionKey) {
        if loop.sessions[key]?.life.isReady == true { loop.arrivals.admission.opened() }
        if places.removeValue(forKey: key) != nil { openings.finished() }
        begun -= 1
        beginOpenings()
    }

    func sweep(at now: UInt64) {
        let interval = services.limits.overload.interval
        for key in openings.shed(after: ClientTimeout.queue, at: now) {
            guard let session = loop.sessions[key] else { continue }
            shedOpenings.increment()
            loop.sessions.end(session, with: .unknownError)
        }
        // Those that only wait for a slow guild must not keep new connections of other guilds out.
        for (key, since) in places where now > since + 2 * interval && loop.sessions[key]?.life.isAnnounced == true {
            places[key] = nil
            openings.finished()
        }
        // A timer overtakes the loop's queue, so it would not see the lag.
        services.mesh.post(to: loop.index) {
            guard let loop = RealtimeLoop.current else { return }
            loop.arrivals.admission.tick(lag: loop.now - min(now, loop.now), at: now)
            loop.openings.beginOpenings()
        }
    }
}
