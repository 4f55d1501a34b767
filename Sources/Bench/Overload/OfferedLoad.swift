import FluxCore
import NIOCore

/// One loop's share of an open-loop load: a request is due at its time, whatever became of the earlier ones. Confined to its loop.
final class OfferedLoad {
    struct Mix: Sendable {
        /// Percent of the requests. The rest are reads.
        let sends: Int
        let openings: Int
        let quietChannels: [UInt64]
    }

    private static let second: UInt64 = 1_000_000_000
    private static let quietRate = 20.0

    private let mix: Mix
    private let rates: [Double]
    private let loop: LoadLoop
    private let start: UInt64
    private let busy: [LoadSession]
    private let quiet: [LoadSession]
    private let done: EventLoopPromise<[OfferedSecond]>
    private var seconds: [OfferedSecond]
    private var nextDue: UInt64
    private var nextQuiet: UInt64
    /// Reads and openings in flight. Each needs a connection.
    private var connections = 0

    /// - Parameter rates: the requests of each second.
    static func run(_ mix: Mix, rates: [Double], on run: LoadRun) async throws -> [OfferedSecond] {
        let start = Clock.now + 50_000_000
        var parts: [[OfferedSecond]] = []
        for part in try await run.onEach({ loop, _ in OfferedLoad(mix, rates, on: loop, from: start).begin() }) {
            parts.append(try await part.get())
        }
        return rates.indices.map { second in OfferedSecond(sum: parts.map { $0[second] }) }
    }

    private init(_ mix: Mix, _ rates: [Double], on loop: LoadLoop, from start: UInt64) {
        (self.mix, self.rates, self.loop, self.start) = (mix, rates, loop, start)
        (nextDue, nextQuiet) = (start, start)
        busy = loop.sessions.filter { $0.person.channels != mix.quietChannels }
        quiet = loop.sessions.filter { $0.person.channels == mix.quietChannels }
        seconds = rates.map { _ in OfferedSecond() }
        done = loop.eventLoop.makePromise()
    }

    private func begin() -> EventLoopFuture<[OfferedSecond]> {
        loop.onSettled = { [weak self] in self?.settled($0) }
        tick()
        return done.futureResult
    }

    private func index(of time: UInt64) -> Int { Int((time - start) / Self.second) }

    private func tick() {
        let (now, end) = (Clock.now, start + UInt64(rates.count) * Self.second)
        let share = 1e9 * Double(loop.settings.loops)
        while nextQuiet < min(now, end) {
            seconds[index(of: nextQuiet)].quietOffered += 1
            if let session = quiet.randomElement(using: &loop.random) { send(from: session, due: nextQuiet) }
            nextQuiet += UInt64(share / Self.quietRate)
        }
        while nextDue < min(now, end) {
            offer(due: nextDue)
            nextDue += UInt64(share / rates[index(of: nextDue)])
        }
        loop.flushDirty()
        guard now < end || connections + loop.unsettled > 0 && now < end + 30 * Self.second else {
            return done.succeed(seconds)
        }
        // NIO reads no socket while a task is ready, so the pause begins behind those that this tick has made.
        let eventLoop = loop.eventLoop.assumeIsolated()
        eventLoop.execute { eventLoop.scheduleTask(in: .milliseconds(2)) { self.tick() } }
    }

    private func offer(due: UInt64) {
        guard let session = busy.randomElement(using: &loop.random) else { return }
        seconds[index(of: due)].offered += 1
        let choice = Int(loop.random.next() % 100)
        if choice < mix.sends { return send(from: session, due: due) }
        guard connections < loop.settings.restWidth else {
            seconds[index(of: due)].unsent += 1
            return
        }
        connections += 1
        if choice < mix.sends + mix.openings {
            return BriefSession.open(as: session.person, on: loop) { self.answered(.openings, due: due, isSuccess: $0) }
        }
        var path = "messages?limit=50"
        if Bool.random(using: &loop.random),
            case .acknowledged(let id, _)? = loop.records.randomElement(using: &loop.random)?.state
        {
            path += "&before=\(id)"
        }
        loop.rest.send(session.person.request(path), to: loop.nextTarget()).assumeIsolated().whenComplete {
            [self] result in
            let answer = try? result.get()
            if let answer, answer.status != 200, answer.status != 503 { loop.violations.note(.refused, answer.summary) }
            answered(.reads, due: due, isSuccess: answer?.status == 200)
        }
    }

    private func send(from session: LoadSession, due: UInt64) {
        loop.sendNew(from: session, to: session.channelNumbers[0], due: due, at: Clock.now)
    }

    private func settled(_ record: SendRecord) {
        guard record.due >= start else { return }
        let isSuccess = if case .acknowledged = record.state { true } else { false }
        if loop.sessions[record.sender].person.channels != mix.quietChannels {
            answered(.sends, due: record.due, isSuccess: isSuccess)
        } else if isSuccess {
            seconds[index(of: record.due)].quietLatencies.append(Clock.now - record.due)
        }
    }

    private func answered(_ kind: OfferedSecond.Kind, due: UInt64, isSuccess: Bool) {
        let now = Clock.now
        if kind != .sends {
            connections -= 1
            if isSuccess { loop.counters.requests += 1 } else { loop.counters.failures += 1 }
        }
        if isSuccess { seconds[index(of: due)].latencies.append(now - due) }
        guard index(of: now) < seconds.count else { return }
        if !isSuccess { seconds[index(of: now)].failed += 1 }
        if isSuccess, now - due <= Self.second { seconds[index(of: now)].usefulCounts[kind.rawValue] += 1 }
    }
}
